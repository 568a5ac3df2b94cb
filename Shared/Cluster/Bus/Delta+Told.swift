package import ListCRDT

/// What live frames and the stream `larder:changes` tell of a change. Both see only its delta, which
/// has each item as the author saw it. A concurrent edit may give the merged item another state.
extension Delta {
    /// Without bookkeeping, and without items that were listed neither before nor afterwards.
    package var toldEntries: [(key: EntryKey, value: EntryDelta)] {
        entries.filter { key, change in
            guard kind == .list, key.collection == .items else {
                return !key.collection.isBookkeeping
            }
            return Entry(versions: change.versions).isListed || change.mayUnlistItem
        }
    }
}

extension EntryDelta {
    /// The entry, and the registers to tell of it: all of them if an item may be listed again. Nil if
    /// it is removed or not listed.
    package var told: (fields: Fields, registers: [Fields.Slot<Register>])? {
        guard let news = EntryNews(self) else { return nil }
        guard mayListAgain(news.fields) else { return (news.fields, news.registers) }
        return (news.fields, news.fields.registers.filter { !$0.field.isBookkeeping })
    }

    /// False only if none of its operations has set that register of `fields`, the result of them all.
    package func maySet(_ field: Field, in fields: Fields) -> Bool {
        fields.register(field).map { mayHaveMade($0.stamp, among: fields.stamps) } ?? false
    }

    /// Each operation has one stamp, so n operations of a replica have made at most its n latest.
    private func mayHaveMade(_ stamp: Stamp, among all: Set<Stamp>) -> Bool {
        all.count { $0.replica == stamp.replica && $0 > stamp }
            < covered.dots(of: stamp.replica).dotCount
    }

    /// For an item that is not listed afterwards. In doubt it is true.
    fileprivate var mayUnlistItem: Bool {
        // It was added by these same operations, or is returned to a restored server.
        if replaced.isEmpty { return false }
        // Compaction looks like the unsent removal of a release up to 0.6.0.
        if versions.isEmpty { return true }
        let fields = Entry(versions: versions).shown
        // A move and a carried removal both arrive with the stamps that they had on another list.
        if maySet(.adopted, in: fields) { return true }
        if fields.movedTo != nil { return maySet(.list, in: fields) }
        // Once the share is withdrawn, an edit may take the rest.
        return fields.isWithdrawn || maySet(.removed, in: fields)
    }

    /// Whether a move is called off, or these are the first edits after a removal or a withdrawal. A
    /// device makes such edits when it repeats its unsent ones on the server's entry.
    private func mayListAgain(_ fields: Fields) -> Bool {
        if maySet(.list, in: fields) { return true }
        return [Field.removed, .withdrawn].contains { field in
            guard let mark = fields.register(field), mark.value != .null, mark.value != .bool(false)
            else { return false }
            let stamps = fields.stamps
            return stamps.allSatisfy { $0 <= mark.stamp || mayHaveMade($0, among: stamps) }
        }
    }
}

extension Fields {
    fileprivate var stamps: Set<Stamp> {
        Set(registers.map(\.content.stamp) + counters.map(\.content.epoch))
    }
}
