/// An item that leaves its list keeps its entry. README.md has the model.
extension Entry {
    /// Whether its list shows it. An entry that is no item is shown while it has a version.
    package var isListed: Bool {
        guard countsEdits else { return isVisible }
        return isWanted && shown.movedTo == nil
    }

    /// Whether some list shows it, as far as this entry knows.
    package var isWanted: Bool {
        guard countsEdits else { return isVisible }
        return edits.shares.contains { $0.added > $0.taken } && !shown.isOnlyWithdrawnShare
    }

    private var countsEdits: Bool { versions.contains { $0.fields.counter(.edits) != nil } }

    /// `Field.edits` of all versions. A version without it, such as that of a new item, is an edit itself.
    package var edits: Counter {
        if versions.count == 1 { return versions[0].edits }
        var all = Counter.unset
        for version in versions { _ = all.shares.joinSorted(version.edits.shares) }
        return all
    }

    /// Whether somebody has edited it in a way that `other` has not seen.
    package func hasEdits(beyond other: Entry) -> Bool {
        let known = other.edits
        return edits.shares.contains { $0.added > known.share(of: $0.replica).added }
    }
}

extension Version {
    var edits: Counter {
        fields.counter(.edits)
            ?? Counter(
                epoch: .zero, base: 0,
                shares: [Counter.Share(replica: dot.replica, added: dot.counter, taken: 0)])
    }
}

extension FieldChange {
    /// Takes an item off its list, unless somebody edits it meanwhile.
    package static var removal: FieldChange { .set(.removed, .bool(true)) }
    /// The same for an item whose place another one takes, which is no news.
    package static var replacement: FieldChange { .set(.removed, .int(1)) }
    /// Undoes either. Any other edit would list the item again too.
    package static var restoration: FieldChange { .set(.removed, .null) }

    package var removesItem: Bool { self == .removal || self == .replacement }
}

extension Fields {
    /// Whether its last removal was a `FieldChange.replacement`.
    package var wasReplaced: Bool { self[.removed]?.integer != nil }

    /// Counts the operation with this dot, after its changes are applied.
    ///
    /// - Parameter earlier: the edits of the entry that it has changed. Nil for a new one.
    mutating func countEdit(_ changes: [FieldChange], dot: Dot, after earlier: Counter?) {
        guard var edits = counter(.edits) ?? earlier else { return }
        _ = edits.shares.joinSorted(earlier?.shares ?? [])
        if changes.contains(where: { $0.removesItem }) {
            for index in edits.shares.indices {
                edits.shares[index].taken = edits.shares[index].added
            }
        } else if !changes.contains(.countsNoEdit) {
            // A restored copy of a device may use dots again that a removal has seen.
            let last = edits.share(of: dot.replica).added
            edits.add(Int64(clamping: dot.counter > last ? dot.counter - last : 1), by: dot.replica)
        }
        overwrite(.edits, with: edits)
    }
}
