internal import ItemRules
internal import ListCRDT
internal import PlainText

/// What the requests that add and change items do to a list.
extension DocumentEdit {
    /// Returns the entry of the first item.
    mutating func add(_ body: NewItemBody, by user: UserID) throws -> EntryKey {
        let hand = Hand(user, on: try ItemPlan.day(body.today, now: now))
        let drafts = try body.drafts(in: document, today: hand.today)
        let order = ItemOrder(document)
        var gap = try order.gap(after: body.after)
        // A name is taken literally, and always makes an entry.
        let adding = body.text.map { _ in
            let wishes = document.list.items.map(Wish.init)
            return Adding(Aisles.sorting(drafts, beside: wishes), to: wishes, by: hand)
        }
        let fresh = adding?.fresh ?? drafts.map { ($0, nil) }
        let replaced = adding?.edits.count { $0.removesItem } ?? 0
        try order.requireRoom(for: fresh.count - replaced)
        let made = fresh.map { draft, old in
            let kept = body.after == nil ? old.flatMap { document.item($0)?.position } : nil
            return add(to: .items) { dot in
                if kept == nil { gap.left = Position.between(gap.left, gap.right, dot: dot) }
                return draft.changes(for: hand) + [.set(.position, .bytes(kept ?? gap.left ?? []))]
            }
        }
        apply(adding?.edits ?? [])
        forget()
        switch adding?.results.first?.place ?? .fresh(0) {
        case .entry(let id): return EntryKey(.items, id)
        case .fresh(let index): return made[index]
        }
    }

    /// - Parameter ids: the item, and then the other wishes of its row that the caller has named.
    mutating func change(_ ids: [EntryID], _ body: ItemChanges, by user: UserID) throws {
        let details = try body.details(in: document)
        let hand = Hand(user, on: try ItemPlan.day(body.today, now: now))
        func perform(_ action: RowAction, on ids: [EntryID]) {
            apply(row(ids)?.edits(action, by: hand) ?? [])
        }
        let (seen, before) = (try body.seen?.checkedAmounts(), row(ids))
        let line = try body.line()
        let countsInStoredUnit =
            body.target == nil ? body.acquire != nil || body.unit != nil : body.unit == nil
        if let before, countsInStoredUnit { try body.seen?.requireUnit(in: before) }
        if let line { perform(.retype(line), on: ids) }
        let amount = NewAmount.stored(
            target: try body.checkedTarget(), unit: body.unit.map(\.value))
        perform(.change(amount: amount, details: details), on: ids)
        if body.seen?.checked == false, body.checked == nil {
            apply(row(ids)?.reopening(beyond: before?.wishes ?? [], by: hand) ?? [])
        }
        if let count = try body.checkedAcquire() { perform(.take(count), on: ids) }
        if let after = body.after { try move(row(ids)?.wishes.map(\.id) ?? [], after: after) }
        guard let checked = body.checked else { return }
        // Who gives the row an amount has seen that one.
        let givesAmount =
            body.target != nil || line.flatMap { ItemDraft(line: $0).said.amount } != nil
        if checked, let seen, let row = row(ids), !givesAmount, row.amounts == before?.amounts {
            return apply(row.ticking(having: seen, by: hand))
        }
        // A date that was sent along is not taken back.
        let reached = ids.filter {
            checked || body.plan.due == nil || document.item($0)?.checked == true
        }
        perform(checked ? .tick : .untick(anew: false), on: reached)
    }

    mutating func remove(item id: EntryID, by user: UserID) {
        apply(row([id])?.edits(.remove, by: Hand(user, on: CivilDate(milliseconds: now))) ?? [])
    }

    /// As much as one push has room for. A removal reads only its item, so it forgets nothing.
    mutating func forget() {
        let room = ListLimits.operationsInPush - Int(delta.operationCount(of: life.replica))
        apply(Array(Mending.forgetting(in: document).prefix(max(0, room))))
    }

    private mutating func move(_ ids: [EntryID], after: Given<String>) throws {
        var gap = try ItemOrder(document, without: Set(ids)).gap(after: after)
        for id in ids {
            change(EntryKey(.items, id)) { dot in
                let position = Position.between(gap.left, gap.right, dot: dot)
                gap.left = position
                return [.set(.position, .bytes(position))]
            }
        }
    }

    private func row(_ ids: [EntryID]) -> ItemRow? {
        ItemRow(seen: ids.compactMap(document.item).map(Wish.init))
    }

    mutating func apply(_ edits: [EntryEdit]) {
        for edit in edits {
            observe(edit.source.flatMap { document.entries[$0] }?.shown.latestStamp)
            if let changes = edit.changes(reading: { document.entries[$0] }) {
                change(edit.key, changes)
            } else {
                remove(edit.key)
            }
        }
    }
}

extension ItemDraft {
    /// The id of a gateway's entry does not tell who has added it.
    func changes(for hand: Hand) -> [FieldChange] {
        var draft = self
        draft.author = hand.person
        return draft.changes
    }
}
