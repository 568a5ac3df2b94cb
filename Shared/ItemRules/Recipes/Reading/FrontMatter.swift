internal import PlainText

/// The YAML, TOML or JSON at the top of a Markdown file, as lines of a recipe.
struct FrontMatter {
    private static let blockSigns: [Text] = ["|", ">", "|-", ">-"]

    /// What a recipe keeps of it, and then the rest of the file.
    private(set) var lines: [Text] = []
    /// Tags, dates and the like.
    private(set) var leftOut: [Text] = []

    private(set) var description: Text?

    init(in file: [Text]) {
        guard let fence = file.first?.trimmed, fence == "---" || fence == "+++",
            let end = file.dropFirst().firstIndex(where: { $0.trimmed == fence })
        else {
            lines = file
            return
        }
        let body = file.dropFirst(end + 1)
        let bodyHasIngredients = body.contains {
            $0.hasPrefix("#") && RecipeLine($0).beginsIngredients
        }
        var isKept = false
        for line in FrontMatterItems(Self.asYAML(Array(file[1..<end]))).lines {
            if line.first?.isLetter == true, let (written, value) = line.cut(at: ":") {
                let key = Self.words(ofKey: written)
                let said = RecipeLine(Self.unquoted(value))
                let isCount = RecipeLine.servingFillers.has(key) && said.text.first?.digit != nil
                let isForPeople = key != "description" && said.counts.contains { $0.isOfPeople }
                let saysServings = said.servings != nil || isCount || isForPeople
                let isRepeated = bodyHasIngredients && RecipeLine(key + ":").beginsIngredients
                isKept = saysServings || RecipeLine.isKept(key: key) && !isRepeated
                add(key: key, value: value, isKept: isKept)
            } else if RecipeLine(line.trimmed).servings != nil {
                lines.append(line.trimmed)
            } else if line.trimmed.hasSuffix(":"), RecipeLine(line.trimmed).beginsIngredients {
                // A group of ingredients may have a key of its own for them.
                if !isKept, !bodyHasIngredients { lines.append(line.trimmed) }
                isKept = isKept || !bodyHasIngredients
            } else if isKept {
                lines.append(line.trimmed.after("- ").map { "- " + Self.unquoted($0) } ?? line)
            }
        }
        lines += [""] + body
    }

    private static func asYAML(_ lines: [Text]) -> [Text] {
        // People leave commas after the last element.
        let squeezed = lines.phrase.squeezed.replacing(", ]", with: "]").replacing(",]", with: "]")
            .replacing(", }", with: "}")
        if squeezed.hasPrefix("{"), let members = (try? JSON(parsing: squeezed))?.members {
            return members.flatMap { yaml(key: $0.0, value: $0.1) }
        }
        return withArraysJoined(lines).flatMap { line -> [Text] in
            guard let (key, value) = line.cut(at: " = "), key.trimmed.words.count == 1 else {
                return [line]
            }
            return (try? JSON(parsing: value)).map { yaml(key: key.trimmed, value: $0) }
                ?? [key.trimmed + ": " + value]
        }
    }

    /// An array of TOML may have a line for each element.
    private static func withArraysJoined(_ lines: [Text]) -> [Text] {
        var joined: [Text] = []
        var rest = lines[...]
        while let line = rest.popFirst() {
            guard line.trimmed.hasSuffix("= [") else {
                joined.append(line)
                continue
            }
            guard let end = rest.firstIndex(where: { $0.trimmed == "]" }) else {
                return joined + [line] + rest
            }
            let elements = Array(rest[..<end]).phrase.squeezed
            joined.append(line + (elements.before(",") ?? elements) + "]")
            rest = rest[(end + 1)...]
        }
        return joined
    }

    private static func yaml(key: Text, value: JSON) -> [Text] {
        switch value {
        case .string(let text), .number(let text): [key + ": " + text]
        default: [key + ":"] + items(in: value).map { "  - " + $0 }
        }
    }

    private static func items(in value: JSON) -> [Text] {
        let inner = value.elements ?? (value.members ?? []).map { $0.1 }
        // A group has a name and a list.
        if inner.count == 2, value.members != nil, inner[1].elements != nil,
            let title = inner[0].text?.nonEmpty
        {
            return [(title.before(":") ?? title) + ":"] + items(in: inner[1])
        }
        return value.text?.nonEmpty.map { [$0] } ?? inner.flatMap(items)
    }

    /// Splits “recipeYield” and “prep_time”.
    private static func words(ofKey key: Text) -> Text {
        var rest = key.replacing("_", with: " ")
        let first = rest.pop { !("A"..."Z" ~= $0) }
        return first.isEmpty ? rest : [first, rest.caseless].phrase
    }

    private mutating func add(key: Text, value: Text, isKept: Bool) {
        let text = Self.blockSigns.contains(value.trimmed) ? "" : Self.unquoted(value)
        if Recipe.isLink(text), !key.contains("image") {
            lines.append(text)
        } else if key == "description", !text.isEmpty {
            description = text
        } else if isKept {
            lines.append(key + ": " + text)
        } else {
            leftOut.append(key + ":" + value)
        }
    }

    static func unquoted(_ text: Text) -> Text {
        text.trimmed.after("\"")?.before("\"") ?? text.trimmed.after("'")?.before("'")
            ?? text.trimmed
    }
}
