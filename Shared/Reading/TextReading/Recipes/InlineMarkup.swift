internal import ItemRules
internal import PlainText

/// Takes the markup out of a line that `InlineMarkdown` leaves, since it may be text on a list.
enum InlineMarkup {
    private static let tags: Vocabulary = """
        table thead tbody tr td th div ul ol center details summary pre section article figure main \
        label input figcaption header footer blockquote hr dl dt dd abbr time
        """

    static func removed(from line: Text) -> Text {
        let steps: [(Text) -> Text] = [
            withPlainBold, withoutTags, withoutFootnoteMarks,
            withoutAttributes,
            withoutReferences, withoutEscapes,
        ]
        return steps.reduce(line) { $1($0) }.trimmed
    }

    /// Whether the line shows nothing: an anchor, or the address of a link that stands elsewhere.
    static func isInvisible(_ line: Text) -> Bool {
        if let (label, address) = line.after("[")?.cut(at: "]: ") {
            return !label.hasPrefix("^") && address.words.count == 1 && !address.contains("://")
        }
        let parts = line.split("<")
        return parts.count > 1 && parts[0].isEmpty && !line.contains("://")
            && parts.dropFirst().allSatisfy { $0.cut(at: ">")?.tail.trimmed.isEmpty == true }
    }

    /// Bold words may be a heading, however they are marked.
    private static func withPlainBold(_ line: Text) -> Text {
        line.replacing(spansFrom: "<", to: ">") { tag in
            ["b", "strong"].contains(tag.trimming { $0 == "/" }) ? "**" : nil
        }
    }

    private static func withoutTags(_ line: Text) -> Text {
        line.replacing(spansFrom: "<", to: ">") { tag in
            tags.has(tag.trimming { $0 == "/" }.words.first ?? "") ? "" : nil
        }
    }

    /// “flour[^1]”. The footnote itself keeps its mark.
    private static func withoutFootnoteMarks(_ line: Text) -> Text {
        line.hasPrefix("[^") ? line : line.replacing(spansFrom: "[^", to: "]") { _ in "" }
    }

    /// “{: .ingredient }” and “{ loading=lazy }”
    private static func withoutAttributes(_ line: Text) -> Text {
        guard line.first != "{" else { return line }
        return line.replacing(spansFrom: "{", to: "}") { inside in
            inside.after(any: [":", "#", ".", " "]) == nil ? nil : ""
        }
    }

    /// “[wafers][1]”, “[[pizza dough]]” and “200 g [butter]” link to something. “[frozen]” is a remark.
    private static func withoutReferences(_ line: Text) -> Text {
        let unlinked = line.replacing(spansFrom: "[[", to: "]]") { $0.split("|").last }
        guard let (head, rest) = unlinked.cut(at: "]["),
            let (before, label) = head.cut(atLast: "["),
            let tail = rest.cut(at: "]")?.tail, label.count > 1
        else { return unlinked }
        return before + label + tail
    }

    private static func withoutEscapes(_ line: Text) -> Text {
        guard line.contains("\\") else { return line }
        let signs: [Text] = ["(", ")", "[", "]", "#", "-", "~", "&", "!", "+"]
        return signs.reduce(line) { $0.replacing("\\" + $1, with: $1) }
    }
}

extension Text {
    /// `body` gets what stands between the two signs, and returns nil to keep it with its signs.
    fileprivate func replacing(spansFrom opening: Text, to closing: Text, _ body: (Text) -> Text?)
        -> Text
    {
        let parts = split(opening)
        var done = parts[0]
        for part in parts.dropFirst() {
            if let (inside, rest) = part.cut(at: closing), let new = body(inside) {
                done += new + rest
            } else {
                done += opening + part
            }
        }
        return done
    }
}
