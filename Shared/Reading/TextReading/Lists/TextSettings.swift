package import ItemRules
package import PlainText

/// The settings of a list in text and Markdown, directly below its name:
///
///     # Pancakes
///     <!-- kind: recipe -->
///     Servings: 4
///     > Whisk, and fry in butter.
package enum TextSettings {
    package static func lines(_ settings: ListSettings, isMarkdown: Bool) -> [Text]? {
        guard let kind = settings.kind.name.map({ Text($0) }) else { return nil }
        var lines = [isMarkdown ? "<!-- kind: " + kind + " -->" : "Kind: " + kind]
        if let servings = settings.servings { lines.append("Servings: " + Text(number: servings)) }
        return lines + Text(settings.note ?? "").lines.map { "> " + $0 }
    }

    /// Empties their lines, so that the others keep their numbers.
    package static func take(from lines: inout [Text], of source: inout SourceLines) -> [(
        name: Text, settings: ListSettings
    )] {
        var found: [(name: Text, settings: ListSettings)] = []
        for start in lines.indices.dropFirst() {
            guard let name = lines[start - 1].trimmed.after("# "),
                let word = lines[start].trimmed.after(any: ["<!-- kind: ", "Kind: "]),
                case let kind = ListKind(named: (word.before(" -->") ?? word).string),
                kind != .unspecified
            else { continue }
            var (servings, note): (Int64?, [Text]) = (nil, [])
            lines[start] = ""
            source.claim(start + 1, as: .heading)
            for index in start + 1..<lines.count where source.chosenLabel(of: index + 1) == nil {
                if let count = lines[index].trimmed.after("Servings: ")?.integer {
                    servings = count
                    source.claim(index + 1, as: .servings)
                } else if let text = lines[index].trimmed.after(any: ["> ", ">"]) {
                    note.append(text)
                    source.claim(index + 1, as: .note)
                } else {
                    break
                }
                lines[index] = ""
            }
            found.append(
                (name, ListSettings(kind: kind, servings: servings, note: note.joined("\n").string))
            )
        }
        return found
    }
}
