internal import ItemRules
internal import PlainText

/// Makes plain Markdown of what people and site generators mix into it.
enum RecipeMarkup {
    private static let ornaments: [Unicode.Scalar] = ["-", "=", "~", ">", "*", "#", "_", "+"]

    /// A row of an HTML table becomes one line, unless its cells have lists of their own.
    static func withRowsJoined(_ lines: [TracedLine]) -> [TracedLine] {
        var done: [TracedLine] = []
        var row: [TracedLine] = []
        for line in lines {
            row.append(line)
            let isOpen = line.text.cut(atLast: "<tr").map { !$0.tail.contains("</tr>") }
            if isOpen ?? (row.count > 1 && !line.text.contains("</tr>")) { continue }
            let whole = TracedLine(
                row.map { $0.text }.joined("\n"), numbers: row.flatMap { $0.numbers })
            let joined = withRowsJoined(whole.text)
            done +=
                joined == whole.text
                ? row : joined.lines.filter { !$0.trimmed.isEmpty }.map(whole.with)
            row = []
        }
        return done + row
    }

    private static func withRowsJoined(_ text: Text) -> Text {
        let parts = text.split("<tr")
        return parts.dropFirst().reduce(parts[0]) { done, part in
            guard let (row, rest) = part.cut(at: "</tr>") else { return done + "<tr" + part }
            let cells = row.replacing("<th", with: "<td").split("<td").dropFirst().map {
                ($0.cut(at: ">")?.tail ?? "").split("</t")[0].trimmed
            }
            // A cell that spans the table heads a group.
            if cells.count == 1, row.contains("colspan"), cells[0].lines.count == 1 {
                return done + "\n| **" + Recipe.plain(html: cells[0]) + "** |" + rest
            }
            let isIngredient = cells.contains(where: RecipeLine.isAmount)
            guard isIngredient || cells.allSatisfy({ $0.lines.count <= 1 }) else {
                return done + "<tr" + part
            }
            return done + "\n| " + cells.joined(" | ").squeezed + " |" + rest
        }
    }

    /// A comment may span several lines. One that is not closed is text.
    static func withoutComments(_ lines: [TracedLine]) -> [TracedLine] {
        let lastEnd = lines.lastIndex { $0.text.contains("-->") } ?? -1
        var isComment = false
        return lines.indices.compactMap { index in
            var rest = lines[index].text
            guard index <= lastEnd, isComment || rest.contains("<!--") else { return lines[index] }
            var kept = Text()
            while let (head, tail) = rest.cut(at: isComment ? "-->" : "<!--") {
                if !isComment { kept += head }
                isComment.toggle()
                rest = tail
            }
            if !isComment { kept += rest }
            return kept.trimmed.isEmpty ? nil : lines[index].with(kept)
        }
    }

    /// An answer to an e-mail has “>” before every line.
    static func unquoted(_ lines: [TracedLine]) -> [TracedLine] {
        guard lines.allSatisfy({ $0.text.hasPrefix(">") || $0.text.trimmed.isEmpty }) else {
            return lines
        }
        return lines.map { $0.with($0.text.after(any: ["> ", ">"]) ?? $0.text) }
    }

    static func isRule(_ line: Text) -> Bool {
        line.count >= 3 && !line.contains { !["|", "-", "=", ":", " ", "*", "_"].contains($0) }
    }

    /// A copied list may have lost its line breaks: “• 2 eggs • 1 leek • salt”.
    static func splitAtBullets(_ line: Text) -> [Text] {
        guard let items = line.trimmed.after("•")?.split("•"), items.count > 1 else {
            return [line]
        }
        return items.map { "• " + $0.trimming { $0.isSpace || $0 == "," } }
    }

    /// Repairs what is nearly Markdown: “#Title”, “1.Stir”, “--- Sauce ---”, HTML's headings and items.
    static func asMarkdown(_ source: Text) -> Text {
        var rest = source
        let spaces = rest.pop { $0.isSpace }
        rest = (rest.after(any: ["<br>", "<br/>", "<br />"]) ?? rest).trimmed
        rest = InlineMarkup.removed(from: rest)
        if InlineMarkup.isInvisible(rest), !rest.hasPrefix("<img") {
            return ""
        }
        if let item = rest.after("<li")?.cut(at: ">")?.tail ?? rest.after("\\item ") {
            return spaces + "- " + (item.before("</li>") ?? item)
        }
        // “-1 can tomatoes”
        if let item = rest.after(any: ["-", "*"]), isIngredient(withoutBullet: item) {
            return spaces + "- " + item
        }
        if let item = rest.after(any: ["- ", "* "]), item.hasPrefix("##") { return item }
        if let step = rest.after(any: ["- ", "* "]), MarkedLine.isNumbered(step),
            RecipeLine(step).beginsWithVerb
        {
            return spaces + step
        }
        if let heading = heading(rest) { return heading }
        if let item = afterPicture(rest) { return spaces + item }
        var text = rest
        let number = text.pop { $0.digit != nil }
        let step = text.after(any: [".- ", ".-", "\\. ", ".", ")", "º) ", "º ", "° - "])
        if !number.isEmpty, let step, step.first?.isLetter == true || text.first == "\\" {
            return spaces + number + ". " + step
        }
        if !number.isEmpty, number.count < 3, let step = Self.step(afterNumber: text) {
            return spaces + number + ". " + step
        }
        return spaces + rest
    }

    private static func isIngredient(withoutBullet text: Text) -> Bool {
        guard TypedNumber(text) != nil, !text.contains("*") else { return false }
        let line = RecipeLine(text)
        return line.isMeasuredGrocery
            || line.ingredient.said.amount?.unit.isEmpty == false && !line.isSentence
    }

    /// “1 - Stir” and “1 Stir it well”, but not “1 - egg” or “1 roast chicken”.
    private static func step(afterNumber text: Text) -> Text? {
        let afterDash = text.trimmed.after(any: ["- ", "– "])
        guard let step = afterDash ?? text.after(" "), step.first?.isLetter == true else {
            return nil
        }
        let line = RecipeLine(step)
        let isSentence = line.isSentence && step.beginsWithCapital
        return line.beginsWithVerb && (afterDash != nil || isSentence) ? step : nil
    }

    private static func heading(_ line: Text) -> Text? {
        if let (tag, inside) = line.after("<h")?.cut(at: ">"), let level = tag.first?.digit {
            let signs = Text(String(repeating: "#", count: Int(level)))
            return signs + " " + Recipe.plain(html: inside)
        }
        var text = line
        let signs = text.pop(while: ornaments.contains)
        if signs.first == "#", !signs.contains(where: { $0 != "#" }) {
            if let closed = text.before(signs), closed.last == " " {
                return signs + " " + closed.trimmed
            }
            let isTags = text.contains(" #")
            let isTitle = text.first?.isLetter == true || text.first == "*" || text.first == "\""
            return isTitle && !isTags && !text.contains("://") ? signs + " " + text : nil
        }
        let title = text.trimming { $0.isSpace || ornaments.contains($0) }
        let isFramed = signs.first != "*" && signs.first != "_" && line.last == signs.first
        let isRuled = signs.count > 3 || signs == ">>" || signs == "=="
        let isShort =
            title.first?.isLetter == true && title.words.count <= (isFramed && isRuled ? 12 : 6)
        guard !signs.isEmpty, !signs.hasPrefix("~~"), isFramed || isRuled, isShort else {
            return nil
        }
        return "**" + title + "**"
    }

    /// “🍏 2 apples” has an emoji for a bullet.
    private static func afterPicture(_ line: Text) -> Text? {
        var rest = line.after(any: ["- ", "* "]) ?? line
        let picture = rest.pop { $0.isLetter && !Folding.isLetter($0) }
        let isAmount = TypedNumber(rest.trimmed) != nil
        return !picture.isEmpty && isAmount ? "- " + rest.trimmed : nil
    }
}
