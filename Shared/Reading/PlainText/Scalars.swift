/// Unicode scalars, as far as lists need them. The standard library's tables of their properties
/// would be larger than the rest of a WebAssembly module.
extension Unicode.Scalar {
    /// Also the marks for the direction of writing, which come along when text is copied.
    @inline(never) package var isSpace: Bool {
        switch value {
        case 9...13, 32, 0x85, 0xA0, 0x61C, 0x2000...0x200B, 0x200E, 0x200F, 0x2028...0x202F,
            0x205F, 0x3000, 0xFEFF:
            true
        default: false
        }
    }

    /// The value of a Latin, Arabic, Persian or full-width digit.
    @inline(never) package var digit: Int64? {
        switch value {
        case 0x30...0x39, 0x660...0x669, 0x6F0...0x6F9, 0xFF10...0xFF19: Int64(value & 0xF)
        default: nil
        }
    }

    /// Beyond ASCII, whatever is not known to be something else, so also accents and emoji.
    @inline(never) package var isLetter: Bool {
        switch value {
        case 0x41...0x5A, 0x61...0x7A: true
        case 0..<0xC0, 0xD7, 0xF7, 0x60C, 0x61B, 0x61F, 0x66A...0x66D, 0x2000...0x25FF: false
        default: digit == nil && !isSpace
        }
    }

    /// For Latin, Greek and Cyrillic.
    var lowered: Unicode.Scalar {
        let distance: UInt32 =
            switch value {
            case 0x41...0x5A, 0xC0...0xD6, 0xD8...0xDE, 0x391...0x3AB, 0x410...0x42F: 0x20
            case 0x400...0x40F: 0x50
            case 0x100...0x12F, 0x132...0x137, 0x14A...0x177, 0x1A0...0x1A5, 0x1DE...0x1EF,
                0x1F4...0x1F5, 0x1F8...0x21F, 0x222...0x233, 0x460...0x481, 0x48A...0x4BF,
                0x4D0...0x52F, 0x1E00...0x1E95, 0x1EA0...0x1EFF:
                1 - value % 2
            case 0x139...0x148, 0x179...0x17E, 0x1AF, 0x1CD...0x1DC, 0x4C1...0x4CE: value % 2
            case 0x386: 0x26
            case 0x388...0x38A: 0x25
            case 0x38C: 0x40
            case 0x38E, 0x38F: 0x3F
            default: 0
            }
        return self == "Ÿ" ? "ÿ" : Unicode.Scalar(value + distance) ?? self
    }
}

extension Text {
    @inline(never) package var first: Unicode.Scalar? {
        var index = bytes.startIndex
        return scalar(at: &index)
    }

    @inline(never) package var last: Unicode.Scalar? {
        var index = bytes.endIndex - min(count, lastCount)
        return scalar(at: &index)
    }

    private var lastCount: Int {
        var length = 1
        while length < min(4, count), bytes[bytes.endIndex - length] & 0xC0 == 0x80 { length += 1 }
        return length
    }

    /// Advances the index. Loops use this, because in WebAssembly each slice is an allocation.
    @inline(never) private func scalar(at index: inout Int) -> Unicode.Scalar? {
        guard index < bytes.endIndex else { return nil }
        let lead = bytes[index]
        index += 1
        guard lead >= 0x80 else { return Unicode.Scalar(lead) }
        let more = (~lead).leadingZeroBitCount - 1
        guard 1...3 ~= more, index + more <= bytes.endIndex else { return "\u{FFFD}" }
        var value = UInt32(lead & (0x3F >> more))
        for next in index..<index + more {
            guard bytes[next] & 0xC0 == 0x80 else { return "\u{FFFD}" }
            value = value << 6 | UInt32(bytes[next] & 0x3F)
        }
        index += more
        return Unicode.Scalar(value) ?? "\u{FFFD}"
    }

    @inline(never) private func index(from start: Int, while test: (Unicode.Scalar) -> Bool) -> Int
    {
        var (end, next) = (start, start)
        while let scalar = scalar(at: &next), test(scalar) { end = next }
        return end
    }

    /// A byte that is not UTF-8 counts as a replacement character.
    @inline(never) package mutating func popFirst() -> Unicode.Scalar? {
        var index = bytes.startIndex
        let first = scalar(at: &index)
        bytes.advance(to: index)
        return first
    }

    /// Takes the scalars at the beginning for which `test` holds.
    @inline(never) package mutating func pop(while test: (Unicode.Scalar) -> Bool) -> Text {
        let taken = bytes[..<index(from: bytes.startIndex, while: test)]
        bytes.advance(to: taken.endIndex)
        return Text(bytes: taken)
    }

    @inline(never) package mutating func append(_ scalar: Unicode.Scalar) {
        guard scalar.value >= 0x80 else { return bytes.append(UInt8(scalar.value)) }
        UTF8.encode(scalar) { bytes.append($0) }
    }

    @inline(never) package func contains(where test: (Unicode.Scalar) -> Bool) -> Bool {
        index(from: bytes.startIndex) { !test($0) } < bytes.endIndex
    }

    /// Replaces each scalar, or leaves it out.
    @inline(never) package func mapped(_ change: (Unicode.Scalar) -> Unicode.Scalar?) -> Text {
        var (result, index) = (Text(), bytes.startIndex)
        while let scalar = scalar(at: &index) {
            if let changed = change(scalar) { result.append(changed) }
        }
        return result
    }

    @inline(never) package func trimming(_ test: (Unicode.Scalar) -> Bool) -> Text {
        var rest = self
        rest.bytes.advance(to: index(from: bytes.startIndex, while: test))
        while let last = rest.last, test(last) { rest = rest.dropLast(rest.lastCount) }
        return rest
    }

    @inline(never) package var trimmed: Text { trimming({ $0.isSpace }) }

    @inline(never) package var words: [Text] {
        var (words, end): ([Text], Int) = ([], bytes.startIndex)
        while true {
            let start = index(from: end) { $0.isSpace }
            end = index(from: start) { !$0.isSpace }
            guard start < end else { return words }
            words.append(Text(bytes: bytes[start..<end]))
        }
    }

    /// With single spaces between its words, and none around them.
    @inline(never) package var squeezed: Text { words.joined(" ") }

    private var isASCII: Bool { bytes.allSatisfy { $0 < 0x80 } }

    @inline(never) package var latinDigits: Text {
        isASCII
            ? self
            : mapped { scalar in scalar.digit.map { Unicode.Scalar(0x30 + UInt8($0)) } ?? scalar }
    }

    /// In small letters, with accents as scalars of their own. Arabic loses its vowel marks, and
    /// letters that people write for one another become one.
    @inline(never) package var caseless: Text {
        guard bytes.contains(where: { $0 >= 0x80 || 0x41...0x5A ~= $0 }) else { return self }
        var (result, index) = (Text(), bytes.startIndex)
        while let scalar = scalar(at: &index)?.lowered {
            switch scalar.value {
            case 0xDF: result += "ss"
            case 0x2019: result.append("'")
            case 0x640, 0x64B...0x655: break
            case 0x622, 0x623, 0x625: result.append("\u{627}")
            case 0x629: result.append("\u{647}")
            case 0x649: result.append("\u{64A}")
            case 0x130: result += "i\u{307}"
            // Romanians write “ș” and “ş” for one another.
            case 0x326: result.append("\u{327}")
            case 0x3C2: result.append("σ")
            case 0..<0x80: result.append(scalar)
            default:
                if let parts = Accents.decomposition(of: scalar) {
                    result += parts.caseless
                } else {
                    result.append(scalar)
                }
            }
        }
        return result
    }

    package var beginsWithCapital: Bool { first?.lowered != first }
    package var hasCapitals: Bool { contains { $0.lowered != $0 } }

    /// Caseless and without accents, to look words up.
    @inline(never) package var folded: Text {
        isASCII ? caseless : caseless.mapped { 0x300...0x36F ~= $0.value ? nil : $0 }
    }
}
