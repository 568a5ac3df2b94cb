package import PlainText

/// How search, filters, suggestions and the catalogue compare text.
package enum Folding {
    /// Without case, accents and apostrophes, so that “acucar” finds “Açúcar”. No scalar depends on
    /// its neighbours, which lets the app ask once for each.
    package static func folded(_ text: Text) -> Text {
        guard text.bytes.contains(where: { $0 >= 0x80 || $0 == 0x27 }) else { return text.caseless }
        var (result, rest) = (Text(), text)
        while let scalar = rest.popFirst() { append(scalar.value, to: &result) }
        return result
    }

    private static func append(_ value: UInt32, to result: inout Text) {
        func put(_ value: UInt32) { result.append(Unicode.Scalar(value) ?? " ") }
        switch value {
        case 0x27, 0x300...0x36F, 0x1AB0...0x1AFF, 0x1DC0...0x1DFF, 0x20D0...0x20FF,
            0xFE00...0xFE0F, 0xFE20...0xFE2F:
            break
        case 0x41...0x5A: put(value + 0x20)
        case 0..<0x80: put(value)
        case 0x141, 0x142: put(0x6C)  // ł
        case 0x152, 0x153: result += "oe"
        case 0x1C90...0x1CBA: put(value - 0xBC0)  // Georgian capitals
        case 0x3000: put(0x20)
        case 0xFF01...0xFF5E: append(value - 0xFEE0, to: &result)  // full width
        case 0xAC00...0xD7A3:  // Hangul syllables become their letters
            let syllable = value - 0xAC00
            put(0x1100 + syllable / 588)
            put(0x1161 + syllable % 588 / 28)
            if syllable % 28 > 0 { put(0x11A7 + syllable % 28) }
        default:
            guard let other = lines[Int(value / 32)]?.column(Int(value % 32) + 1).nonEmpty else {
                return put(value)
            }
            if other != "~" { result += other.replacing("_", with: " ") }
        }
    }

    private static let lines: [Int: Text] = table.lines.reduce(into: [:]) {
        $0[Int($1.column(0).integer ?? 0) / 32] = $1
    }

    /// The folded words, without the Arabic article. Numbers and what belongs to them are left
    /// out, such as “3,5 %”.
    package static func words(_ text: Text) -> [Text] {
        var (words, rest): ([Text], Text) = ([], folded(text))
        while !rest.isEmpty {
            var hasDigit = false
            let word = rest.pop { scalar in
                guard scalar.digit != nil else { return isLetter(scalar) }
                hasDigit = true
                return true
            }
            _ = rest.popFirst()
            if word.isEmpty || hasDigit { continue }
            words.append(word.count >= 8 ? word.after("ال") ?? word : word)
        }
        return words
    }

    package static func isLetter(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0x2600...0x2BFF, 0x3000...0x303F, 0xFFFD, 0x1F000...0x1FFFF: false
        default: scalar.isLetter
        }
    }
}

extension Text {
    /// What stands behind that many vertical bars, up to the next.
    fileprivate func column(_ number: Int) -> Text {
        var (start, end, bars) = (0, 0, 0)
        bytes.withBuffer { buffer in
            while end < buffer.count, bars < number || buffer[end] != 0x7C {
                if bars < number { start = end + 1 }
                if buffer[end] == 0x7C { bars += 1 }
                end += 1
            }
        }
        return dropLast(count - end).dropFirst(start)
    }

    var hasArabicLetters: Bool { contains { 0x600...0x6FF ~= $0.value } }
}
