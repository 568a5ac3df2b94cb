/// An item's amount with its recipe's share, and without it. Whoever changes the amount records both,
/// so that a merge can take the share off without knowing how units and fractions add up.
package struct ShareAmounts: Sendable {
    package struct Side: Sendable {
        /// Nil unless one of the two sides has its amount in the name.
        let name: Value?
        let target: Int64
        let unit: Value
        let isInName: Bool

        package init(name: String?, target: Int64, unit: String?, isInName: Bool) {
            self.name = name.map { .string($0) }
            self.target = target
            self.unit = unit.map { .string($0) } ?? .null
            self.isInName = isInName
        }

        fileprivate init(from reader: inout ByteReader) throws(DecodingFailure) {
            let (name, unit) = (try reader.string(), try reader.string())
            self.init(
                name: name.isEmpty ? nil : name, target: try reader.signed(),
                unit: unit.isEmpty ? nil : unit, isInName: try reader.byte() == 1)
        }

        fileprivate func write(to writer: inout ByteWriter) {
            writer.string(name?.text ?? "")
            writer.string(unit.text ?? "")
            writer.signed(target)
            writer.byte(isInName ? 1 : 0)
        }
    }

    let withShare, withoutShare: Side
    /// How many of the sides' unit make one of the unit in which the amount was given. 1 kg without a
    /// share of 300 g is 700 g, so both sides are in grams, and this is 1000.
    let factor: Int64

    package init(withShare: Side, withoutShare: Side, factor: Int64) {
        (self.withShare, self.withoutShare, self.factor) = (withShare, withoutShare, factor)
    }

    init?(_ value: Value?) {
        var reader = ByteReader(value?.data ?? [])
        guard let withShare = try? Side(from: &reader), let withoutShare = try? Side(from: &reader),
            let factor = try? reader.signed(), factor > 0
        else { return nil }
        self.init(withShare: withShare, withoutShare: withoutShare, factor: factor)
    }

    package var change: FieldChange {
        var writer = ByteWriter()
        withShare.write(to: &writer)
        withoutShare.write(to: &writer)
        writer.signed(factor)
        return .set(.shareAmounts, .bytes(writer.bytes))
    }

    func side(withoutShare isWithout: Bool) -> Side { isWithout ? withoutShare : withShare }

    /// Whether it was recorded for the amount that these fields have.
    func describes(_ fields: Fields) -> Bool {
        let (side, target) = (side(withoutShare: fields.isWithdrawn), fields.quantity.base)
        let scale = fields.unit == side.unit ? 1 : factor
        return (side.name == nil || side.name == fields[.name])
            && Counter.converted(target, by: scale) == side.target
    }
}
