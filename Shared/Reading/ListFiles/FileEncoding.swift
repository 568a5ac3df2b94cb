internal import PlainText

/// The character sets in which spreadsheets and editors save text. UTF-16 is always recognised.
package enum FileEncoding: String, CaseIterable, Sendable {
    case utf8 = "utf-8"
    case western = "windows-1252"
    case central = "windows-1250"
    case arabic = "windows-1256"
    case macintosh

    /// `assumed` is set if nothing in the file tells its character set.
    static func text(_ bytes: Bytes, _ given: FileEncoding?) throws(Unreadable) -> (
        text: Text, assumed: FileEncoding?
    ) {
        guard !bytes.starts(with: [0xD0, 0xCF, 0x11, 0xE0]) else { throw Remark(.otherSpreadsheet) }
        let wide = utf16(bytes)
        var text = wide ?? Text(bytes: bytes)
        let isMarked = text.hasPrefix("\u{FEFF}")
        while let rest = text.after("\u{FEFF}") { text = rest }
        text = text.before("\u{1A}") ?? text  // how DOS ends a file
        guard !text.bytes.contains(where: { $0 < 7 }) else { throw Remark(.notText) }
        if let given, given != .utf8, wide == nil, !isMarked { return (given.decoding(text), nil) }
        var (rest, isPartlyUTF8) = (text, isMarked || given != nil)
        var damage: Text?
        while !rest.isEmpty {
            rest.bytes = rest.bytes.dropFirst(
                rest.bytes.prefix { $0 < 0x80 }.count)
            let before = rest
            let scalar = rest.popFirst()
            let length = before.count - rest.count
            if scalar == "\u{FFFD}", length == 1 { damage = damage ?? before }
            if length > 1 {
                isPartlyUTF8 = isPartlyUTF8 || length > 2 || before.bytes.first == 0xC3
            }
        }
        guard let damage else { return (text, nil) }
        let guess = guess(text)
        guard !isPartlyUTF8 || guess == .arabic && !isMarked && given == nil else {
            throw Remark(.badEncoding, row: (text.dropLast(damage.count) + " ").lines.count)
        }
        return (guess.decoding(text), guess)
    }

    /// Arabic words consist of such bytes; in Western ones they stand alone or in pairs. Most of the
    /// Macintosh's letters are punctuation or nothing for Windows.
    private static func guess(_ text: Text) -> FileEncoding {
        let high = text.bytes.count { $0 >= 0xC0 }
        let third = text.bytes.indices.dropFirst(2).count { index in
            text.bytes[(index - 2)...index].allSatisfy { $0 >= 0xC0 }
        }
        // Polish ł and ą would be ³ and ¹ within a word, and ść would be œæ.
        let isPolish = text.bytes.indices.dropFirst(2).contains { index in
            let (middle, last) = (text.bytes[index - 1], text.bytes[index])
            return (middle == 0xB3 || middle == 0xB9) && 0x61...0x7A ~= last
                || middle == 0x9C && last == 0xE6
        }
        if isPolish { return .central }
        if 5 * third > high { return .arabic }
        let letters: [UInt8] = [0x87, 0x88, 0x89, 0x8A, 0x8B, 0x8D, 0x8E, 0x90, 0x9A, 0x9B, 0x9F]
        return text.bytes.count(where: letters.contains) > high ? .macintosh : .western
    }

    private static func utf16(_ bytes: Bytes) -> Text? {
        let start = Array(bytes.prefix(200))
        let zeros = [0, 1].map { side in start.indices.count { $0 % 2 == side && start[$0] == 0 } }
        let isBig = start.starts(with: [0xFE, 0xFF]) || zeros[1] == 0 && 4 * zeros[0] > start.count
        guard
            isBig || start.starts(with: [0xFF, 0xFE]) || zeros[0] == 0 && 4 * zeros[1] > start.count
        else { return nil }
        let units = stride(from: bytes.startIndex, to: bytes.endIndex - 1, by: 2).lazy.map {
            UInt16(bytes[isBig ? $0 : $0 + 1]) << 8 | UInt16(bytes[isBig ? $0 + 1 : $0])
        }
        var text = Text()
        _ = transcode(units.makeIterator(), from: UTF16.self, to: UTF8.self, stoppingOnError: false)
        {
            text.bytes.append($0)
        }
        return text
    }

    private func decoding(_ text: Text) -> Text {
        var (rest, upper): (Text, [Unicode.Scalar]) = (upperHalf, [])
        while let scalar = rest.popFirst() { upper.append(scalar) }
        var decoded = Text()
        for byte in text.bytes {
            let index = Int(byte) - 0x80
            decoded.append(upper.indices.contains(index) ? upper[index] : Unicode.Scalar(byte))
        }
        return decoded
    }

    /// The characters from 0x80 on. After their end, those of Latin-1 follow.
    private var upperHalf: Text {
        switch self {
        case .utf8, .western:
            """
            €\u{FFFD}‚ƒ„…†‡ˆ‰Š‹Œ\u{FFFD}Ž\u{FFFD}\u{FFFD}‘’“”•–—˜™š›œ\u{FFFD}žŸ
            """
        case .central:
            """
            €\u{FFFD}‚\u{FFFD}„…†‡\u{FFFD}‰Š‹ŚŤŽŹ\u{FFFD}‘’“”•–—\u{FFFD}™š›śťžź\
            \u{A0}ˇ˘Ł¤Ą¦§¨©Ş«¬\u{AD}®Ż°±˛ł´µ¶·¸ąş»Ľ˝ľż\
            ŔÁÂĂÄĹĆÇČÉĘËĚÍÎĎĐŃŇÓÔŐÖ×ŘŮÚŰÜÝŢß\
            ŕáâăäĺćçčéęëěíîďđńňóôőö÷řůúűüýţ˙
            """
        case .arabic:
            """
            €پ‚ƒ„…†‡ˆ‰ٹ‹Œچژڈگ‘’“”•–—ک™ڑ›œ\u{200C}\u{200D}ں\
            \u{A0}،¢£¤¥¦§¨©ھ«¬\u{AD}®¯°±²³´µ¶·¸¹؛»¼½¾؟\
            ہءآأؤإئابةتثجحخدذرزسشصض×طظعغـفقك\
            àلâمنهوçèéêëىيîï\u{64B}\u{64C}\u{64D}\u{64E}ô\u{64F}\u{650}÷\u{651}ù\u{652}ûü\u{200E}\u{200F}ے
            """
        case .macintosh:
            """
            ÄÅÇÉÑÖÜáàâäãåçéèêëíìîïñóòôöõúùûü\
            †°¢£§•¶ß®©™´¨≠ÆØ∞±≤≥¥µ∂∑∏π∫ªºΩæø\
            ¿¡¬√ƒ≈∆«»…\u{A0}ÀÃÕŒœ–—“”‘’÷◊ÿŸ⁄€‹›ﬁﬂ\
            ‡·‚„‰ÂÊÁËÈÍÎÏÌÓÔ\u{F8FF}ÒÚÛÙıˆ˜¯˘˙˚¸˝˛ˇ
            """
        }
    }
}
