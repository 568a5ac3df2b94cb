package import ListCRDT
package import ReplicaCore

package struct ItemAddress: Hashable, Sendable {
    package let list: DocumentID
    package let id: EntryID

    package init(_ list: DocumentID, _ id: EntryID) { (self.list, self.id) = (list, id) }

    package var key: EntryKey { EntryKey(.items, id) }

    /// Stands for all items of a list.
    package static func head(of list: DocumentID) -> ItemAddress { ItemAddress(list, .zero) }

    var isHead: Bool { id == .zero }

    func moved(to other: DocumentID) -> ItemAddress {
        ItemAddress(other, id.moved(from: list, to: other))
    }
}

/// An item whose copy on another list the server has not confirmed yet. See `MoveEnding`.
package struct PendingMove: Sendable {
    package let source: ItemAddress
    package let target: DocumentID
    /// The item as it left.
    package fileprivate(set) var snapshot: Entry
    /// Whether it only takes a late edit to an item that has moved before.
    package let isLateEdit: Bool
    /// The operations that make the copy. Only 0.3.0 made several.
    package var copies: [Dot]

    package init(
        _ source: ItemAddress, to target: DocumentID, snapshot: Entry, isLateEdit: Bool,
        copies: [Dot]
    ) {
        (self.source, self.target, self.snapshot) = (source, target, snapshot)
        (self.isLateEdit, self.copies) = (isLateEdit, copies)
    }

    /// The item is hidden on its old list, unless somebody has moved it there since it left.
    package static func hides(_ entry: Entry, leftAs snapshot: Entry) -> Bool {
        snapshot.isVisible && entry.shown.moveStamp <= snapshot.shown.moveStamp
    }

    /// Whether the entry that a replay has made takes the snapshot's place: it has no new edit of others.
    package static func isReplayed(_ snapshot: Entry, as entry: Entry, by own: ReplicaID) -> Bool {
        let known = snapshot.edits
        return entry.isVisible
            && entry.edits.shares.allSatisfy { share in
                share.replica == own || share.added <= known.share(of: share.replica).added
            }
    }
}

/// The pending moves of a device, indexed by item.
final class PendingMoves {
    private var slots: [PendingMove?] = []
    private var slotsByItem: [EntryID: [Int]] = [:]
    private(set) var isChanged = false

    init(_ stored: [PendingMove]) {
        for move in stored { append(move) }
        isChanged = false
    }

    var all: [PendingMove] { slots.compactMap { $0 } }

    func hide(_ entry: Entry, at address: ItemAddress) -> Bool {
        (slotsByItem[address.id] ?? []).contains {
            guard let move = slots[$0], move.source == address else { return false }
            return PendingMove.hides(entry, leftAs: move.snapshot)
        }
    }

    func contains(_ address: ItemAddress) -> Bool {
        (slotsByItem[address.id] ?? []).contains { slots[$0]?.source == address }
    }

    func append(_ move: PendingMove) {
        slotsByItem[move.source.id, default: []].append(slots.count)
        slots.append(move)
        isChanged = true
    }

    /// Removes all moves of an item, or `only` one.
    func remove(of address: ItemAddress, only: PendingMove? = nil) {
        for slot in slotsByItem[address.id] ?? [] {
            guard let move = slots[slot], move.source == address else { continue }
            if let only, only.target != move.target || only.copies != move.copies { continue }
            (slots[slot], isChanged) = (nil, true)
        }
    }
}

extension ListStore {
    /// Follows the copies and the items that a replay has made again under new dots.
    package mutating func redirectMoves(after write: DocumentWrites) {
        guard let redone = write.redone else { return }
        var (bySequence, renamed): ([Int64: Dot], [Dot: Dot]) = ([:], [:])
        for operation in redone.operations { bySequence[operation.sequence] = operation.dot }
        for operation in write.removed { renamed[operation.dot] = bySequence[operation.sequence] }
        var moves = pendingMoves
        for index in moves.indices where moves[index].target == write.standing.id {
            moves[index].copies = moves[index].copies.map { renamed[$0] ?? $0 }
        }
        for index in moves.indices where moves[index].source.list == write.standing.id {
            // Otherwise this device's own edits would look like late ones.
            guard let entry = redone.document.entry(moves[index].source.key),
                let own = redone.operations.first?.dot.replica,
                PendingMove.isReplayed(moves[index].snapshot, as: entry, by: own)
            else { continue }
            moves[index].snapshot = entry
        }
        pendingMoves = moves
    }
}
