package import ItemRules
package import PlainText

/// The reader takes UTF-8. It refuses other text as `badEncoding`; the host then converts the file with its own
/// library, and reads it again.
extension FileReader {
    package var needsConversion: Bool { problem?.code == .badEncoding && !isArchive }

    /// The character set to convert such a file from. Without a byte order mark nothing in a short list tells it
    /// reliably, so it is the one that the person has chosen, or the one in which Windows saves their language.
    package static func encoding(of bytes: [UInt8], chosen: Text?, language: Language?)
        -> (name: Text, isAssumed: Bool)
    {
        if bytes.starts(with: [0xFF, 0xFE]) { return ("utf-16le", false) }
        if bytes.starts(with: [0xFE, 0xFF]) { return ("utf-16be", false) }
        if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { return ("utf-8", false) }
        return (chosen ?? language?.details["codePage"].text ?? "windows-1252", chosen == nil)
    }

    static func text(in file: Text) throws(Unreadable) -> Text {
        let bytes = file.bytes
        guard !bytes.starts(with: [0xD0, 0xCF, 0x11, 0xE0]) else { throw Remark(.otherSpreadsheet) }
        guard !bytes.starts(with: [0xFF, 0xFE]), !bytes.starts(with: [0xFE, 0xFF]) else {
            throw Remark(.badEncoding)
        }
        var text = file.before("\u{1A}") ?? file  // how DOS ends a file
        while let rest = text.after("\u{FEFF}") { text = rest }
        guard !text.bytes.contains(where: { $0 < 7 }) else { throw Remark(.notText) }
        var rest = text
        while !rest.isEmpty {
            rest = rest.dropFirst(rest.bytes.prefix { $0 < 0x80 }.count)
            let before = rest
            guard rest.popFirst() != "\u{FFFD}" || before.hasPrefix("\u{FFFD}") else {
                throw Remark(.badEncoding, row: (text.dropLast(before.count) + " ").lines.count)
            }
        }
        return text
    }
}
