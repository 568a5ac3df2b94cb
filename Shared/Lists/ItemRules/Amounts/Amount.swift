internal import ListCRDT
package import PlainText

/// How much of something is wanted: a number, which may be a fraction or a range, and a unit.
package struct Amount: Hashable, Sendable {
    /// Numbers are counted in these parts of one, so that thirds, sixteenths and thousandths add up
    /// exactly.
    package static let parts: Int64 = 6_000

    package var low, high: Int64
    /// Empty for a count.
    package internal(set) var unit: Text

    package init(low: Int64, high: Int64, unit: Text) {
        (self.low, self.high, self.unit) = (low, high, unit)
    }

    package init(_ target: Int64, _ unit: String?) {
        self.init(
            low: target.times(Self.parts), high: target.times(Self.parts), unit: Text(unit ?? ""))
    }

    package init(_ number: TypedNumber, _ unit: ItemUnit?) {
        let factor = unit?.factor ?? 1
        self.init(
            low: number.low.times(factor), high: number.high.times(factor),
            unit: unit?.spelled(for: number.high) ?? "")
    }

    /// Reads the text of an amount field: “2”, “x3”, “1,5 l”, “3 small tins”.
    ///
    /// - Parameter unit: applies if the text names none.
    package init?(field text: Text, unit: Text = "") {
        let line = text.squeezed
        guard let number = TypedNumber(line.after(any: ["x", "×"])?.trimmed ?? line) else {
            return nil
        }
        let rest = number.rest.trimmed
        let isBare = rest.isEmpty || rest == "x" || rest == "×"
        let named = isBare ? unit : rest
        if let known = ItemUnit.typed(named), number.isCount || ItemUnit.named(known.one) != nil {
            self.init(number, known)
        } else {
            let isWords = !rest.contains { !$0.isLetter && $0 != " " && $0 != "." }
            guard isBare || isWords && rest.first != "." && rest.count <= ListLimits.unitCharacters
            else { return nil }
            // A fraction is stored in the name, where only a known unit is found again.
            guard number.isCount || named.isEmpty else { return nil }
            self.init(low: number.low, high: number.high, unit: named)
        }
    }

    package static func isUnit(_ text: Text) -> Bool { ItemUnit.typed(text) != nil }

    /// As a counter holds it, if need be in a finer unit: 1500 g for 1.5 kg.
    package var whole: Counted? {
        guard low == high else { return nil }
        if low % Self.parts == 0 { return Counted(low / Self.parts, unit.nonEmpty?.string) }
        guard let coarse = ItemUnit.named(unit), let finer = coarse.finer else { return nil }
        let count = low.times(coarse.size / ItemUnit(stored: finer).size)
        return count % Self.parts == 0 ? Counted(count / Self.parts, finer.string) : nil
    }

    /// As people say it: “1.5” and “l” for 1500 ml, “1½”, “2–3”.
    package var said: (number: Text, unit: Text) {
        guard let whole else {
            let upper = low == high ? "" : "–" + Self.words(high)
            return (Self.words(low) + upper, unit)
        }
        let spoken = whole.spoken
        return (spoken.number, Text(spoken.unit ?? ""))
    }

    package var words: Text {
        let (number, unit) = said
        return [number, unit].phrase
    }

    /// Written so that `TypedNumber` reads it again.
    private static func words(_ number: Int64) -> Text {
        let (count, part) = number.quotientAndRemainder(dividingBy: parts)
        let whole = Text(number: count)
        guard part != 0 else { return whole }
        if let found = TypedNumber.signs.first(where: { parts * $0.above / $0.below == part }) {
            return (count == 0 ? "" : whole) + found.sign
        }
        if part % (parts / 100) == 0 { return Counted.decimal(hundredths: number / (parts / 100)) }
        var (divisor, rest) = (parts, part)
        while rest != 0 { (divisor, rest) = (rest, divisor % rest) }
        let fraction = Text(number: part / divisor) + "⁄" + Text(number: parts / divisor)
        return [count == 0 ? "" : whole, fraction].phrase
    }
}

extension Int64 {
    /// Numbers come from other devices, and may be any. Results stop at the ends of the type.
    package func times(_ other: Int64) -> Int64 {
        let (product, isTooLarge) = multipliedReportingOverflow(by: other)
        return isTooLarge ? ((self < 0) == (other < 0) ? .max : .min) : product
    }

    package func plus(_ other: Int64) -> Int64 {
        let (sum, isTooLarge) = addingReportingOverflow(other)
        return isTooLarge ? (self < 0 ? .min : .max) : sum
    }
}

extension Amount {
    package func roundedUp(to step: Int64) -> Amount {
        Amount(low: low.roundedUp(to: step), high: high.roundedUp(to: step), unit: unit)
    }
}

extension Int64 {
    package func roundedUp(to step: Int64) -> Int64 { plus(step - 1) / step * step }
}
