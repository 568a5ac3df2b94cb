internal import Accounts
internal import GatewayDocuments
internal import GatewayHTTP
internal import ItemRules
internal import ListCRDT

/// The entries that a request moves or copies.
struct Parcel {
    let ids: [EntryID]
    let source, target: DocumentID
    let isCopy: Bool
    let hand: Hand

    /// Transfers from one list wait for one another.
    var lock: EntryKey { EntryKey(.moved, source) }

    func transfer(_ from: Document, _ to: Document) -> Transfer {
        Transfer(from: .init(source, from.list), to: .init(target, to.list))
    }
}

extension DocumentEdit {
    /// Returns the first entry. The ids of copies share their first half, by which a repeated
    /// request finds them.
    mutating func receive(_ parcel: Parcel, from source: Document) throws -> EntryKey {
        guard document.trashed == nil else {
            throw APIError(.invalidField, "The field `to` names a list that is in the trash.")
        }
        let named = Set(parcel.ids)
        let wishes = source.list.items.filter { named.contains($0.id) }.map(Wish.init)
        guard wishes.count == named.count else {
            throw APIError.noSuchItem
        }
        let transfer = parcel.transfer(source, document)
        let arrivals =
            parcel.isCopy
            ? copies(of: wishes, transfer, parcel.hand) : moves(of: wishes, transfer, source)
        let there = document.list.items.map(Wish.init)
        let room = transfer.makingRoom(
            for: wishes, among: there, isCopy: parcel.isCopy, by: parcel.hand)
        try ItemOrder.requireRoom(
            for: arrivals.count { document.entries[$0.key] == nil } - room.count { $0.removesItem },
            in: document)
        var last = try ItemOrder(document).gap(after: nil).left
        apply(room)
        for (key, changes) in arrivals {
            change(key) { dot in
                let position = Position.between(last, nil, dot: dot)
                last = position
                return changes + [.set(.position, .bytes(position))]
            }
        }
        remember { $0.learn(from: room, to: there, today: parcel.hand.today) }
        forget()
        return arrivals[0].key
    }

    /// Removes the entries of which the target has all. Devices send the others after them.
    mutating func release(_ parcel: Parcel, to target: Document) {
        let transfer = parcel.transfer(document, target)
        for wish in parcel.ids.compactMap(document.item).map(Wish.init) {
            let edit = transfer.following(wish)
            guard let there = target.entries[edit.key], let dot = there.latest?.dot else {
                continue
            }
            var merged = there.shown
            observe(merged.latestStamp)
            for change in edit.changes(reading: { document.entries[$0] }) ?? [] {
                merged.apply(change, stamp: Stamp(time: .max, replica: dot.replica))
            }
            let drafts = [there, Entry(versions: [Version(dot: dot, fields: merged)])].map {
                Wish(ItemView(edit.id, $0)).draft
            }
            if drafts[0] == drafts[1] { remove(EntryKey(.items, wish.id)) }
            apply(Transfer.noting(wish.id, named: wish.draft.name, movedTo: parcel.target))
        }
        forget()
    }

    private typealias Arrival = (key: EntryKey, changes: [FieldChange])

    private func copies(of wishes: [Wish], _ transfer: Transfer, _ hand: Hand) -> [Arrival] {
        let mark = UInt64.random(in: ReplicaID.ofServers)
        return zip(1..., ItemRow.all(wishes, today: hand.today).flatMap(transfer.copies)).map {
            (EntryKey(.items, EntryID(high: mark, low: $0)), $1.changes(for: hand))
        }
    }

    private mutating func moves(of wishes: [Wish], _ transfer: Transfer, _ source: Document)
        -> [Arrival]
    {
        wishes.map { wish in
            let edit = transfer.moving(wish)
            observe(source.item(wish.id)?.updated)
            observe(document.entries[EntryKey(.moved, edit.id)]?.shown.latestStamp)
            return (edit.key, edit.changes { source.entries[$0] } ?? [])
        }
    }
}
