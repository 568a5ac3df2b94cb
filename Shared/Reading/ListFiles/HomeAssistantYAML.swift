internal import PlainText

/// What Home Assistant's developer tools show for `todo.get_items`. It is no reader of other YAML.
enum HomeAssistantYAML {
    /// Nil for any other text.
    static func json(_ text: Text) -> JSON? {
        guard text.trimmed.hasPrefix("todo."), text.contains("- summary: ") else { return nil }
        var lists: [(name: Text, items: [[(key: Text, value: Text)]])] = []
        var margin = Int.max
        for line in text.lines where !line.trimmed.isEmpty {
            let (words, depth) = (line.trimmed, line.bytes.prefix { $0 == 32 }.count)
            if depth == 0, let name = words.after("todo.")?.before(":") {
                lists.append((name, []))
                margin = .max
            } else if !lists.isEmpty, depth <= margin,
                let (key, value) = (words.after("- ") ?? words).cut(at: ": ")
            {
                if words.hasPrefix("- ") {
                    lists[lists.count - 1].items.append([])
                    margin = depth + 2
                }
                guard let item = lists[lists.count - 1].items.indices.last else { continue }
                lists[lists.count - 1].items[item].append(
                    (key, value.after(any: ["|-", ">-", "|", ">"]) ?? value))
            } else if let item = lists.last?.items.indices.last,
                let last = lists.last?.items[item].indices.last
            {
                lists[lists.count - 1].items[item][last].value += "\n" + words
            }
        }
        return .array(
            lists.map { name, items in
                let objects = items.map {
                    JSON(members: $0.map { ($0.key, .string(unquoted($0.value.trimmed))) })
                }
                return JSON(members: [("name", .string(name)), ("items", .array(objects))])
            })
    }

    private static func unquoted(_ value: Text) -> Text {
        if let inside = value.after("'")?.before("'") { return inside.replacing("''", with: "'") }
        return value.first == "\"" ? (try? JSON(parsing: value))?.text ?? value : value
    }
}
