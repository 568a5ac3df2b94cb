package import PlainText

/// A table between bars, whose second line is a rule.
package enum MarkdownTable {
    package static func isRule(_ line: Text) -> Bool {
        line.contains("|") && line.contains("-")
            && !line.contains { !["|", "-", "+", ":", " "].contains($0) }
    }

    /// Without emphasis. Addresses and striking are kept for the item.
    package static func cells(_ line: Text) -> [Text] {
        let inner = (line.trimmed.after("|") ?? line.trimmed).replacing("\\|", with: "\u{1}")
        return (inner.before("|") ?? inner).split("|").map { cell in
            let inline = InlineMarkdown(cell.replacing("\u{1}", with: "|").trimmed)
            return ([inline.isStruck ? "~~" + inline.text + "~~" : inline.text] + inline.asides)
                .phrase
        }
    }
}
