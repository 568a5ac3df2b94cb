internal import ListCRDT

/// Sorts the operations of an outbox into those that the server's document already contains,
/// although no answer said so, and the others.
///
/// An operation's dot alone does not tell, because a clone of this replica (a restored backup, for
/// example) may have used it for another operation. An operation is there if its version is there,
/// or the values that it set with exactly its stamps. Since an outbox is sent in order, all earlier
/// operations of the same replica are then there too, if the document knows their dots. An operation
/// may also be there under another dot, because a clone has sent it as its own. Then the values have
/// the same times, but stamps of another replica.
struct Delivery {
    /// Operations that the document contains, oldest first. The others are in `rest`.
    private(set) var there: [PendingOperation] = []
    private(set) var rest: [PendingOperation] = []
    /// The dots of those operations in `there` that the document has under the same dot.
    private(set) var underOwnDots = Context()
    /// Items that the document has under another id, because a clone created them as its own. Maps
    /// our key to the one there.
    private(set) var renamed: [EntryKey: EntryKey] = [:]

    init(of operations: [PendingOperation], in document: Document) {
        let births = Births(document)
        for operation in operations where operation.makesItem {
            guard let key = births.item(madeBy: operation), key != operation.key,
                document.entry(key)?.hasTrace(of: operation, by: .time) == true
            else { continue }
            renamed[operation.key] = key
        }
        let certain = Self.lastCertain(operations, in: document)
        for (index, operation) in operations.enumerated() {
            let entry = document.entry(renamed[operation.key] ?? operation.key)
            if index <= certain[operation.dot.replica] ?? -1 || document.hasMoved(operation),
                document.context.contains(operation.dot)
            {
                underOwnDots.insert(operation.dot)
                there.append(operation)
            } else if entry?.hasTrace(of: operation, by: .time) == true {
                there.append(operation)
            } else {
                rest.append(operation)
            }
        }
    }

    /// For each replica, the index of the last operation that is certainly there under its own dot.
    /// A removal leaves no trace but the missing entry, so it only counts directly after an
    /// operation that is certain.
    private static func lastCertain(_ operations: [PendingOperation], in document: Document)
        -> [ReplicaID: Int]
    {
        var last: [ReplicaID: Int] = [:]
        let standing = document.standing
        for (index, operation) in operations.enumerated()
        where document.context.contains(operation.dot) {
            let entry = document.entry(operation.key)
            // A clone has used this dot for something else, so it has made the later ones too.
            if standing.contains(operation.dot),
                entry?.versions.contains(where: { $0 == operation.version }) != true
            {
                break
            }
            let removed =
                operation.intent.removes && entry == nil
                && last[operation.dot.replica] == index - 1
            let left = entry ?? document.entries[EntryKey(.retired, operation.key.id)]
            if removed || left?.hasTrace(of: operation, by: .stamp) == true {
                last[operation.dot.replica] = index
            }
        }
        return last
    }
}

extension Document {
    /// Whether the item that the operation made has gone to another list, by a `StoredRecord`.
    fileprivate func hasMoved(_ operation: PendingOperation) -> Bool {
        let name = entries[EntryKey(.moved, operation.key.id)]?.shown[.name]
        return operation.makesItem && name != nil && name == operation.version?.fields[.name]
    }
}

/// Finds items by the position or name that they were created with.
private struct Births {
    private struct Mark: Hashable {
        var field: Field
        var value: Value
        var time: UInt64
    }

    /// One match is enough, because an item may have been moved or renamed since.
    private static let fields: [Field] = [.position, .name]

    private var items: [Mark: EntryKey] = [:]

    init(_ document: Document) {
        for (key, entry) in document.stored
        where document.kind == .list && key.collection == .items {
            for mark in Self.marks(entry.shown) { items[mark] = key }
        }
    }

    func item(madeBy operation: PendingOperation) -> EntryKey? {
        guard let made = operation.version else { return nil }
        return Self.marks(made.fields).lazy.compactMap { items[$0] }.first
    }

    private static func marks(_ fields: Fields) -> [Mark] {
        self.fields.compactMap { field in
            fields.register(field).map { Mark(field: field, value: $0.value, time: $0.stamp.time) }
        }
    }
}

/// What two stamps must have in common for their values to come from the same edit: everything, or
/// only the time.
private enum Likeness {
    case stamp, time

    func same(_ left: Stamp?, _ right: Stamp?) -> Bool {
        self == .stamp ? left == right : left?.time == right?.time
    }
}

extension Entry {
    fileprivate func hasTrace(of operation: PendingOperation, by likeness: Likeness) -> Bool {
        guard let version = operation.version else { return false }
        if versions.contains(version) { return true }
        guard case .change(let changes) = operation.intent else { return false }
        let shown = shown
        // Clones whose clocks follow the same stamp give the same time to different items.
        for mine in version.fields.registers {
            guard let there = shown.register(mine.field) else { continue }
            if there.stamp == mine.content.stamp, there.value != mine.content.value { return false }
        }
        let traces = changes.map { Trace($0, of: version, in: shown, by: likeness) }
        return traces.contains(.standing) && !traces.contains(.none)
    }
}

/// What is left of one change of an operation in the entry as the server has it.
private enum Trace {
    case standing
    /// A later change took its place.
    case overwritten
    case none

    init(_ change: FieldChange, of version: Version, in shown: Fields, by likeness: Likeness) {
        let stamps: (mine: Stamp?, there: Stamp?)
        let isAlike: Bool
        switch change {
        case .set(let field, _):
            let (mine, there) = (version.fields.register(field), shown.register(field))
            stamps = (mine?.stamp, there?.stamp)
            isAlike = mine?.value == there?.value
        case .setTarget(let field, _):
            let (mine, there) = (version.fields.counter(field), shown.counter(field))
            stamps = (mine?.epoch, there?.epoch)
            isAlike = mine?.target == there?.target
        case .moveTarget(let target):
            self.init(.setTarget(.quantity, target), of: version, in: shown, by: likeness)
            return
        case .adopt:
            self.init(.set(.adopted, .null), of: version, in: shown, by: likeness)
            return
        case .add(.amendments, _), .settle, .countsNoEdit:  // the changes beside it tell
            self = .overwritten
            return
        case .add(let field, _):  // shares of two replicas cannot be compared
            let (mine, there) = (version.fields.counter(field), shown.counter(field))
            stamps = (mine?.epoch, there?.epoch)
            isAlike =
                likeness == .stamp
                && mine?.share(of: version.dot.replica) == there?.share(of: version.dot.replica)
        }
        if isAlike, likeness.same(stamps.mine, stamps.there) {
            self = .standing
        } else if let mine = stamps.mine, let there = stamps.there, mine.time < there.time {
            self = .overwritten
        } else {
            self = .none
        }
    }
}
