package import ListCRDT
package import PlainText

/// What wishes become on another list.
package struct Transfer: Sendable {
    /// What matters of each list.
    package struct Side: Sendable {
        let id: DocumentID
        let shops: [ShopView]
        let members: [UserID]
        let kind: ListKind
        let name: Text

        package init(
            _ id: DocumentID, shops: [ShopView], members: [UserID], kind: ListKind = .unspecified,
            name: Text = ""
        ) {
            self.id = id
            self.shops = shops
            self.members = members
            self.kind = kind
            self.name = name
        }
    }

    private let source, target: Side
    private let conversion: KindConversion

    package init(from source: Side, to target: Side) {
        self.source = source
        self.target = target
        conversion = KindConversion(
            from: source.kind, named: source.name, to: target.kind, named: target.name)
    }

    /// The new entries of a copy, at least one. They add to what the list has.
    package func copies(of row: ItemRow) -> [ItemDraft] {
        row.copies.map { conversion.copy(translated($0)) }
    }

    /// What a moved wish says on the target.
    package func carried(_ wish: Wish) -> ItemDraft { conversion.carry(translated(wish.draft)) }

    /// What a template asks for, for `Adding`. Two people who use it at once make twins.
    package func lines(ofTemplate wishes: [Wish], today: CivilDate) -> [ItemDraft] {
        let rows = ItemRow.all(
            Self.withoutProgress(wishes, today: today), today: today, kind: source.kind)
        return rows.flatMap(Self.lines).map { wish in
            var draft = conversion.copy(translated(wish.draft))
            // Not the id that the wish would have after a move.
            draft.origin = EntryID(high: ~wish.id.high, low: id(of: wish.id).low)
            return draft
        }
    }

    /// Each recipe keeps its share, so that it can be taken off again.
    private static func lines(of row: ItemRow) -> [Wish] {
        guard row.isForRecipe else { return row.summed }
        let ids = row.wishes.flatMap { $0.apartFromRaise }.map { $0.id }
        return zip(ids, row.copies).map { Wish(id: $0, $1) }
    }

    /// The fewest wishes that ask for all of these again.
    package static func afresh(_ wishes: [Wish], today: CivilDate, kind: ListKind = .unspecified)
        -> [Wish]
    {
        ItemRow.all(withoutProgress(wishes, today: today), today: today, kind: kind).flatMap {
            $0.summed
        }
    }

    /// The items of a list's duplicate.
    package static func duplicates(
        of wishes: [Wish], keepingProgress: Bool, today: CivilDate, kind: ListKind
    ) -> [ItemDraft] {
        let wishes = keepingProgress ? wishes : withoutProgress(wishes, today: today)
        return ItemRow.all(wishes, today: today, kind: kind).flatMap { $0.copies }
    }

    private static func withoutProgress(_ wishes: [Wish], today: CivilDate) -> [Wish] {
        wishes.map { old in
            var wish = old
            wish.draft = old.draft.restarting(on: today)
            wish.draft.checked = false
            wish.draft.acquired = 0
            return wish
        }
    }

    /// The edit of the target that moves a wish there; the caller adds a position. The wish keeps
    /// its stamps, and its id is the same whoever moves it, so two moves merge like two edits.
    ///
    /// - Parameter carried: the result of `carried(_:)`, with its aisle guessed.
    package func moving(_ wish: Wish, as carried: ItemDraft) -> EntryEdit {
        var edit = adopting(wish)
        edit.changes = [.set(.list, .null)] + wish.draft.changes(carriedAs: carried)
        return edit
    }

    /// Undoes a move. The wish gets back what it lost on its way, unless somebody has changed that.
    ///
    /// - Parameter earlier: the wish as it left the target.
    package func moving(_ wish: Wish, backTo earlier: Wish) -> EntryEdit {
        let was = earlier.draft
        let arrived = Transfer(from: target, to: source).carried(earlier)
        var restored = conversion.carry(wish.draft)
        let category = wish.draft.shown(on: source.kind).chosenCategory
        if category == arrived.shown(on: source.kind).chosenCategory {
            restored.category = was.category
            restored.isCategoryGuessed = was.isCategoryGuessed
            restored.section = was.section
            restored.aisle = was.aisle
        }
        let hasGuessForNewName = restored.isCategoryGuessed && wish.draft.thing != was.thing
        if hasGuessForNewName || restored.needsAisle {
            restored.category = wish.draft.isCategoryGuessed ? wish.draft.category : nil
        }
        restored.recipe = was.recipe
        restored.recipeID = was.recipeID
        restored.isPasted = was.isPasted

        var edit = moving(wish, as: restored)
        if was.shops != nil, wish.draft.shops == arrived.shops {
            edit.changes?.append(.text(.shops, was.shops?.text))
        }
        if was.assignee != nil, wish.draft.assignee == arrived.assignee {
            edit.changes?.append(.assignee(was.assignee))
        }
        return edit
    }

    /// Merges a wish into the one that has moved already. A section that it has got since is no aisle either.
    package func following(_ wish: Wish) -> EntryEdit {
        var edit = adopting(wish)
        let section = carried(wish).section
        if !wish.draft.isCategoryGuessed, !section.isNil {
            edit.changes = [.text(.section, section)]
        }
        return edit
    }

    private func adopting(_ wish: Wish) -> EntryEdit {
        let draft = translated(wish.draft)
        let translated: [FieldChange] = [
            .assignee(draft.assignee), .text(.shops, draft.shops?.text),
            .text(.origin, draft.origin.map { id(of: $0).hex }),
            .text(.within, draft.within.map { id(of: $0).hex }),
        ]
        return EntryEdit(
            EntryKey(.items, id(of: wish.id)), adopting: EntryKey(.items, wish.id),
            translated: translated)
    }

    package func id(of wish: EntryID) -> EntryID { wish.moved(from: source.id, to: target.id) }

    /// With the members and the shops of the target.
    private func translated(_ given: ItemDraft) -> ItemDraft {
        var draft = given
        draft.assignee = target.members.first { $0 == given.assignee }
        let names = source.shops.filter { given.shops?.ids.contains($0.id) == true }.compactMap {
            $0.name
        }
        draft.shops = ShopSet(names.flatMap { target.shops.named($0) }.map { $0.id })
        return draft
    }
}
