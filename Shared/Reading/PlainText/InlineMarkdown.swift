/// A line without its links and emphasis.
package struct InlineMarkdown {
    package private(set) var text: Text
    /// The addresses of links.
    package private(set) var asides: [Text] = []
    package private(set) var isStruck = false

    package init(_ line: Text) {
        text = line
        guard Self.hasSigns(line) else { return }
        takeLinks()
        takeTags()
        for sign in ["***", "**", "__", "*", "_", "`"] as [Text] { unwrap(sign) }
        // In “~~tea~~ coffee” the item is corrected, not done.
        if let (inside, rest) = text.after("~~")?.cut(at: "~~"),
            rest.trimmed.first?.isLetter != true
        {
            (text, isStruck) = (inside + rest, true)
        }
        text = text.trimmed.nonEmpty ?? line
    }

    package static func hasSigns(_ line: Text) -> Bool {
        line.contains {
            $0 == "*" || $0 == "_" || $0 == "`" || $0 == "~" || $0 == "[" || $0 == "<" || $0 == "&"
        }
    }

    private mutating func takeLinks() {
        var (done, rest) = (Text(), text)
        while let (head, tail) = rest.cut(at: "]("), let (before, label) = head.cut(atLast: "[") {
            var (after, depth) = (tail, 1)
            let address = after.pop {
                depth += $0 == "(" ? 1 : $0 == ")" ? -1 : 0
                return depth > 0
            }
            guard !after.isEmpty else { break }
            done += (before.before("!") ?? before) + label
            if !address.isEmpty { asides.append(address.cut(at: " \"")?.head ?? address) }
            rest = after.dropFirst()
        }
        text = (done + rest).after("[[")?.before("]]") ?? done + rest
    }

    private static let tags: Vocabulary =
        "a b i u em strong span small code mark font li p br sub sup s del strike"

    private mutating func takeTags() {
        let parts = text.replacing("&nbsp;", with: " ").replacing("&amp;", with: "&").split("<")
        text = parts[0]
        for part in parts.dropFirst() {
            guard let (tag, rest) = part.cut(at: ">"),
                let name = tag.trimming({ $0 == "/" }).words.first, Self.tags.has(name)
            else {
                text += "<" + part
                continue
            }
            if let address = tag.cut(at: "href=\"")?.tail.cut(at: "\"")?.head {
                asides.append(address)
            }
            switch name {
            case "br": text += " "
            case "s", "del", "strike": text += "~~"
            // The number of a footnote is no amount.
            case "sup": text += tag == name ? "^" : ""
            default: break
            }
            text += rest
        }
    }

    /// Only pairs around whole words: not those of “2*3*4” or “a_b_c”.
    private mutating func unwrap(_ sign: Text) {
        let isOutside = { (next: Unicode.Scalar?) in
            next?.isLetter != true && next?.digit == nil && next != sign.first && next != "/"
        }
        var (done, rest) = (Text(), text)
        while let (head, tail) = rest.cut(at: sign), let (inside, after) = tail.cut(at: sign) {
            let isPair =
                !inside.isEmpty && inside == inside.trimmed && isOutside(head.last)
                && isOutside(after.first)
            done += head + (isPair ? inside : sign)
            rest = isPair ? after : tail
        }
        text = done + rest
    }
}
