/// What releases up to 0.6.0 have stored beside a list when they deleted an item. It matters only if
/// a late edit brings that item back.
package enum StoredRecord: Sendable {
    /// The whole item, which was put away ticked.
    case putAway(Entry)
    /// The item left with its recipe at that time.
    case takenOff(Stamp)
    /// The value of `Field.list` that says where the item went.
    case moved(Register)

    package static var collections: [DocumentCollection] { [.retired, .moved] }

    package init?(_ entry: Entry?, in collection: DocumentCollection) {
        guard let entry, entry.isVisible else { return nil }
        let fields = entry.shown
        if collection == .moved {
            guard let target = fields.register(.movedTo) else { return nil }
            self = .moved(target)
        } else if let mark = fields.register(.takenOff),
            mark.stamp >= fields.register(.adopted)?.stamp ?? .zero
        {
            self = .takenOff(mark.stamp)
        } else {
            self = .putAway(entry)
        }
    }

    package var movedTo: DocumentID? {
        guard case .moved(let target) = self else { return nil }
        return target.value.text.flatMap { DocumentID(hex: $0) }
    }

    /// Whether the item has come back since by a move, an undo or a revert, and not by a late edit.
    package func isOutdated(by item: Entry) -> Bool {
        let fields = item.shown
        let removal = fields.register(.removed)
        let restored = removal?.value == .null ? removal?.stamp ?? .zero : .zero
        return switch self {
        case .putAway(let entry): entry.shown.latestStamp ?? .zero < restored
        case .takenOff(let stamp): stamp < max(fields.moveStamp, restored)
        case .moved(let target): target.stamp < fields.moveStamp
        }
    }

    /// What merges it into the item that has come back. Nil for `takenOff`, which needs the item's amount.
    package func change(of item: Entry) -> FieldChange? {
        switch self {
        case .putAway(let entry): return .adopt(entry.versions.map { $0.fields })
        case .takenOff: return nil
        case .moved(var target):
            var fields = item.shown
            // The record was written once the mover had heard of the copy, which may have moved on before.
            target.stamp = Stamp(time: fields.moveStamp.time &+ 1, replica: target.stamp.replica)
            fields.overwrite(.list, with: target)
            return .adopt([fields])
        }
    }
}
