internal import PlainText

/// A program may have read UTF-8 as Latin-1, and saved that as UTF-8: “Â¾ TL GewÃ¼rz”.
enum DoubleEncoding {
    /// Text that was meant as it is hardly ever makes valid UTF-8 again, and then stays.
    static func repaired(_ text: Text) -> Text {
        guard text.contains("Ã") || text.contains("Â") else { return text }
        var rest = text
        var repaired = Text()
        while let scalar = rest.popFirst() {
            guard let byte = UInt8(exactly: scalar.value) else { return text }
            repaired.bytes.append(byte)
        }
        return repaired.contains { $0 == "\u{FFFD}" } ? text : repaired
    }
}
