internal import ItemRules
internal import PlainText

/// Brings front matter into one form: YAML with one value a line.
enum BlockYAML {
    static let blockSigns: [Text] = ["|", ">", "|-", ">-"]

    /// So far below the last one, the line of a value in brackets is looked for.
    private static let searchedLinesMax = 20

    static func lines(of source: [TracedLine]) -> [TracedLine] {
        var rest = source.map { $0.text }.joined("\n")
        if rest.trimmed.hasPrefix("{"), let members = FlowValue.first(in: rest)?.value.members {
            let values = members.flatMap { Self.lines(key: $0.0, value: $0.1, indentation: "") }
            return traced(values, in: source[...])
        }
        var lines: [TracedLine] = []
        var unread = source[...]
        // After a bracket that is not closed, no further one is looked for, since each would read to the end.
        var readsBrackets = true
        while let original = unread.first {
            let fromLine = rest
            let line = rest.popLine() ?? ""
            let assignment = line.cut(at: " = ").flatMap { $0.head.words.count == 1 ? $0 : nil }
            guard let (head, value) = assignment ?? line.cut(at: ":"), head.words.count == 1 else {
                lines.append(original)
                unread = unread.dropFirst()
                continue
            }
            let key = head.trimmed
            let indentation = assignment == nil ? head.cut(at: key)?.head ?? "" : ""
            var below = rest
            _ = below.pop { $0.isSpace }
            let opening = (value.trimmed.nonEmpty ?? below).first
            let isLink = value.contains("[[") || value.contains("](")
            if readsBrackets, opening == "[" || opening == "{", !isLink {
                if let found = FlowValue.first(in: fromLine.dropFirst(line.count - value.count)) {
                    let count = fromLine.dropLast(found.rest.count).lines.count
                    let values = Self.lines(key: key, value: found.value, indentation: indentation)
                    lines += traced(values, in: unread.prefix(count))
                    unread = unread.dropFirst(count)
                    rest = found.rest
                    _ = rest.popLine()
                    continue
                }
                readsBrackets = false
            }
            let label = assignment == nil ? head + ":" : key + ": "
            lines.append(original.with(label + withoutComment(value)))
            unread = unread.dropFirst()
        }
        return unfolded(lines)
    }

    /// Finds the line of each value that stood in brackets. They are in the same order.
    private static func traced(_ values: [Text], in source: ArraySlice<TracedLine>) -> [TracedLine]
    {
        var rest = source
        return values.map { value in
            let item = value.trimmed.after("- ") ?? value.trimmed
            let words = item.cut(at: ": ")?.tail ?? item.before(":") ?? item
            if let index = rest.prefix(searchedLinesMax).firstIndex(where: {
                $0.text.contains(words)
            }) {
                rest = rest[index...]
            }
            return TracedLine(value, numbers: rest.first?.numbers ?? [])
        }
    }

    private static func withoutComment(_ value: Text) -> Text {
        guard let head = value.cut(at: " # ")?.head else { return value }
        let isWithinQuotes = head.split("\"").count % 2 == 0
        return isWithinQuotes ? value : head
    }

    private static func lines(key: Text, value: JSON, indentation: Text) -> [Text] {
        let single = value.elements?.count == 1 ? value.elements?[0].text : nil
        if let text = value.text ?? single,
            single == nil || !RecipeLine(FrontMatter.words(ofKey: key) + ":").beginsIngredients
        {
            return [indentation + key + ": " + text]
        }
        return [indentation + key + ":"] + lines(in: value, indentation: indentation + "  ")
    }

    private static func lines(in value: JSON, indentation: Text) -> [Text] {
        if let members = value.members {
            return members.flatMap { lines(key: $0.0, value: $0.1, indentation: indentation) }
        }
        return (value.elements ?? []).flatMap { element -> [Text] in
            if let text = element.text { return [indentation + "- " + text] }
            var item = lines(in: element, indentation: indentation + "  ")
            if element.members != nil, !item.isEmpty {
                item[0] = indentation + "- " + item[0].trimmed
            }
            return item
        }
    }

    /// A long value goes on in lines that are indented further.
    private static func unfolded(_ yaml: [TracedLine]) -> [TracedLine] {
        var lines: [TracedLine] = []
        var mayGoOn = false
        for line in yaml {
            let bare = line.text.trimmed
            let hasKey = bare.words.first?.hasSuffix(":") == true || bare.hasSuffix(":")
            let beginsEntry = hasKey || bare.hasPrefix("- ")
            if mayGoOn, !beginsEntry, !bare.isEmpty, line.text.first?.isSpace == true {
                lines[lines.count - 1].text += " " + bare
                lines[lines.count - 1].numbers += line.numbers
                continue
            }
            lines.append(line)
            let opensBlock = blockSigns.contains(bare.words.last ?? "") || bare.hasSuffix(":")
            mayGoOn = beginsEntry && !opensBlock
        }
        return lines
    }
}
