internal import ItemRules
package import PlainText

/// Reads https://schema.org/Recipe in JSON-LD, alone or within a page.
extension Recipe {
    private static let technicalKeys: Vocabulary =
        "id type position url image video text name description value item itemlistelement"

    /// The first recipe that has ingredients.
    package init?(linkedData text: Text, corrections: [LineCorrection] = []) {
        guard text.contains("\"recipeIngredient\"") else { return nil }
        let scripts = text.split("ld+json").dropFirst().compactMap {
            $0.cut(at: ">")?.tail.cut(at: "</script")?.head
        }
        for script in scripts + [text] {
            // Pages break lines within strings. A script that is no JSON may be followed by one that is.
            guard let root = try? JSON(parsing: script.squeezed), let node = Self.node(in: root)
            else { continue }
            var nodes = LinkedNodes(in: root)
            let steps = Self.lines(nodes.resolved(node["recipeInstructions"]))
            let ingredients = Self.ingredientLines(nodes.resolved(node["recipeIngredient"]))
            guard !ingredients.isEmpty else { continue }
            var page = PageLines()
            for name in Self.texts(node["name"]).prefix(1) { page.add(name, as: .name) }
            page.endParagraph()
            page.add(yields: Self.texts(node["recipeYield"]))
            page.endParagraph()
            page.add(ingredients: ingredients.map(InlineMarkup.removed))
            page.endParagraph()
            for line in steps + Self.texts(node["url"]) { page.add(line, as: .note) }
            self = page.recipe(correctedBy: corrections)
            missingParts = nodes.missing
            return
        }
        return nil
    }

    private static func node(in value: JSON) -> JSON? {
        if !value["recipeIngredient"].isNull { return value }
        for inner in value.elements ?? (value.members ?? []).map({ $0.1 }) {
            if let found = node(in: inner) { return found }
        }
        return nil
    }

    /// Some pages have one text in place of a list, which may be HTML.
    private static func lines(_ value: JSON) -> [Text] {
        guard let text = value.text ?? rejoinedHTML(value) else { return texts(value) }
        let lineEnds: [Text] = ["<br", "</li>", "</p>"]
        let broken = lineEnds.reduce(text) { $0.replacing($1, with: "\n" + $1) }
        return broken.lines.flatMap { texts(.string($0)) }
    }

    /// Some programs make the list by splitting HTML at its commas, so the first part ends within a tag's content.
    private static func rejoinedHTML(_ value: JSON) -> Text? {
        let parts = (value.elements ?? []).compactMap { $0.text }
        guard let first = parts.first, parts.count == value.elements?.count,
            let tag = first.after("<")?.cut(at: ">")?.head, ["p", "ul", "ol"].contains(tag),
            parts.count == 1 || !first.contains("</" + tag + ">")
        else { return nil }
        return parts.joined(", ")
    }

    /// A text with several lines is one ingredient, unless more than one of them has an amount.
    private static func ingredientLines(_ value: JSON) -> [Text] {
        guard let elements = value.elements, rejoinedHTML(value) == nil else { return lines(value) }
        return elements.flatMap { element in
            let parts = lines(element)
            return parts.count { RecipeLine($0).isMeasured } > 1 ? parts : texts(element)
        }
    }

    /// Without its tags and entities.
    package static func plain(html text: Text) -> Text { texts(.string(text)).phrase }

    /// Of a text, a step, a section, a `PropertyValue`, or a list of them.
    private static func texts(_ value: JSON) -> [Text] {
        switch value {
        case .null, .bool: return []
        case .array(let all): return all.flatMap(texts)
        case .string(let text), .number(let text):
            let parts = text.decodingEntities.split("<")
            let plain =
                [parts[0]]
                + parts.dropFirst().map {
                    ($0.first?.isLetter == true || $0.first == "/" ? $0.cut(at: ">")?.tail : nil)
                        ?? "<" + $0
                }
            return [plain.phrase.squeezed].filter { !$0.isEmpty }
        case .object(let members): return texts(in: members)
        }
    }

    /// Of UN/CEFACT's Recommendation 20. Another code stays as it is.
    private static func unit(ofCode code: Text) -> Text {
        let units: [(code: Text, unit: Text)] = [
            ("GRM", "g"), ("KGM", "kg"), ("MLT", "ml"), ("LTR", "l"), ("G21", "cup"),
            ("G24", "tbsp"), ("G25", "tsp"),
            ("ONZ", "oz"), ("LBR", "lb"), ("C62", ""), ("H87", ""),
        ]
        return units.first { $0.code == code }?.unit ?? code
    }

    /// The name of a step is mostly its number, or the beginning of its text. But it may be the step, with a time as its text.
    private static func saysMore(_ name: Text, than text: Text) -> Bool {
        Folding.words(name).count > Folding.words(text).count
    }

    /// Pages do not keep to the case of the keys, nor always to their names.
    private static func texts(in members: [JSON.Member]) -> [Text] {
        func texts(at keys: [Text]) -> [Text] {
            keys.flatMap { key in
                members.filter { $0.0.caseless == key }.flatMap { Self.texts($0.1) }
            }
        }
        let parts = texts(at: ["itemlistelement", "item"])
        var words = texts(at: ["text"])
        if words.isEmpty {
            let unit =
                texts(at: ["unittext"]).first ?? texts(at: ["unitcode"]).first.map(unit(ofCode:))
            words =
                texts(at: ["@value", "value"]) + [unit].compactMap { $0 }
                + texts(at: ["name", "description"])
        } else if let name = texts(at: ["name"]).first, saysMore(name, than: words.phrase) {
            words.insert(name.last?.isLetter == true ? name + ":" : name, at: 0)
        }
        if words.isEmpty, parts.isEmpty {
            let others = members.filter { $0.0.first != "@" && !technicalKeys.has($0.0) }
            return others.flatMap { Self.texts($0.1) }
        }
        let own = words.phrase.nonEmpty.map { [$0] } ?? []
        return parts.isEmpty ? own : own.map { ($0.before(":") ?? $0) + ":" } + parts
    }
}
