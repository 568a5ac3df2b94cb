internal import PlainText

/// Cuts an export of all lists between two of them, so that the limits of a file hold for each list and
/// not for the account. Exports are indented, and JSON has no line break within a string.
package enum ExportPart {
    /// Within the limits on lines and values, whatever the lists hold.
    private static let usualBytes = 16 << 20

    /// Nil if the file is to be read in one piece. Otherwise its bytes up to `end` are a file with
    /// `closing` behind them, and those after `end` are another with `opening` before them.
    ///
    /// - Parameter window: the file's first `FileReader.bytesMax` bytes, or more.
    package static func end(in window: [UInt8]) -> Int? {
        guard window.count > usualBytes else { return nil }
        let text = Text(bytes: Bytes(window))
        guard text.after("{")?.trimmed.hasPrefix("\"lists\"") == true else { return nil }
        let between: Text = "\n    },"
        let cut =
            Text(bytes: text.bytes.prefix(usualBytes)).cut(atLast: between) ?? text.cut(at: between)
        return cut.map { $0.head.count + between.count - 1 }
    }

    package static let (opening, closing) = ("{\"lists\":[", "]}")
}
