package import GatewayDocuments
internal import GatewayHTTP
package import ItemRules
package import ListCRDT
internal import PlainText

/// What the requests that add and change items do to a list.
extension DocumentEdit {
    /// Returns the entry of the first item.
    ///
    /// - Parameter outline: nil for a `name`, which is taken literally and always makes an entry.
    package mutating func add(_ body: NewItemBody, to outline: ListOutline?, by user: UserID) throws
        -> EntryKey
    {
        let hand = Hand(user, on: try ItemPlan.day(body.today, now: now))
        let drafts = try body.drafts(in: document, today: hand.today)
        var gap: (left: [UInt8]?, right: [UInt8]?) =
            if let outline, body.after == nil {
                (outline.lastPosition, nil)
            } else {
                try ItemOrder(document).gap(after: body.after)
            }
        let wishes = outline?.wishes(like: drafts) ?? []
        var products = outline?.products ?? Products([])
        let adding = outline.map {
            Adding($0.sorting(drafts), to: wishes, knowing: products, by: hand)
        }
        let fresh = adding?.fresh ?? drafts.map { ($0, nil) }
        let replaced = adding?.edits.count { $0.removesItem } ?? 0
        try ItemOrder.requireRoom(for: fresh.count - replaced, in: document)
        let made = fresh.map { draft, old in
            let kept = body.after == nil ? old.flatMap { document.item($0)?.position } : nil
            return add(to: .items) { dot in
                if kept == nil { gap.left = Position.between(gap.left, gap.right, dot: dot) }
                return draft.changes(for: hand) + [.set(.position, .bytes(kept ?? gap.left ?? []))]
            }
        }
        apply(adding?.edits ?? [])
        products.learn(from: adding?.edits ?? [], to: wishes, today: hand.today)
        remember(products)
        forget()
        switch adding?.results.first?.place ?? .fresh(0) {
        case .entry(let id): return EntryKey(.items, id)
        case .fresh(let index): return made[index]
        }
    }

    /// - Parameter ids: the item, and then the other wishes of its row that the caller has named.
    package mutating func change(_ ids: [EntryID], _ body: ItemChanges, by user: UserID) throws {
        let hand = Hand(user, on: try ItemPlan.day(body.today, now: now))
        let details =
            try body.details(in: document)
            + body.plan.fitting(document.item(ids[0]), today: hand.today)
        func perform(_ action: RowAction, on ids: [EntryID]) {
            if let row = row(ids) { self.perform(action, on: row, by: hand) }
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

    package mutating func remove(item id: EntryID, by user: UserID) {
        guard let row = row([id]) else { return }
        perform(.remove, on: row, by: Hand(user, on: CivilDate(milliseconds: now)))
    }

    mutating func perform(_ action: RowAction, on row: ItemRow, by hand: Hand) {
        apply(row.edits(action, by: hand))
        if Products.follow(action, on: row) {
            remember { $0.note(action, on: row, today: hand.today) }
        }
    }

    mutating func remember(_ change: (inout Products) -> Void) {
        guard hasProducts else { return }
        var products = Products(of: document)
        change(&products)
        remember(products)
    }

    private mutating func remember(_ products: Products) {
        applyAsFarAsFits(products.edits.filter { hasRoom || takesNoRoom($0) })
    }

    /// On a full account a product has to let go of its photo, or that would never be deleted.
    private func takesNoRoom(_ edit: EntryEdit) -> Bool {
        let had = document.entries[edit.key]?.shown
        return (edit.changes ?? []).allSatisfy {
            guard case .set(let field, let value) = $0, had?[field]?.text != nil else {
                return false
            }
            return value == .null || field == .photo
        }
    }

    /// A removal may read only its item, so it forgets nothing.
    package mutating func forget() {
        let most = max(document.entries.count(in: .retired), document.entries.count(in: .moved))
        if most > Mending.rememberedMax { applyAsFarAsFits(Mending.forgetting(in: document)) }
    }

    /// As much as one push has room for.
    private mutating func applyAsFarAsFits(_ edits: [EntryEdit]) {
        let room = ListLimits.operationsInPush - Int(delta.operationCount(of: life.replica))
        apply(Array(edits.prefix(max(0, room))))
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
    package func changes(for hand: Hand) -> [FieldChange] {
        var draft = self
        draft.author = hand.person
        return draft.changes
    }
}
