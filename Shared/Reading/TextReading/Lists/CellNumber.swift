internal import ItemRules
package import PlainText

package enum DecimalMark: String, CaseIterable, Sendable { case comma, point }

/// Numbers as spreadsheets write them.
package enum CellNumber {
    /// The number with which a cell begins, without spaces and apostrophes between its thousands.
    private static func divided(_ cell: Text) -> (number: Text, rest: Text) {
        var rest = (cell.after("+") ?? cell).latinDigits
        var number = Text()
        while true {
            number += rest.pop { $0.digit != nil || $0 == "." || $0 == "," }
            guard !number.isEmpty,
                var after = rest.after(any: [" ", "\u{A0}", "\u{202F}", "'", "’", "٬"]),
                after.pop(while: { $0.digit != nil }).count == 3, after.first?.isLetter != true
            else { return (number, rest) }
            _ = rest.popFirst()
        }
    }

    /// The decimal mark, if the cell shows which it is.
    package static func mark(_ cell: Text) -> DecimalMark? {
        let number = divided(cell).number
        let (points, commas) = (number.split("."), number.split(","))
        if points.count > 1, commas.count > 1 {
            return (points.last?.count ?? 0) < (commas.last?.count ?? 0) ? .point : .comma
        }
        let parts = points.count > 1 ? points : commas
        guard parts.count > 1 else { return nil }
        let isDecimal =
            parts.count == 2
            && (parts[1].count != 3 || parts[0].count > 3 || parts[0].integer ?? 0 == 0)
        guard isDecimal || parts.count > 2 && parts.dropFirst().allSatisfy({ $0.count == 3 }) else {
            return nil
        }
        return isDecimal == (points.count > 1) ? .point : .comma
    }

    /// Whether it is “1.500” or “1,500”.
    package static func isAmbiguous(_ cell: Text) -> Bool {
        mark(cell) == nil && divided(cell).number.replacing(",", with: ".").split(".").count == 2
    }

    /// The cell as `Amount` reads it without doubt.
    package static func normal(_ cell: Text, _ given: DecimalMark?) -> Text {
        let (number, rest) = divided(cell)
        guard !number.isEmpty, let mark = mark(cell) ?? (isAmbiguous(cell) ? given : nil) else {
            return (number.integer.map(Text.init(number:)) ?? number) + rest
        }
        let bare = number.replacing(mark == .comma ? "." : ",", with: "").replacing(",", with: ".")
        let hasExponent = rest.after(any: ["E+", "E-", "e+", "e-"])?.integer != nil
        return hasExponent ? plain(bare + rest) : plain(bare) + rest
    }

    /// A number with a point and perhaps an exponent, rounded to four decimals. It has four or none,
    /// unless they end in zeros, because three would be in doubt.
    package static func plain(_ number: Text) -> Text {
        let (mantissa, exponent) = number.folded.cut(at: "e") ?? (number, "0")
        let (whole, decimals) = mantissa.cut(at: ".") ?? (mantissa, "")
        guard let shift = (exponent.after("+") ?? exponent).integer, -20...20 ~= shift,
            !decimals.isEmpty || shift != 0, whole.first != "-"
        else { return number }
        let padded = whole + decimals + "00000000000000000000000000"
        let digits = Text(bytes: padded.bytes.prefix(max(0, whole.count + Int(shift) + 5)))
        guard let fine = (digits.nonEmpty ?? "0").integer else { return number }
        let (count, part) = ((fine + 5) / 10).quotientAndRemainder(dividingBy: 10_000)
        let places = Text(number: 10_000 + part).dropFirst()
        let short = places.before("000") ?? places.before("00") ?? places
        return Text(number: count) + (part == 0 ? "" : "." + short)
    }

    /// “$80”, “1,20 €”
    package static func isPrice(_ cell: Text) -> Bool {
        let sign = cell.mapped {
            $0.digit != nil || $0.isSpace || [".", ",", "-", "~"].contains($0) ? nil : $0
        }
        return sign != cell && currencies.has(sign)
    }

    /// “2.99”
    package static func hasCents(_ cell: Text) -> Bool {
        guard let (whole, cents) = cell.replacing(",", with: ".").cut(at: ".") else { return false }
        return whole.integer != nil && cents.count == 2 && cents.integer != nil
    }

    private static let currencies = WordList(imports: "cells.currencies")

    package static func isAmount(_ cell: Text) -> Bool {
        Amount(field: normal(cell, .point)).map { $0.unit.isEmpty || Amount.isUnit($0.unit) }
            ?? false
    }
}
