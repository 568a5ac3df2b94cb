internal import ItemRules
internal import PlainText

/// The YAML, TOML or JSON at the top of a Markdown file, as lines of a recipe.
struct FrontMatter {
    /// What a recipe keeps of it, and then the rest of the file.
    private(set) var lines: [TracedLine] = []
    private(set) var description: TracedLine?
    /// Numbered steps under keys of the author's own, such as those of pictures.
    private var captions: [TracedLine] = []

    init(in file: [TracedLine]) {
        guard let fence = file.first?.text.trimmed, fence == "---" || fence == "+++",
            let end = file.dropFirst().firstIndex(where: {
                $0.text.trimmed == fence || $0.text == "..."
            })
        else {
            lines = file
            return
        }
        let body = file.dropFirst(end + 1)
        let bodyHasIngredients = Self.listsIngredients(body.map { $0.text })
        var isKept = false
        var remarks: [TracedLine] = []
        var isRemark = false
        for traced in FrontMatterItems(BlockYAML.lines(of: Array(file[1..<end]))).lines {
            let line = traced.text
            if line.first?.isLetter == true, let (written, value) = line.cut(at: ":") {
                let key = Self.words(ofKey: written)
                let said = RecipeLine(Self.text(of: value))
                let isCount =
                    RecipeLine.servingFillers.has(key)
                    && (said.text.first?.digit != nil || said.isYieldAlone)
                let isForPeople = key != "description" && said.counts.contains { $0.isOfPeople }
                let saysServings = said.servings != nil || isCount || isForPeople
                let isRepeated = bodyHasIngredients && RecipeLine(key + ":").beginsIngredients
                isKept = saysServings || RecipeLine.isKept(key: key) && !isRepeated
                isRemark =
                    isKept && Self.text(of: value).isEmpty && RecipeLine(key + ":").beginsRemarks
                if isRemark {
                    remarks += [TracedLine(""), traced.with(key + ":")]
                } else {
                    add(key: key, value: traced.with(value), isKept: isKept)
                }
            } else if RecipeLine(line.trimmed).servings != nil {
                lines.append(traced.with(line.trimmed))
            } else if line.trimmed.hasSuffix(":"), RecipeLine(line.trimmed).beginsIngredients {
                // A group of ingredients may have a key of its own for them.
                if !isKept, !bodyHasIngredients { lines.append(traced.with(line.trimmed)) }
                isKept = isKept || !bodyHasIngredients
                isRemark = false
            } else if !isKept, line.trimmed.hasSuffix(":"), RecipeLine(line.trimmed).beginsMethod {
                lines.append(traced.with(line.trimmed))
                isKept = true
            } else if isKept {
                let item = traced.with(
                    line.trimmed.after("- ").map { "- " + Self.unquoted($0) } ?? line)
                if isRemark { remarks.append(item) } else { lines.append(item) }
            }
        }
        // Above the body, the heading of a remark would be that of the whole recipe.
        let gap = [TracedLine("")]
        lines += gap + body + gap + captions + remarks
    }

    /// “Key ingredients” may head prose about those of the front matter.
    private static func listsIngredients(_ body: [Text]) -> Bool {
        let fromHeading = body.drop { !$0.hasPrefix("#") || !RecipeLine($0).beginsIngredients }
        let below = fromHeading.dropFirst().filter { !$0.trimmed.isEmpty && !$0.hasPrefix("#") }
        return below.prefix(3).contains { !RecipeLine($0).isSentence }
    }

    /// Splits “recipeYield” and “prep_time”, and drops the number of “ingredients2”.
    static func words(ofKey key: Text) -> Text {
        var rest = key.replacing("_", with: " ").trimming { $0.digit != nil }
        let first = rest.pop { !("A"..."Z" ~= $0) }
        return first.isEmpty ? rest : [first, rest.caseless].phrase
    }

    private mutating func add(key: Text, value: TracedLine, isKept: Bool) {
        let text = Self.text(of: value.text)
        if Recipe.isLink(text), !key.contains("image") {
            lines.append(value.with(text))
        } else if key == "description", !text.isEmpty {
            description = value.with(text)
        } else if isKept {
            let label = text.isEmpty ? RecipeLine.heading(forKey: key) : nil
            lines.append(value.with((label ?? key) + ": " + text))
        } else if MarkedLine.isNumbered(text), RecipeLine(text).isSentence {
            captions.append(value.with(text))
        }
    }

    static func text(of value: Text) -> Text {
        let bare = unquoted(value)
        // An export may have written “['4']”.
        return BlockYAML.blockSigns.contains(bare) ? "" : bare.after("['")?.before("']") ?? bare
    }

    static func unquoted(_ text: Text) -> Text {
        if let inside = text.trimmed.after("\"")?.before("\"") {
            return inside.replacing("\\\"", with: "\"")
        }
        return text.trimmed.after("'")?.before("'")?.replacing("''", with: "'") ?? text.trimmed
    }
}
