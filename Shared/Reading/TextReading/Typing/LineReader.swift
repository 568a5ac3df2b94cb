package import ItemRules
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

    package func items(_ text: Text, isRecipe: Bool? = nil) -> PastedItems {
        items(TypedText(text, isRecipe: isRecipe))
    }

    /// The command that adds a text calls this, and so does its preview.
    package func items(_ typed: TypedText, hasOwnDate: Bool = false) -> PastedItems {
        let isPasted = typed.text.lines.count { !$0.trimmed.isEmpty } > 1
        var items: PastedItems
        if var recipe = recipe(in: typed, isPasted: isPasted) {
            recipe.name = typed.recipeName ?? recipe.name
            let isScaledToList = kind.has(.servings) && recipe.servings != nil
            let wanted = isScaledToList ? servings : typed.wantedServings
            items = PastedItems(recipe, servings: wanted, for: kind)
        } else {
            let source = SourceLines(typed.text.lines, corrections: typed.corrections)
            items = list(in: source, isPasted: isPasted, hasOwnDate: hasOwnDate)
        }
        items.choose(by: typed.corrections)
        return items
    }

    /// Programs add text without a preview. So only its marks count, and none of the guesses of a file.
    private func list(in source: SourceLines, isPasted: Bool, hasOwnDate: Bool) -> PastedItems {
        var builder = ListBuilder(source)
        for var line in Outline(marksOf: source).lines {
            if line.isHeading, !isPasted {
                line.role = .item
                line.text = line.raw
            }
            if line.role == .title { line.role = .heading }
            builder.take(line, name: line.text)
            guard line.role == .item else { continue }
            var draft = item(line.text, hasOwnDate: hasOwnDate)
            draft.checked = line.isChecked
            draft.isPasted = isPasted && kind.has(.takesRecipes) && draft.target != nil
            builder.add(draft, lineNumber: line.row)
        }
        return PastedItems(builder.lists[0].items, source: builder.source)
    }

    private func recipe(in typed: TypedText, isPasted: Bool) -> Recipe? {
        guard typed.isRecipe != false, kind.has(.servings) || kind.has(.takesRecipes) else {
            return nil
        }
        if let linked = Recipe(linkedData: typed.text, corrections: typed.corrections) {
            return linked
        }
        let isSure = typed.isRecipe == true || kind.has(.servings)
        guard isPasted || typed.isRecipe == true,
            isSure || RecipeText.isShortEnoughToGuess(typed.text)
        else { return nil }
        let read = RecipeText(typed.text)
        guard isSure || isRecipe(read, typed.text) else { return nil }
        return read.recipe(correctedBy: typed.corrections)
    }

    private func isRecipe(_ read: RecipeText, _ text: Text) -> Bool {
        guard read.looksLikeRecipe, !read.recipe.ingredients.isEmpty else { return false }
        guard kind.has(.guesses), !read.hasBothHeadings else { return true }
        // The list may be for errands, which a wrong guess would leave out or rob of their dates.
        let hasDate = text.lines.contains { Plan.ending(MarkedLine($0).text, today: today) != nil }
        return read.isClearlyRecipe && !hasDate
    }
}
