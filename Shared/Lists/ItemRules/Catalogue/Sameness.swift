package import PlainText

/// When two names mean the same thing: whatever their case and preparation, and for the goods of
/// the catalogue in singular or plural.
package enum Sameness {
    /// Equal for names of the same thing, and not meant to be shown. Accents count: “avô” is not
    /// “avó”.
    package static func thing(_ name: Text) -> Text {
        Plurals.singular(bare(name).caseless)
    }

    /// The name as written, without how it is prepared: “onions” for “onions, finely chopped”.
    package static func bare(_ name: Text) -> Text {
        // The last of these bytes ends an Arabic comma.
        guard name.bytes.contains(where: { $0 == 0x2C || $0 == 0x29 || $0 == 0x8C }) else {
            return name
        }
        var rest = name
        for _ in 0..<remarksMax {
            let parts =
                rest.trimmed.before(")")?.cut(atLast: "(") ?? rest.cut(atLast: ",")
                ?? rest.cut(atLast: "،")
            guard let (head, remark) = parts, Preparation.isOne(remark, of: head),
                let shorter = head.trimming({ $0.isSpace || $0 == "," }).nonEmpty,
                !shorter.contains("(") || shorter.contains(")")
            else { break }
            rest = shorter
        }
        return rest
    }

    private static let remarksMax = 8
}
