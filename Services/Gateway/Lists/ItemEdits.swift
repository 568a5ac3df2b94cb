internal import ItemRules
internal import ListCRDT
internal import PlainText

/// What the requests that add and change items do to a list.
extension DocumentEdit {
    /// Returns the entry of the first item.
    mutating func add(_ body: NewItemBody) throws -> EntryKey {
        let today = try ItemPlan.day(body.today, now: now)
        let drafts = try body.drafts(in: document, today: today)
        let order = ItemOrder(document)
        var gap = try order.gap(after: body.after)
        // A name is taken literally, and always makes an entry.
        let adding = body.text.map { _ in
            Adding(drafts, to: document.list.items.map(Wish.init), today: today)
        }
        let fresh = adding?.fresh ?? drafts.map { ($0, nil) }
        let replaced = adding?.edits.count { $0.changes == nil } ?? 0
        try order.requireRoom(for: fresh.count - replaced)
        let made = fresh.map { draft, old in
            let kept = body.after == nil ? old.flatMap { document.item($0)?.position } : nil
            return add(to: .items) { dot in
                if kept == nil { gap.left = Position.between(gap.left, gap.right, dot: dot) }
                return draft.changes + [.set(.position, .bytes(kept ?? gap.left ?? []))]
            }
        }
        apply(adding?.edits ?? [])
        switch adding?.results.first?.place ?? .fresh(0) {
        case .entry(let id): return EntryKey(.items, id)
        case .fresh(let index): return made[index]
        }
    }

    /// - Parameter ids: the item, and then the other wishes of its row that the caller has named.
    mutating func change(_ ids: [EntryID], _ body: ItemChanges) throws {
        let details = try body.details(in: document)
        let today = try ItemPlan.day(body.today, now: now)
        if let line = try body.line() { apply(row(ids)?.retyping(line) ?? []) }
        if let row = row(ids) {
            let amount = row.amending(
                target: try body.checkedTarget(), unit: body.unit.map(\.value))
            apply(row.setting(details, with: amount))
        }
        if let count = try body.checkedAcquire() { apply(row(ids)?.taking(count) ?? []) }
        if let after = body.after { try move(row(ids)?.wishes.map(\.id) ?? [], after: after) }
        guard let checked = body.checked, let row = row(ids) else { return }
        // A date that was sent along is not taken back.
        apply(
            row.each { draft in
                checked
                    ? draft.ticking(on: today)
                    : draft.checked || body.plan.due == nil
                        ? draft.unticking(on: today, anew: false) : []
            })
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

    private mutating func apply(_ edits: [EntryEdit]) {
        for edit in edits {
            let key = EntryKey(.items, edit.id)
            if let changes = edit.changes { change(key, changes) } else { remove(key) }
        }
    }
}
