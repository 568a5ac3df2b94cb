package import ListFiles
package import PlainText

/// A component of iCalendar, such as VCALENDAR, VTODO or VALARM.
package struct Component {
    private static let depthMax = 4
    private static let lineBytesMax = 75

    /// In lower case.
    package let name: Text
    package var properties: [ICalendar.Property] = []
    package var children: [Component] = []

    /// A nameless component with all of the text in it. Nil if a line is malformed, or a BEGIN lacks its END.
    package static func parse(_ text: Text) -> Component? {
        var open = [Component(name: "")]
        for property in ICalendar.properties(text) where !property.head.isEmpty {
            let value = property.value.trimmed
            guard isName(property.name), property.head.split("\"").count % 2 == 1 else {
                return nil
            }
            switch property.name {
            case "begin":
                guard open.count <= depthMax, isName(value.folded) else { return nil }
                open.append(Component(name: value.folded))
            case "end":
                guard open.count > 1, let ended = open.popLast(), ended.name == value.folded else {
                    return nil
                }
                open[open.count - 1].children.append(ended)
            default: open[open.count - 1].properties.append(property)
            }
        }
        return open.count == 1 ? open[0] : nil
    }

    private static func isName(_ text: Text) -> Bool {
        !text.isEmpty
            && !text.contains { !("a"..."z" ~= $0 || "0"..."9" ~= $0 || $0 == "-" || $0 == "_") }
    }

    package subscript(name: Text) -> ICalendar.Property? { properties.first { $0.name == name } }

    func text(_ name: Text) -> Text { ICalendar.unescaped(self[name]?.value ?? "").printable }

    /// Its contents, unfolded.
    var lines: [Text] {
        properties.map { ($0.head + ":" + $0.value).printable }
            + children.flatMap { child in
                let name = Text(child.name.string.uppercased())
                return ["BEGIN:" + name] + child.lines + ["END:" + name]
            }
    }

    static func escape(_ text: Text) -> Text {
        text.replacing("\\", with: "\\\\").replacing(";", with: "\\;").replacing(",", with: "\\,")
            .replacing("\n", with: "\\n")
    }

    /// Folds long lines, never within a character.
    static func fold(_ lines: [Text]) -> Text {
        var text = Text()
        for var line in lines {
            while line.count >= lineBytesMax {
                var end = line.bytes.startIndex + lineBytesMax - 1
                while line.bytes[end] & 0xC0 == 0x80 { end -= 1 }
                text += Text(bytes: line.bytes[..<end])
                text += "\r\n "
                line.bytes = line.bytes[end...]
            }
            text += line
            text += "\r\n"
        }
        return text
    }
}

extension Text {
    /// Trimmed, in valid UTF-8, and without the characters that iCalendar or XML forbid.
    package var printable: Text {
        guard bytes.contains(where: { $0 < 0x20 || $0 >= 0x7F }) else { return trimmed }
        return mapped {
            switch $0.value {
            case 0...8, 11...0x1F, 0x7F, 0xFFFE, 0xFFFF: nil
            default: $0
            }
        }.trimmed
    }
}
