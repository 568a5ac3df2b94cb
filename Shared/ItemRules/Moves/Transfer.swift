package import ListCRDT
internal import PlainText

/// What wishes become on another list.
package struct Transfer: Sendable {
    /// What matters of each list.
    package struct Side: Sendable {
        let id: DocumentID
        let shops: [ShopView]
        let members: [UserID]
        let kind: ListKind

        package init(
            _ id: DocumentID, shops: [ShopView], members: [UserID], kind: ListKind = .unspecified
        ) {
            (self.id, self.shops, self.members, self.kind) = (id, shops, members, kind)
        }

    }

    private let source, target: Side

    package init(from source: Side, to target: Side) {
        (self.source, self.target) = (source, target)
    }

    /// The new entries of a copy, at least one. They add to what the list has.
    package func copies(of row: ItemRow) -> [ItemDraft] { row.summed.map { carried($0.draft) } }

    /// What a template asks for, for `Adding`. Two people who use it at once make twins.
    package func lines(ofTemplate wishes: [Wish], today: CivilDate) -> [ItemDraft] {
        Self.afresh(wishes, today: today, kind: source.kind).map { wish in
            var draft = carried(wish.draft)
            // Not the id that the wish would have after a move.
            draft.origin = EntryID(high: ~wish.id.high, low: id(of: wish.id).low)
            return draft
        }
    }

    /// The fewest wishes that ask for all of these again.
    package static func afresh(_ wishes: [Wish], today: CivilDate, kind: ListKind = .unspecified)
        -> [Wish]
    {
        var open = wishes
        for index in open.indices {
            (open[index].draft.checked, open[index].draft.acquired, open[index].draft.series) = (
                false, 0, nil
            )
        }
        return ItemRow.all(open, today: today, kind: kind).flatMap { $0.summed }
    }

    /// Retires the ticked rows of the target whose things arrive. A ticked row that is moved joins them.
    package func makingRoom(
        for wishes: [Wish], among there: [Wish], isCopy: Bool, by author: Author
    )
        -> [EntryEdit]
    {
        let arriving = wishes.filter { isCopy || !$0.draft.checked }
        return Adding.makingRoom(
            for: arriving.map { carried($0.draft) }, among: there, kind: target.kind, by: author)
    }

    /// The edit of the target that moves a wish there; the caller adds a position. The wish keeps
    /// its stamps, and its id is the same whoever moves it, so two moves merge like two edits.
    ///
    /// - Parameter earlier: the wish as it left the target, if its move is undone.
    package func moving(_ wish: Wish, backTo earlier: Wish? = nil) -> EntryEdit {
        var (edit, changes) = (following(wish), [FieldChange.set(.arrived, .null)])
        if let was = earlier?.draft {
            let left = Transfer(from: target, to: source).carried(was)
            if was.shops != nil, wish.draft.shops == left.shops {
                changes.append(.text(.shops, was.shops?.text))
            }
            if was.assignee != nil, wish.draft.assignee == left.assignee {
                changes.append(.assignee(was.assignee))
            }
        }
        edit.changes = changes
        return edit
    }

    /// Merges a wish into the one that has moved already.
    package func following(_ wish: Wish) -> EntryEdit {
        let draft = carried(wish.draft)
        let translated: [FieldChange] = [
            .assignee(draft.assignee), .text(.shops, draft.shops?.text),
            .text(.origin, draft.origin.map { id(of: $0).hex }),
            .text(.within, draft.within.map { id(of: $0).hex }),
        ]
        return EntryEdit(
            EntryKey(.items, id(of: wish.id)), adopting: EntryKey(.items, wish.id),
            translated: translated)
    }

    /// What the source remembers once the target has taken a wish, or refused it. A wish that only
    /// follows leaves the note as old as it is, since somebody may have moved it back meanwhile.
    /// The name tells its author, if an answer was lost, that the server has had it.
    package static func noting(
        _ id: EntryID, named name: String?, movedTo target: DocumentID, isTaken: Bool = true,
        follows: Bool = false
    ) -> [EntryEdit] {
        let note: [FieldChange] = [.text(.movedTo, target.hex), .text(.name, name)]
        return isTaken == follows
            ? [] : [EntryEdit(id: id, in: .moved, changes: isTaken ? note : nil)]
    }

    package func id(of wish: EntryID) -> EntryID { wish.moved(from: source.id, to: target.id) }

    private func carried(_ given: ItemDraft) -> ItemDraft {
        var draft = given
        draft.assignee = target.members.first { $0 == given.assignee }
        let names = source.shops.filter { given.shops?.ids.contains($0.id) == true }.compactMap {
            $0.name
        }
        draft.shops = ShopSet(names.flatMap { target.shops.named($0) }.map { $0.id })
        return draft
    }
}

extension EntryID {
    /// It does not depend on the way taken, and the half that names the author stays.
    package func moved(from source: DocumentID, to target: DocumentID) -> EntryID {
        let distance =
            (source.high.scattered ^ source.low).scattered
            ^ (target.high.scattered ^ target.low).scattered
        return self == .zero ? self : EntryID(high: high, low: low ^ distance)
    }
}
