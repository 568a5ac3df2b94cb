package import ItemRules
internal import ListCRDT
package import PlainText

/// The items that some text or a recipe asks for.
package struct PastedItems: Sendable {
    package struct Item: Sendable {
        package var draft: ItemDraft
        /// Of the line from which it was read. 0 if there is none.
        package let lineNumber: Int
        /// False for tap water, and for what the person has unticked.
        package var isWanted = true
    }

    package private(set) var items: [Item] = []
    package private(set) var recipe: Recipe?
    package let source: SourceLines

    package var drafts: [ItemDraft] { items.filter { $0.isWanted }.map { $0.draft } }
    package var unbought: [ItemDraft] { items.filter { !$0.isWanted }.map { $0.draft } }

    package init(_ drafts: [ItemDraft]) {
        self.init(drafts.map { Item(draft: $0, lineNumber: 0) }, source: SourceLines())
    }

    init(_ items: [Item], source: SourceLines) {
        self.items = items
        self.source = source
    }

    package init(_ recipe: Recipe, servings: Int64?, for kind: ListKind) {
        self.recipe = recipe
        source = recipe.source
        let conversion = KindConversion(
            from: .recipe, named: recipe.name ?? "", to: kind, named: "")
        for (index, line) in recipe.ingredients.enumerated() {
            let lineNumber = index < recipe.lineNumbers.count ? recipe.lineNumbers[index] : 0
            let ingredients =
                kind.has(.products)
                ? recipe.purchases(line, for: servings) : [recipe.ingredient(line, for: servings)]
            for var ingredient in ingredients {
                // “For the sauce” is no section of a list on which several recipes meet.
                if kind != .recipe { ingredient.category = nil }
                var draft = conversion.copy(ingredient)
                if kind != .recipe { draft.recipeID = recipe.id }
                // Adding it guesses its aisle, unless the person chooses one.
                draft.isCategoryGuessed = false
                let isFromTap = kind.has(.products) && Recipe.isTapWater(draft)
                items.append(Item(draft: draft, lineNumber: lineNumber, isWanted: !isFromTap))
            }
        }
    }

    mutating func choose(by corrections: [LineCorrection]) {
        for correction in corrections {
            guard let isWanted = correction.isWanted else { continue }
            for index in items.indices where items[index].lineNumber == correction.number {
                items[index].isWanted = isWanted
            }
        }
    }

    /// Gives a pasted recipe an id. Only the same person's paste of the same ingredients, in the same
    /// amounts, gets it again.
    package mutating func identifyRecipe(pastedBy author: Author) {
        guard let recipe, recipe.id == nil else { return }
        let lines = ([recipe.name ?? ""] + recipe.ingredients.map(Self.words)).joined("\n")
        let digest = lines.bytes.reduce(0 as UInt64) { ($0 ^ UInt64($1)).scattered }
        let id = Identifier(high: author.person.rawValue >> 32, low: digest)
        for index in items.indices where !items[index].draft.recipe.isBlank {
            items[index].draft.recipeID = id
        }
    }

    /// What the list does not get, to be told where there is no preview.
    ///
    /// - Parameter listName: that of a recipe which keeps the method. It also keeps its name.
    package func leftOut(keptAs listName: Text?) -> [String] {
        var lines = unbought.map(Self.words)
        if listName == nil {
            lines += recipe?.method.filter { !$0.isEmpty } ?? []
        } else if let name = recipe?.name, name.caseless != listName?.caseless {
            lines.append(name)
        }
        return (lines + source.leftOut.map { source[$0].trimmed }).map { $0.string }
    }

    private static func words(_ draft: ItemDraft) -> Text {
        [draft.said.amount?.words ?? "", draft.said.name].phrase
    }
}
