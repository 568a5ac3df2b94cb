/// Text that is safe to write to a terminal.
///
/// Names, notes and messages are written by other people, and a terminal obeys some characters: a
/// name could move the cursor, erase what was shown, or add a line that nobody printed. So control
/// characters are replaced by visible signs in every interpolated value and in every `String` that
/// becomes a `TerminalText`. Only the program's own literals may contain escape sequences and line
/// ends.
package struct TerminalText: ExpressibleByStringInterpolation, Hashable, Sendable {
    package struct StringInterpolation: StringInterpolationProtocol {
        fileprivate var text = ""

        package init(literalCapacity: Int, interpolationCount: Int) {
            text.reserveCapacity(literalCapacity)
        }

        package mutating func appendLiteral(_ literal: String) { text += literal }

        package mutating func appendInterpolation(_ part: TerminalText) { text += part.text }

        package mutating func appendInterpolation(_ value: some CustomStringConvertible) {
            text += value.description.visible
        }
    }

    /// The text to write, as it is.
    package let text: String

    package init(stringLiteral literal: String) { text = literal }

    package init(stringInterpolation: StringInterpolation) { text = stringInterpolation.text }

    package init(_ text: String) { self.text = text.visible }

    /// Takes text of several lines and keeps its line ends.
    package init(lines text: String) { self.text = text.visible { $0 == "\n" } }

    package static func + (left: TerminalText, right: TerminalText) -> TerminalText {
        "\(left)\(right)"
    }
}

extension Sequence<TerminalText> {
    package func joined(separator: TerminalText) -> TerminalText {
        TerminalText(stringLiteral: map(\.text).joined(separator: separator.text))
    }
}

extension String {
    /// The text on one line, with a visible sign in place of each character that a terminal would
    /// obey.
    package var visible: String { visible { _ in false } }

    fileprivate func visible(except isKept: (Unicode.Scalar) -> Bool) -> String {
        guard unicodeScalars.contains(where: { $0.isObeyed && !isKept($0) }) else { return self }
        var result = UnicodeScalarView()
        for scalar in unicodeScalars {
            result.append(scalar.isObeyed && !isKept(scalar) ? scalar.sign : scalar)
        }
        return String(result)
    }
}

extension Unicode.Scalar {
    /// Whether a terminal would obey this character: it moves the cursor, begins an escape
    /// sequence, ends a line, or reverses the order of text.
    var isObeyed: Bool {
        switch value {
        case 0..<0x20, 0x7F...0x9F, 0x2028...0x202E, 0x2066...0x2069: true
        default: false
        }
    }

    /// The visible sign for this character. Unicode has pictures of the ASCII control characters
    /// below 0x20; the others become U+FFFD.
    fileprivate var sign: Unicode.Scalar {
        switch value {
        case 0x0A, 0x2028, 0x2029: "⏎"
        case 0..<0x20: Unicode.Scalar(0x2400 + value) ?? "\u{FFFD}"
        default: "\u{FFFD}"
        }
    }
}
