internal import ListCRDT
package import ReplicaCore

/// Which operations are shown to their author.
extension Intent {
    private var changes: [FieldChange] {
        if case .change(let changes) = self { changes } else { [] }
    }

    /// Whether it takes a recipe's share off an item.
    package var withdraws: Bool { changes.contains(.set(.withdrawn, .bool(true))) }

    /// Whether it tells an item's entry that another list has the item.
    package var movesAway: Bool {
        guard changes.contains(.countsNoEdit), case .adopt(let versions) = changes.first else {
            return false
        }
        return versions.allSatisfy { $0.movedTo != nil }
    }

    /// Whether the device has made it by itself, or only as a consequence of another operation.
    var isBookkeeping: Bool { changes.contains(.countsNoEdit) && !withdraws }

    /// If the end of a move is refused, the item is on both lists.
    var isToldIfRefused: Bool { !isBookkeeping || movesAway }
}
