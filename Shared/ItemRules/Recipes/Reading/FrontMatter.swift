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
        for line in Self.withObjectsJoined(Self.asYAML(Array(file[1..<end]))) {
            if line.first?.isLetter == true, let (written, value) = line.cut(at: ":") {
                let key = Self.words(ofKey: written)
                let saysServings = RecipeLine(Self.unquoted(value)).servings != nil
                let isRepeated = bodyHasIngredients && RecipeLine(key + ":").beginsIngredients
                isKept = saysServings || RecipeLine.isKept(key: key) && !isRepeated
                add(key: key, value: value, isKept: isKept)
            } else if isKept, line.trimmed != "ingredients:" {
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
        return lines.flatMap { line -> [Text] in
            guard let (key, value) = line.cut(at: " = "), key.trimmed.words.count == 1 else {
                return [line]
            }
            return (try? JSON(parsing: value)).map { yaml(key: key.trimmed, value: $0) }
                ?? [key.trimmed + ": " + value]
        }
    }

    private static func yaml(key: Text, value: JSON) -> [Text] {
        switch value {
        case .string(let text), .number(let text): [key + ": " + text]
        default: [key + ":"] + items(in: value).map { "  - " + $0 }
        }
    }

    private static func items(in value: JSON) -> [Text] {
        let inner = value.elements ?? (value.members ?? []).map { $0.1 }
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

    /// Makes “- 1 bunch asparagus” of “- name: asparagus”, “amount: 1” and “unit: bunch”.
    private static func withObjectsJoined(_ lines: [Text]) -> [Text] {
        var joined: [Text] = []
        var values: [Text] = []
        func finishObject() {
            guard !values.isEmpty else { return }
            let amounts = values.filter { TypedNumber($0) != nil }
            let others = values.filter { TypedNumber($0) == nil }
            let units = others.filter(Amount.isUnit)
            joined.append((["  -"] + amounts + units + others.filter { !Amount.isUnit($0) }).phrase)
            values = []
        }
        for line in lines {
            let item = line.trimmed.after("- ")
            let field = (item ?? line.trimmed).cut(at: ": ")
            let hasKey =
                field.map { $0.head.words.count == 1 && $0.head == $0.head.caseless } == true
            let continuesObject = item == nil && line.first?.isSpace == true && !values.isEmpty
            if !continuesObject { finishObject() }
            if let field, item != nil, field.head == "title" {
                joined += unquoted(field.tail).nonEmpty.map { ["  " + $0 + ":"] } ?? []
            } else if let field, hasKey, item != nil || continuesObject {
                values.append(unquoted(field.tail))
            } else {
                finishObject()
                joined.append(line)
            }
        }
        finishObject()
        return joined
    }

    static func unquoted(_ text: Text) -> Text {
        text.trimmed.after("\"")?.before("\"") ?? text.trimmed.after("'")?.before("'")
            ?? text.trimmed
    }
}
