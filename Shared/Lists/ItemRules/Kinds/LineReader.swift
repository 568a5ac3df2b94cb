package import ListCRDT
package import PlainText

/// Reads what people type or paste into a list, as its kind asks.
package struct LineReader: Sendable {
    package let kind: ListKind
    package let today: CivilDate
    /// Without it, a time alone is always today, and “in 2 hours” stays text.
    package var now: TimeOfDay?
    package var clockChange: ClockChange?
    /// How the person writes “5/6”. Without it, that stays text.
    package var isMonthFirst: Bool?
    /// Those of a recipe list, to which a pasted recipe is scaled.
    package var servings: Int64?
    package var members: [(user: UserID, name: Text)] = []

    package init(_ kind: ListKind, today: CivilDate, now: TimeOfDay? = nil) {
        (self.kind, self.today, self.now) = (kind, today, now)
    }

    /// - Parameter list: at least its head and members.
    package init(for list: Document, today: CivilDate, now: TimeOfDay?) {
        self.init(list.listKind, today: today, now: now)
        servings = ListSettings(head: list.entries[.head]).servings
        guard kind.has(.tasks) else { return }
        members = list.entries.keys.filter { $0.collection == .members }.compactMap {
            list.member($0.id)
        }
        .map { ($0.user, Text($0.name)) }
    }

    package func item(_ line: Text) -> ItemDraft {
        if kind.has(.tasks) { return TaskLine.read(line, self) }
        if kind.has(.servings), AmountSpelling.withOneUnitImplied(line.squeezed) != nil {
            return Recipe.ingredient(line)
        }
        let draft =
            kind.has(.guesses) ? ItemDraft(typed: line, today: today) : ItemDraft(line: line)
        return draft.named(for: kind)
    }

    /// With a date from elsewhere, words such as “tomorrow” are part of the name.
    package func item(_ line: Text, hasOwnDate: Bool) -> ItemDraft {
        let draft = item(line)
        guard hasOwnDate, draft.due != nil else { return draft }
        return kind.has(.amounts) ? ItemDraft(line: line) : ItemDraft(name: line.string)
    }

    /// The same for text that turns out to be one item.
    package func items(_ text: Text, isRecipe: Bool?, hasOwnDate: Bool) -> PastedItems {
        let read = items(text, isRecipe: isRecipe)
        let hasTwoDates = hasOwnDate && read.drafts.count == 1 && read.drafts[0].due != nil
        return hasTwoDates ? PastedItems([item(text, hasOwnDate: true)]) : read
    }

    /// - Parameter isRecipe: nil if the person has not said.
    package func items(_ text: Text, isRecipe: Bool? = nil) -> PastedItems {
        let lines = text.lines.filter { !$0.trimmed.isEmpty }
        let isPasted = lines.count > 1
        if isRecipe != false, kind.has(.servings) || kind.has(.takesRecipes) {
            let isSure = isRecipe == true || kind.has(.servings)
            let mayBeText = isPasted || isRecipe == true
            let linked = Recipe(linkedData: text)
            let read = linked == nil && mayBeText ? recipe(in: text, isSure: isSure) : nil
            if let found = linked ?? read?.recipe, !found.ingredients.isEmpty {
                let isScaled = kind.has(.servings) && found.servings != nil
                var items = PastedItems(found, servings: isScaled ? servings : nil, for: kind)
                items.unclearLines = read?.doubts ?? []
                items.unclearServings = read?.unclearServings
                return items
            }
        }
        var section: String?
        return PastedItems(
            lines.compactMap { words in
                let line = MarkedLine(words)
                if case .heading = line.mark {
                    section = line.text.nonEmpty?.string
                    return isPasted ? nil : item(words)
                }
                var draft = item(line.text)
                (draft.checked, draft.category) = (line.isChecked, section)
                draft.isPasted = isPasted && kind.has(.takesRecipes) && draft.target != nil
                return line.text.isEmpty ? nil : draft
            })
    }

    private func recipe(in text: Text, isSure: Bool) -> RecipeText? {
        guard isSure || RecipeText.isShortEnoughToGuess(text) else { return nil }
        let read = RecipeText(text)
        if isSure { return read }
        guard read.looksLikeRecipe else { return nil }
        guard kind.has(.guesses), !read.hasBothHeadings else { return read }
        // The list may be for errands, which a wrong guess would leave out or rob of their dates.
        let hasDate = text.lines.contains { Plan.ending(MarkedLine($0).text, today: today) != nil }
        return read.isClearlyRecipe && !hasDate ? read : nil
    }
}

/// The items that some text or a recipe asks for.
package struct PastedItems: Sendable {
    package var drafts: [ItemDraft] = []
    /// The ingredients that nobody buys.
    package private(set) var unbought: [ItemDraft] = []
    package private(set) var recipe: Recipe?
    /// A line that may say the recipe's servings, but not clearly.
    package fileprivate(set) var unclearServings: Text?
    fileprivate var unclearLines: [Text] = []

    /// The recipe's lines that may be no ingredient, or whose amount may be misread.
    package var linesInDoubt: [Text] {
        unclearLines + (recipe?.linesWithUnreadAmounts(besides: unclearLines) ?? [])
    }

    package init(_ drafts: [ItemDraft]) { self.drafts = drafts }

    /// Gives a pasted recipe an id. Only the same person's paste of the same ingredients gets it again.
    package mutating func identifyRecipe(pastedBy author: Author) {
        guard let recipe, recipe.id == nil else { return }
        let names = ([recipe.name ?? ""] + drafts.map { Text($0.name) }).joined("\n")
        let digest = names.bytes.reduce(0 as UInt64) { ($0 ^ UInt64($1)).scattered }
        let id = Identifier(high: author.person.rawValue >> 32, low: digest)
        for index in drafts.indices where !drafts[index].recipe.isBlank {
            drafts[index].recipeID = id
        }
    }

    /// What a shopping list does not get of a recipe, to be told where there is no preview.
    package var leftOut: [String] {
        unbought.map { [$0.said.amount?.words ?? "", $0.said.name].phrase.string }
            + (recipe?.method ?? []).compactMap { $0.nonEmpty?.string }
    }

    package init(_ recipe: Recipe, servings: Int64?, for kind: ListKind) {
        self.recipe = recipe
        let conversion = KindConversion(
            from: .recipe, named: recipe.name ?? "", to: kind, named: "")
        let ingredients =
            kind.has(.products)
            ? recipe.purchases(for: servings) : recipe.ingredients(for: servings)
        for var ingredient in ingredients {
            // “For the sauce” is no section of a list on which several recipes meet.
            if kind != .recipe { ingredient.category = nil }
            var draft = conversion.copy(ingredient)
            if kind != .recipe { draft.recipeID = recipe.id }
            // Adding it guesses its aisle, unless the person chooses one.
            draft.isCategoryGuessed = false
            if kind.has(.products), Recipe.isTapWater(draft) {
                unbought.append(draft)
            } else {
                drafts.append(draft)
            }
        }
    }
}

extension ItemDraft {
    /// By the singular of a unit. Each word is one that decides the aisle in the catalogue.
    private static let preserves: [(unit: Text, word: Text)] = [
        ("can", "canned"), ("tin", "tinned"), ("jar", "jarred"), ("Dose", "Konserve"),
        ("Glas", "Konserve"), ("lata", "enlatado"),
    ]

    private static let canned = WordList("goods.canned")
    private static let freshAisles: Vocabulary =
        "fruit-vegetables bread-pastries meat-sausages fish chilled-deli"

    /// Cans of something that is sold fresh are another product: “3 cans peaches (canned)”.
    package func named(for kind: ListKind) -> ItemDraft {
        let (name, unit) = (said.name, storedUnit.one)
        guard kind.has(.products),
            var word = Self.preserves.first(where: { $0.unit == unit })?.word,
            let good = Catalogue.first({ $0.find(name) }),
            Self.freshAisles.has(Catalogue.aisles[good.aisle].0)
        else { return self }
        if !good.language.isBuiltIn {
            guard let own = Self.canned.typists?.words.first else { return self }
            word = own
        }
        var (draft, bare) = (self, Sameness.bare(name))
        bare += " (" + word + ")" + name.dropFirst(bare.count)
        draft.rename(bare)
        return draft
    }
}
