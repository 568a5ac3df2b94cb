internal import Accounts
internal import GatewayHTTP
internal import ItemRules
internal import ListCRDT
internal import Ring

/// Tells of the items that have left the list, with one change for each row.
extension ChangeHistory {
    private enum Way: Hashable {
        case removed, ticked, replaced
        case takenOff(recipe: String?)
        case moved(to: DocumentID)
    }

    /// What the items of one change have in common, besides their row.
    private struct Occasion: Hashable {
        let replica: ReplicaID
        let atMilliseconds: UInt64
        let way: Way
        /// Set for an item that is told by itself, because a guest may not read it.
        let concealed: EntryID?
    }

    private struct Mark: Hashable {
        let item: EntryID
        let stamp: Stamp
    }

    /// The lists to which items have moved, the latest first.
    func destinations(of subject: EntryID?) -> [DocumentID] {
        var seen: Set<DocumentID> = []
        return operations.filter { subject == nil || $0.key.id == subject }
            .compactMap { $0.unlistedItem?.shown.movedTo }.filter { seen.insert($0).inserted }
    }

    /// Each under the dot of one of its operations.
    func leavingRows(
        among operations: [LoggedOperation], naming lists: [DocumentID: String], today: CivilDate
    ) -> [Dot: Change] {
        var occasions: [Occasion: [(operation: LoggedOperation, wish: Wish)]] = [:]
        var told: Set<Mark> = []
        for operation in operations.reversed() {
            guard let item = operation.unlistedItem, let way = way(of: operation), way != .replaced
            else { continue }
            // Several devices may write the same move.
            let mark = Mark(item: operation.key.id, stamp: item.shown.moveStamp)
            if case .moved = way, !told.insert(mark).inserted { continue }
            let isConcealed = view != nil && replaced(by: operation).isForgotten
            let occasion = Occasion(
                replica: operation.dot.replica, atMilliseconds: operation.atMilliseconds, way: way,
                concealed: isConcealed ? operation.key.id : nil)
            occasions[occasion, default: []].append((operation, Wish(ItemView(mark.item, item))))
        }

        var changes: [Dot: Change] = [:]
        for (occasion, items) in occasions {
            let byItem = Dictionary(items.map { ($0.wish.id, $0.operation) }) { first, _ in first }
            for row in ItemRow.all(items.map(\.wish), today: today, kind: listKind) {
                guard let operation = byItem[row.id] else { continue }
                var removal = removal(by: operation, on: occasion, naming: lists)
                removal.wishes = row.ids.map(\.hex)
                changes[operation.dot] = removal
            }
        }
        return changes
    }

    /// A push joins an item's edits with its removal. They are told in the history of that item, and if
    /// it was only replaced, since then nothing else tells of its tick.
    func editsBeforeLeaving(by operation: LoggedOperation, _ after: Fields, isOfOneItem: Bool)
        -> [Change]
    {
        let earlier = replaced(by: operation)
        guard !earlier.isForgotten, !operation.isReturned else { return [] }
        let isTold =
            switch way(of: operation) {
            case .removed, .ticked: isOfOneItem
            case .replaced: earlier.exists
            case .takenOff, .moved, nil: false
            }
        return isTold ? edits(by: operation, from: earlier, to: after) : []
    }

    /// Nil unless the operation has taken its item off the list, and that is news.
    private func way(of operation: LoggedOperation) -> Way? {
        let earlier = replaced(by: operation)
        guard let item = operation.unlistedItem, earlier.unlisted == nil else { return nil }
        // No operation before it tells whether the item was on the list after a guest's link was made.
        if !earlier.exists, view?.hasLeftSinceLink(item) == false { return nil }
        let fields = item.shown
        if let list = fields.movedTo { return .moved(to: list) }
        // The former list of a moved item tells of a removal that was carried here.
        guard !operation.isCarrying else { return nil }

        let isRemoved = item.edits.shares.allSatisfy { $0.added <= $0.taken }
        if isRemoved, fields.wasReplaced { return .replaced }
        if isRemoved, fields[.checked]?.truth == true { return .ticked }
        // Its author has added and removed it before anybody saw it.
        guard earlier.exists || operation.isReturned else { return nil }
        return isRemoved || earlier.fields.isWithdrawn
            ? .removed : .takenOff(recipe: earlier.fields[.recipe]?.text)
    }

    private func removal(
        by operation: LoggedOperation, on occasion: Occasion, naming lists: [DocumentID: String]
    ) -> Change {
        let fields = occasion.concealed == nil ? operation.fields ?? Fields() : Fields()
        var removal = change(
            operation, fields, "removed", fields[.name]?.text.map { .text($0) }, nil)
        removal.fromKnown = occasion.concealed == nil
        switch occasion.way {
        case .removed, .replaced: break
        case .ticked: removal.action = listKind.has(.products) ? "bought" : "completed"
        case .takenOff(let recipe): (removal.action, removal.recipe) = ("takenOff", recipe)
        case .moved(let list):
            removal.action = "moved"
            removal.list = lists[list].map { Change.Subject(id: list.hex, name: $0) }
        }
        return removal
    }
}

extension LoggedOperation {
    /// Nil if it has deleted its entry.
    var fields: Fields? { delta.versions.first { $0.dot == dot }?.fields }

    /// Its entry, if that is an item which is not listed afterwards.
    var unlistedItem: Entry? {
        guard key.collection == .items, let fields else { return nil }
        let entry = Entry(versions: [Version(dot: dot, fields: fields)])
        return entry.isListed ? nil : entry
    }

    /// Whether it has only merged the item's entry on another list into this one.
    var isCarrying: Bool {
        guard let fields, let edits = fields.counter(.edits),
            fields.register(.adopted)?.stamp == fields.latestStamp
        else { return false }
        let lastEdit = edits.share(of: dot.replica).added
        return delta.covered.ranges.allSatisfy { lastEdit < $0.range.lowerBound }
    }

    /// Whether it is upkeep, or has last written only an item's bookkeeping, as a conversion does.
    var mayBeUntold: Bool {
        guard !isUpkeep, key.collection == .items, let fields else { return isUpkeep }
        let latest = fields.latestStamp
        return fields.counter(.quantity)?.epoch != latest
            && fields.registers.allSatisfy {
                $0.content.stamp != latest || $0.field.isBookkeeping && $0.field != .removed
            }
    }
}
