internal import PlainText

/// Makes plain Markdown of what people and site generators mix into it.
enum RecipeMarkup {
    private static let blockTags: Vocabulary =
        "table thead tbody tr td th div ul ol center details summary"
    private static let ornaments: [Unicode.Scalar] = ["-", "=", "~", ">", "*", "#", "_", "+"]

    /// A row of an HTML table becomes one line, unless a cell has several.
    static func withRowsJoined(_ text: Text) -> Text {
        let parts = text.split("<tr")
        return parts.dropFirst().reduce(parts[0]) { done, part in
            guard let (row, rest) = part.cut(at: "</tr>") else { return done + "<tr" + part }
            let cells = row.replacing("<th", with: "<td").split("<td").dropFirst().map {
                ($0.cut(at: ">")?.tail ?? "").split("</t")[0].trimmed
            }
            guard cells.allSatisfy({ $0.lines.count <= 1 }) else { return done + "<tr" + part }
            return done + "\n| " + cells.joined(" | ") + " |" + rest
        }
    }

    /// Repairs what is nearly Markdown: “#Title”, “1.Stir”, “--- Sauce ---”, HTML's headings and items.
    static func asMarkdown(_ source: Text) -> Text {
        var rest = source
        let spaces = rest.pop { $0.isSpace }
        rest = (rest.after(any: ["<br>", "<br/>", "<br />"]) ?? rest).trimmed
        rest = withoutIcons(withoutFootnoteMarks(withoutBlockTags(rest)))
        if rest.hasPrefix("\\#") || rest.hasPrefix("\\-") { rest = rest.dropFirst() }
        if let item = rest.after("<li")?.cut(at: ">")?.tail { return spaces + "- " + item }
        if let item = rest.after(any: ["- ", "* "]), item.hasPrefix("##") { return item }
        if let heading = heading(rest) { return heading }
        if let item = afterPicture(rest) { return spaces + item }
        var text = rest
        let number = text.pop { $0.digit != nil }
        let step = text.after(any: [".- ", ".-", "\\. ", ".", ")", "º) ", "º ", "° - "])
        if !number.isEmpty, let step, step.first?.isLetter == true || text.first == "\\" {
            return spaces + number + ". " + step
        }
        return spaces + rest
    }

    private static func heading(_ line: Text) -> Text? {
        if let (tag, inside) = line.after("<h")?.cut(at: ">"), let level = tag.first?.digit {
            let signs = Text(String(repeating: "#", count: Int(level)))
            return signs + " " + Recipe.plain(html: inside)
        }
        // An admonition of MkDocs
        if let (_, title) = line.after(any: ["!!!", "???"])?.cut(at: " \"") {
            return (title.before("\"") ?? title) + ":"
        }
        // As in an INI file
        if let title = line.after("[")?.before("]"), !title.contains(where: { !$0.isLetter }),
            title.count > 1
        {
            return title + ":"
        }
        var text = line
        let signs = text.pop(while: ornaments.contains)
        if signs.first == "#", !signs.contains(where: { $0 != "#" }) {
            let isTags = text.contains(" #")
            let isTitle = text.first?.isLetter == true || text.first == "*"
            return isTitle && !isTags && !text.contains("://") ? signs + " " + text : nil
        }
        let title = text.trimming { $0.isSpace || ornaments.contains($0) }
        let isFramed = signs.first != "*" && signs.first != "_" && line.last == signs.first
        let isRuled = signs.count > 3 || signs == ">>" || signs == "=="
        let isShort = title.first?.isLetter == true && title.words.count <= 6
        guard !signs.isEmpty, !signs.hasPrefix("~~"), isFramed || isRuled, isShort else {
            return nil
        }
        return "**" + title + "**"
    }

    /// “🍏 2 apples” has an emoji for a bullet.
    private static func afterPicture(_ line: Text) -> Text? {
        var rest = line
        let picture = rest.pop { $0.isLetter && !Folding.isLetter($0) }
        let isAmount = TypedNumber(rest.trimmed) != nil
        return !picture.isEmpty && isAmount ? "- " + rest.trimmed : nil
    }

    private static func withoutBlockTags(_ line: Text) -> Text {
        let parts = line.split("<")
        return parts.dropFirst().reduce(parts[0]) { done, part in
            guard let (tag, rest) = part.cut(at: ">"),
                blockTags.has(tag.trimming { $0 == "/" }.words.first ?? "")
            else { return done + "<" + part }
            return done + rest
        }
    }

    /// “flour[^1]”. The footnote itself keeps its mark.
    private static func withoutFootnoteMarks(_ line: Text) -> Text {
        let parts = line.split("[^")
        guard !parts[0].isEmpty else { return line }
        return parts.dropFirst().reduce(parts[0]) { $0 + ($1.cut(at: "]")?.tail ?? "[^" + $1) }
    }

    /// “:fontawesome-square: 300 g”
    private static func withoutIcons(_ line: Text) -> Text {
        guard line.contains(" :") else { return line }
        return line.split(" ").filter { word in
            guard let name = word.after(":")?.before(":") else { return true }
            return name.isEmpty || name.contains { !("a"..."z" ~= $0) && $0 != "-" && $0 != "_" }
        }.joined(" ")
    }
}
