internal import ItemRules
internal import ListCRDT
internal import ReplicaCore

extension ListEditor {
    func reorder(
        _ shown: [ShownRow], to placement: ItemPlacement, setting details: [FieldChange],
        in list: DocumentID
    ) {
        let rows = shown.compactMap { row($0.items, in: list) }
        var gap = gap(at: placement, in: list)
        for wish in rows.flatMap({ $0.wishes }) {
            let changes = wish.draft.completing(details, today: author.today)
            _ = place(changes, as: EntryKey(.items, wish.id), in: &gap, of: list)
        }
        correctProducts(of: rows, name: nil, details: details, in: list)
    }

    /// An item that is on its way to another list keeps its position, because it may come back.
    func gap(at placement: ItemPlacement, in list: DocumentID) -> EntryWrite.Gap {
        let reserved = moves.all.compactMap { $0.source.list == list ? $0.snapshot.position : nil }
        var left: [UInt8] = []
        switch placement {
        case .top: break
        case .after(let id): left = item(id, in: list)?.position ?? []
        case .end:
            left = store.lastPosition(in: list)
            for position in reserved where left.lexicographicallyPrecedes(position) {
                left = position
            }
            return (left, nil)
        }
        var right = store.position(after: left, in: list)
        for position in reserved where left.lexicographicallyPrecedes(position) {
            if right?.lexicographicallyPrecedes(position) != true { right = position }
        }
        return (left, right)
    }

    /// Writes an item at the start of the gap, which then begins behind it.
    func place(
        _ changes: [FieldChange], as key: EntryKey? = nil, in gap: inout EntryWrite.Gap,
        of list: DocumentID
    ) -> EntryID {
        guard
            let made = perform(EntryWrite(list: list, key: key, intent: .change(changes), gap: gap))
        else { return .zero }
        gap.left = store.entry(made.key, in: list)?.position
        return made.key.id
    }
}
