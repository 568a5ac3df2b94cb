package import ListCRDT
package import PlainText

/// What an item becomes on a list of another kind. Moves, copies, templates, recipes, imports and a
/// change of a list's kind all use it.
package struct KindConversion: Sendable {
    /// All that it writes to a stored item.
    package static var fields: [Field] {
        [.section, .guessedCategory, .laterGuess, .aisle] + recipeFields
    }
    package static var recipeFields: [Field] { [.recipe, .recipeID, .pasted] }

    private let source, target: ListKind
    private let sourceName, targetName: Text

    package init(
        from source: ListKind, named sourceName: Text, to target: ListKind, named targetName: Text
    ) {
        self.source = source
        self.sourceName = sourceName
        self.target = target
        self.targetName = targetName
    }

    /// An item whose aisle is still to be guessed has `needsAisle`. A second call changes nothing more.
    package func carry(_ item: ItemDraft) -> ItemDraft {
        var draft = item
        if source.has(.sections), target == .shopping { leaveSection(&draft) }
        if source.has(.products), target.has(.sections) { leaveAisle(&draft) }
        if source == .recipe, target != .recipe {
            // A list that was a recipe for a while still has its shopping, and the ingredients of others.
            let isSameList = sourceName == targetName
            let wasShopping = !item.aisle.isNil || item.isCategoryGuessed && item.section.isNil
            if isSameList, wasShopping || !item.recipe.isBlank { return draft }
            draft.recipe = (sourceName.nonEmpty ?? "Recipe").string
            draft.recipeID = nil
            draft.isPasted = true
        } else if target == .recipe, draft.recipe.words == targetName {
            draft.recipe = nil
            draft.recipeID = nil
            draft.isPasted = false
        }
        return draft
    }

    /// The same for a new item, which may also get another name.
    package func copy(_ item: ItemDraft) -> ItemDraft {
        var draft = carry(item).shown(on: target)
        draft.section = draft.section.words?.string
        return source == target ? draft : draft.named(for: target)
    }

    /// What the wishes of a list need if it changes its kind.
    ///
    /// - Parameter source: the kind that a wish comes from, or nil to leave it.
    package static func edits(
        of wishes: [Wish], from source: (Wish) -> ListKind?, to target: ListKind, named name: Text,
        knowing products: Products
    ) -> [EntryEdit] {
        var listed = wishes
        var converted: [Int] = []
        for (index, wish) in wishes.enumerated() {
            guard let kind = source(wish) else { continue }
            let conversion = KindConversion(from: kind, named: name, to: target, named: name)
            listed[index].draft = conversion.carry(wish.draft)
            converted.append(index)
        }
        let drafts = completingAisles(of: converted.map { listed[$0].draft }) {
            Aisles.sorting($0, beside: listed, knowing: products, kind: target)
        }
        return zip(converted, drafts).compactMap { index, draft in
            let changes = wishes[index].draft.changes(carriedAs: draft)
            return changes.isEmpty ? nil : EntryEdit(id: wishes[index].id, changes: changes)
        }
    }

    /// Passes those of the carried drafts that need an aisle through `guess`.
    package static func completingAisles(
        of carried: [ItemDraft], by guess: ([ItemDraft]) -> [ItemDraft]
    ) -> [ItemDraft] {
        var drafts = carried
        let unsorted = carried.indices.filter { carried[$0].needsAisle }
        let sorted = guess(unsorted.map { carried[$0] })
        for (index, draft) in zip(unsorted, sorted) { drafts[index] = draft }
        return drafts
    }

    /// A section, such as a child's name, is no aisle. The item remembers it for its way back.
    private func leaveSection(_ draft: inout ItemDraft) {
        if let category = draft.chosenCategory {
            let isAisle = category == draft.aisle.words || Aisles.isHeading(category)
            if isAisle { return }
        }
        if !draft.isCategoryGuessed { draft.section = draft.category ?? "" }
        draft.category = nil
        draft.isCategoryGuessed = true
    }

    /// A chosen aisle becomes a section, and `shown(on:)` hides a guessed one.
    private func leaveAisle(_ draft: inout ItemDraft) {
        if source.has(.guesses) { draft.markUsualAisleAsGuess() }
        if let category = draft.chosenCategory { draft.aisle = category.string }
    }
}

extension ItemView {
    /// The category that its row shows.
    package func category(on kind: ListKind) -> String? {
        isCategoryGuessed && kind.has(.sections)
            ? Wish(self).draft.shown(on: kind).category : category
    }
}

extension ItemDraft {
    package var needsAisle: Bool { isCategoryGuessed && category.isNil }

    /// For an item whose source does not mark guesses: a task app, any file but JSON, and what was stored
    /// on a list without a kind up to 0.6.0.
    package mutating func markUsualAisleAsGuess() {
        guard let category = chosenCategory, Aisles.isUsual(category, for: self) else { return }
        isCategoryGuessed = true
    }

    /// No other item replaces it when it is ticked, since its section would lack it on the way back.
    package var remembersSection: Bool { !section.isBlank }

    /// On a list with sections, a guessed aisle gives way to the item's former section, if any. This is
    /// not stored, so it also holds for what a device adds before it learns of a change of kind.
    package func shown(on kind: ListKind) -> ItemDraft {
        guard isCategoryGuessed, kind.has(.sections) else { return self }
        var draft = self
        draft.category = section.words?.string
        draft.isCategoryGuessed = false
        draft.section = nil
        return draft
    }

    /// What turns a stored item into its `carried` form. It never writes `category`, so that a choice
    /// which somebody makes at the same time wins.
    func changes(carriedAs carried: ItemDraft) -> [FieldChange] {
        var changes: [FieldChange] = []
        let hasNewSection =
            section.isNil != carried.section.isNil
            || section.words != carried.section.words
        if hasNewSection {
            changes.append(.text(.section, carried.section))
        } else if isCategoryGuessed != carried.isCategoryGuessed {
            changes.append(.text(.guessedCategory, carried.isCategoryGuessed ? "1" : nil))
        }
        let hasNewGuess = !isCategoryGuessed || category.words != carried.category.words
        if carried.isCategoryGuessed, hasNewGuess {
            changes.append(.text(.laterGuess, carried.category ?? ""))
        }
        if aisle.words != carried.aisle.words { changes.append(.text(.aisle, carried.aisle)) }
        if recipe.words != carried.recipe.words { changes.append(.text(.recipe, carried.recipe)) }
        if recipeID != carried.recipeID { changes.append(.text(.recipeID, carried.recipeID?.hex)) }
        if isPasted != carried.isPasted {
            changes.append(.text(.pasted, carried.isPasted ? "1" : nil))
        }
        return changes
    }

    /// The changes with what follows from them, such as the date that a time needs.
    package func completing(_ given: [FieldChange], today: CivilDate) -> [FieldChange] {
        var changes = rescheduling(given, today: today)
        // Otherwise a chosen category that equals the former section would count as a guess.
        for case .set(.category, _) in given where !section.isNil {
            changes.append(.text(.section, nil))
        }
        return changes
    }
}
