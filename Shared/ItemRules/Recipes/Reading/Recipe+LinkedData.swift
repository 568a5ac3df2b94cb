package import PlainText

/// Reads https://schema.org/Recipe in JSON-LD, alone or within a page.
extension Recipe {
    /// The first recipe that has ingredients.
    package init?(linkedData text: Text) {
        guard text.contains("\"recipeIngredient\"") else { return nil }
        let scripts = text.split("ld+json").dropFirst().compactMap {
            $0.cut(at: ">")?.tail.cut(at: "</script")?.head
        }
        for script in scripts + [text] {
            // Pages break lines within strings. A script that is no JSON may be followed by one that is.
            guard let root = try? JSON(parsing: script.squeezed), let node = Self.node(in: root)
            else { continue }
            self.init(name: Self.texts(node["name"]).first)
            let yields = Self.texts(node["recipeYield"])
            servings = Self.servings(inYields: yields)
            setMethod(
                introduction: servings == nil ? yields : [],
                steps: Self.lines(node["recipeInstructions"]), remarks: Self.texts(node["url"]))
            ingredients = Self.ingredients(Self.lines(node["recipeIngredient"]))
            if !ingredients.isEmpty { return }
        }
        return nil
    }

    /// Some pages have the headings of groups among them.
    private static func ingredients(_ lines: [Text]) -> [ItemDraft] {
        var drafts: [ItemDraft] = []
        var section: String?
        for index in lines.indices {
            let line = RecipeLine(lines[index])
            if line.headingLevel != nil, !line.isMeasured, index + 1 < lines.count {
                section = line.text.string
                continue
            }
            var draft = ingredient(line.isMarked && !line.isNumbered ? line.text : lines[index])
            draft.category = section
            drafts.append(draft)
        }
        return drafts
    }

    private static func node(in value: JSON) -> JSON? {
        if !value["recipeIngredient"].isNull { return value }
        for inner in value.elements ?? (value.members ?? []).map({ $0.1 }) {
            if let found = node(in: inner) { return found }
        }
        return nil
    }

    /// Some pages have one text in place of a list.
    private static func lines(_ value: JSON) -> [Text] {
        guard let text = value.text else { return texts(value) }
        return text.lines.flatMap { texts(.string($0)) }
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
        case .object:
            let keys: [Text] = value["text"].isNull ? ["value", "unitText", "name"] : ["text"]
            let own = texts(.string(keys.flatMap { texts(value[$0]) }.phrase))
            let parts = texts(value["itemListElement"])
            return parts.isEmpty ? own : own.map { ($0.before(":") ?? $0) + ":" } + parts
        }
    }
}
