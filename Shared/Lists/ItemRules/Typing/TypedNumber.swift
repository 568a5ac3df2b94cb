package import PlainText

/// A number or a range as people write it at the beginning of a text: “2”, “1,5”, “1 1/2”, “2–3”.
package struct TypedNumber {
    /// In `Amount.parts`.
    package var low, high: Int64
    package var rest: Text

    package var isCount: Bool { low == high && low % Amount.parts == 0 }

    package static let signs: [(sign: Text, above: Int64, below: Int64)] = [
        ("½", 1, 2), ("⅓", 1, 3), ("⅔", 2, 3), ("¼", 1, 4), ("¾", 3, 4), ("⅛", 1, 8), ("⅜", 3, 8),
        ("⅝", 5, 8), ("⅞", 7, 8), ("⅙", 1, 6), ("⅚", 5, 6), ("⅕", 1, 5),
    ]
    package static let until = WordList("amounts.rangeTo")
    package static let and = WordList("amounts.andFraction")
    package static let andAHalf = WordList("amounts.andAHalf")
    private static let counts = WordList("amounts.oneToTwelve")
    private static let fractions = WordList("amounts.halfThirdQuarter")

    /// A quick look: whether a fraction or a range can be in the text.
    static func mayBeUneven(_ text: Text) -> Bool {
        var rest = text
        _ = rest.pop { $0.digit == nil }
        _ = rest.pop { $0.digit != nil }
        return rest.contains { $0.digit != nil }
            || !rest.isEmpty && text.first?.digit != nil && rest.hasPrefix(" e ")
            || text.first?.digit != nil && andAHalf.dropping(from: rest.trimmed) != nil
            || text.first == "."
            || text.contains { 0xB2...0xBE ~= $0.value || 0x2070...0x215E ~= $0.value }
            || text.cut(at: " ").map { halves.has($0.head) } ?? false
    }

    /// The words with which a spelled fraction may begin.
    private static let halves = Vocabulary(fractions.builtIn.words.map { $0.words[0] }.phrase)

    /// Nil also if it is in doubt: “007”, or “1.500”, which is another number in another country.
    package init?(_ text: Text) {
        guard let (value, rest) = Self.single(text) else { return nil }
        (low, high, self.rest) = (value, value, rest)
        // “1- 150 g” is a numbered line.
        if !rest.hasPrefix("- "),
            let after = rest.trimmed.after(any: ["-", "–", "—"])
                ?? Self.until.dropping(from: rest.trimmed),
            let (upper, end) = Self.single(after.trimmed), upper > value
        {
            (high, self.rest) = (upper, end)
        }
    }

    /// Reads “two”, “half a”, “meio”.
    package init?(words text: Text) {
        guard let (first, after) = text.cut(at: " ") else { return nil }
        for said in [after.cut(at: " ").map { text.dropLast($0.tail.count + 1) } ?? first, first] {
            guard let value = Self.value(of: said) else { continue }
            (low, high, rest) = (value, value, text.dropFirst(said.count))
            return
        }
        return nil
    }

    private static func value(of word: Text) -> Int64? {
        fractions.index(of: word).map { Amount.parts / Int64($0 + 2) }
            ?? counts.index(of: word).map { Amount.parts * Int64($0 + 1) }
    }

    private static func single(_ text: Text) -> (value: Int64, rest: Text)? {
        if let found = fraction(text) { return found }
        var rest = text
        let digits = rest.pop { $0.digit != nil }.latinDigits
        guard !digits.isEmpty || rest.first == "." else { return nil }
        guard digits.count <= 12, digits.count < 2 || digits.first != "0" else { return nil }
        let whole = (digits.integer ?? 0) * Amount.parts
        if var after = rest.after(any: [".", ",", "٫"]), after.first?.digit != nil {
            let decimals = after.pop { $0.digit != nil }.latinDigits
            guard decimals.count != 3 || whole == 0 || rest.first == "٫", decimals.count <= 9,
                let number = decimals.integer
            else { return nil }
            let scale = decimals.bytes.reduce(1 as Int64) { scale, _ in 10 * scale }
            let (part, left) = (number * Amount.parts).quotientAndRemainder(dividingBy: scale)
            return left == 0 ? (whole + part, after) : nil
        }
        guard !digits.isEmpty else { return nil }
        let next = rest.after(" ") ?? ""
        if let end = andAHalf.dropping(from: next) { return (whole + Amount.parts / 2, " " + end) }
        let joined = and.dropping(from: next) ?? rest.after(any: [" و", " ", "-"]) ?? rest
        guard let (part, end) = fraction(joined) else { return (whole, rest) }
        return (whole + part, end)
    }

    /// Less than one. With a plain slash, only the fractions of a kitchen: “5/12” is a date.
    private static func fraction(_ text: Text) -> (value: Int64, rest: Text)? {
        guard text.bytes.first.map({ $0 >= 0x80 || 0x30...0x39 ~= $0 }) ?? false else { return nil }
        for (sign, above, below) in signs {
            if let rest = text.after(sign) { return (Amount.parts * above / below, rest) }
        }
        var rest = text
        guard let above = smallNumber(&rest), let slash = rest.popFirst(),
            slash == "/" || slash == "⁄", let below = smallNumber(&rest), 0 < above, above < below,
            Amount.parts % below == 0, slash == "⁄" || below <= 8 || below == 16, rest.first != "/"
        else { return nil }
        return (Amount.parts * above / below, rest)
    }

    /// Its digits may be raised or lowered, as in “¹/₂”.
    private static func smallNumber(_ text: inout Text) -> Int64? {
        let plain = { (scalar: Unicode.Scalar) -> Unicode.Scalar? in
            switch scalar.value {
            case 0xB9: "1"
            case 0xB2, 0xB3, 0x2074...0x2079, 0x2080...0x2089:
                Unicode.Scalar(0x30 + scalar.value & 0xF)
            default: scalar.digit == nil ? nil : scalar
            }
        }
        return text.pop { plain($0) != nil }.mapped(plain).latinDigits.integer
    }
}
