internal import ItemRules
internal import PlainText
internal import TextReading

/// A recipe in the JSON of Mealie or Paprika.
struct AppRecipe {
    private(set) var recipe: Recipe
    /// The names of what it has, and Larder has no place for.
    private(set) var unread: [Text] = []
    /// In base64.
    private(set) var picture: Text?
    private let json: JSON
    private var introduction: [Text] = []

    /// Nil if it is neither app's.
    init?(_ json: JSON) {
        self.json = json
        recipe = Recipe(name: json["name"].text?.squeezed.nonEmpty)
        let keys = (json.members ?? []).map { $0.0 }
        let hasIngredients = keys.contains("recipe_ingredient") || keys.contains("recipeIngredient")
        let isMealie = keys.contains("slug") && hasIngredients
        guard isMealie || keys.contains("uid") && keys.contains("directions") else { return nil }
        introduction = Self.lines(json["description"])
        if isMealie { readMealie() } else { readPaprika() }
        let nutrition = json["nutrition"].members?.map { $0.1 } ?? [json["nutritional_info"]]
        if nutrition.contains(where: { $0.string != nil }) { unread.append("nutrition") }
        if Self.number(json["rating"]) != nil { unread.append("rating") }
        for key in ["photos", "comments"] as [Text] where json[key].elements?.isEmpty == false {
            unread.append(key)
        }
    }

    private static func lines(_ value: JSON) -> [Text] {
        (value.text ?? "").lines.compactMap { $0.trimmed.nonEmpty }
    }

    /// Nil for 0.
    private static func number(_ value: JSON) -> Text? {
        var digits = value.text ?? ""
        if case .number(let written) = value { digits = written }
        guard digits.contains(where: { "1"..."9" ~= $0 }) else { return nil }
        return digits.before(".0") ?? digits
    }

    private mutating func readYield(_ text: Text) {
        recipe.servings = recipe.servings ?? Recipe.servings(inYields: [text])
        if !text.isEmpty, text.integer == nil, !Recipe.saysOnlyServings(text) {
            introduction.append(text)
        }
    }

    private mutating func readTimes(_ parts: [JSON], total: JSON) {
        let sum = parts.flatMap(Self.lines).joined(" + ")
        let all = ([sum] + Self.lines(total)).filter { !$0.isEmpty }
        if !all.isEmpty { introduction.append("⏱ " + all.joined(" = ")) }
    }

    /// They stand in the text, where the search finds them.
    private static func tags(_ lists: [JSON]) -> Text {
        lists.flatMap { $0.elements ?? [] }.compactMap { $0.text ?? $0["name"].text }.joined(", ")
    }

    // MARK: Paprika

    private mutating func readPaprika() {
        readYield(json["servings"].text?.trimmed ?? "")
        readTimes([json["prep_time"], json["cook_time"]], total: json["total_time"])
        var section: String?
        for text in Self.lines(json["ingredients"]) {
            let line = MarkedLine(text)
            if case .heading = line.mark {
                section = line.text.string
            } else if !line.text.isEmpty {
                add(line.text, under: section)
            }
        }
        let remarks = ["notes", "difficulty", "source", "source_url"].flatMap {
            Self.lines(json[$0])
        }
        recipe.setMethod(
            introduction: introduction, steps: Self.lines(json["directions"]),
            remarks: remarks + [Self.tags([json["categories"]])].filter { !$0.isEmpty })
        picture = json["photo_data"].text?.nonEmpty
    }

    private mutating func add(_ line: Text, under section: String?) {
        var draft = Recipe.ingredient(InlineMarkdown(line).text)
        draft.category = section
        recipe.ingredients.append(draft)
    }

    // MARK: Mealie

    /// Archives have keys such as `recipe_yield`, and downloads have `recipeYield`.
    private static func value(_ key: Text, of object: JSON) -> JSON {
        let joined = key.replacing("_", with: "")
        return object.members?.first { $0.0 == key || $0.0.caseless == joined }?.1 ?? .null
    }

    private mutating func readMealie() {
        let json = json
        func value(_ key: Text) -> JSON { Self.value(key, of: json) }
        recipe.servings = Self.number(value("recipe_servings")).flatMap(Recipe.firstNumber)
        readYield(
            [Self.number(value("recipe_yield_quantity")) ?? "", value("recipe_yield").text ?? ""]
                .phrase.trimmed)
        readTimes(
            ["prep_time", "perform_time", "cook_time"].map(value), total: value("total_time"))
        var section: String?
        for ingredient in value("recipe_ingredient").elements ?? [] {
            section = ingredient["title"].string ?? section
            let line = Self.line(ofMealie: ingredient).squeezed
            if !line.isEmpty { add(line, under: section) }
        }
        let tags = Self.tags(["recipe_category", "tags", "tools"].map(value))
        recipe.setMethod(
            introduction: introduction, steps: Self.paragraphs(value("recipe_instructions")),
            remarks: Self.paragraphs(json["notes"]) + Self.lines(value("org_url"))
                + [tags].filter { !$0.isEmpty })
    }

    private static func paragraphs(_ list: JSON) -> [Text] {
        (list.elements ?? []).flatMap { part in
            let headings = (lines(part["title"]) + lines(part["summary"])).map {
                ($0.before(":") ?? $0) + ":"
            }
            let text = Recipe.plain(html: part.text ?? part["text"].text ?? "")
            return headings + (text.isEmpty ? [] : [InlineMarkdown(text).text])
        }
    }

    /// A line that Mealie has not parsed is all in its note, beside a quantity of 1 that means nothing.
    private static func line(ofMealie ingredient: JSON) -> Text {
        if let text = ingredient.text { return text }
        let note = ingredient["note"].text?.trimmed ?? ""
        let food =
            ingredient["food"]["name"].text ?? value("referenced_recipe", of: ingredient)["name"]
            .text ?? ""
        // Mealie's parser keeps only the amount and the note of a food that it does not know.
        let original = value("original_text", of: ingredient).text?.trimmed ?? ""
        if food.isEmpty, !original.isEmpty { return original }
        let unit = ingredient["unit"]["name"].text ?? ""
        let quantity = number(ingredient["quantity"]).map(AmountSpelling.fraction) ?? ""
        if food.isEmpty, unit.isEmpty, quantity == "1" { return note }
        let name = [food, note].filter { !$0.isEmpty }.joined(note.hasPrefix("(") ? " " : ", ")
        return [quantity, quantity.isEmpty && !name.isEmpty ? "" : unit, name].phrase
    }
}
