package import MemoryStorage
package import ListCRDT
package import ReplicaCore
package import SyncProtocol

/// A device's store, and the record of its edits for the history.
package struct Replica: Sendable {
    package var store: MemoryStore
    /// Restored servers cannot tell a device which operations were its own. It does again those on
    /// items that are gone, and the history then has both.
    package var hasRestoredServers = false
    /// For each list, the operations in the outbox with their sequence numbers.
    package private(set) var waiting: [[(sequence: Int64, operation: Operation)]]
    package private(set) var acknowledged: [[Operation]]

    package init(_ store: MemoryStore) {
        self.store = store
        waiting = store.lists.map { _ in [] }
        acknowledged = store.lists.map { _ in [] }
    }

    package var pending: Int { waiting.reduce(0) { $0 + $1.count } }

    /// Whether nothing waits, and the servers have lost nothing that the device knows.
    package var isSettled: Bool {
        pending == 0
            && store.lists.allSatisfy { $0.standing.trouble == nil && $0.standing.replay == nil }
    }

    /// Does nothing if the item has been removed in the meantime.
    @discardableResult
    package mutating func act(
        _ act: Act, on key: EntryKey, in list: Int, _ fields: [FieldChange], wallClock: UInt64,
        at moment: Int
    ) -> Operation? {
        let seen = store.lists[list].document.context
        let intent = act == .delete ? Intent.remove : .change(fields)
        guard let made = store.perform(intent, on: key, in: list, wallClock: wallClock) else {
            return nil
        }
        let operation = Operation(
            dot: made.dot, key: key, act: act, seen: seen, madeAt: moment, delta: made.delta)
        waiting[list].append((made.sequence, operation))
        return operation
    }

    /// Stores an answer.
    package mutating func take(
        _ response: SyncResponse, to exchange: inout Exchange, wallClock: UInt64, at moment: Int
    ) -> SyncWrites {
        let writes = store.store(
            response, to: &exchange, wallClock: wallClock,
            random: UInt32(truncatingIfNeeded: wallClock))
        for write in writes.documents {
            guard let list = store.ids.firstIndex(of: write.standing.id) else { continue }
            let (before, removed) = (waiting[list], Set(write.removed.map(\.sequence)))
            let redone = write.redone?.operations ?? []
            let told = response.documents.first { $0.id == write.standing.id }?.delta
            waiting[list].removeAll { removed.contains($0.sequence) }
            for (sequence, operation) in before where removed.contains(sequence) {
                let again = redone.firstIndex { $0.sequence == sequence }
                let isGone = told?[operation.key]?.versions.isEmpty != false
                if write.standing.acknowledged.contains(operation.dot),
                    again == nil || isGone && hasRestoredServers
                {
                    note(operation, list, moment)
                }
                guard let again else { continue }
                let seen = write.standing.context.subtracting(Context(redone[again...].map(\.dot)))
                var made = Operation(
                    dot: redone[again].dot, key: redone[again].key, act: operation.act, seen: seen,
                    madeAt: operation.madeAt, delta: redone[again].delta)
                let old = write.removed.first { $0.sequence == sequence }
                if old?.stampTime == redone[again].stampTime {
                    let known = operation.seen.union(seen.dots(of: made.dot.replica))
                    made.concurrent = operation.concurrent.union(seen.subtracting(known))
                }
                waiting[list].append((sequence, made))
            }
        }
        return writes
    }

    /// For a device that asks the ring itself. Returns the operations that are acknowledged by this.
    package mutating func acknowledge(_ context: Context, of list: Int) -> Context {
        let durable = waiting[list].prefix { context.contains($0.operation.dot) }.map(\.operation)
        for operation in durable { note(operation, list, 1) }
        waiting[list].removeFirst(durable.count)
        store.lists[list].outbox.removeFirst(durable.count)
        return Context(durable.map(\.dot))
    }

    private mutating func note(_ operation: Operation, _ list: Int, _ moment: Int) {
        acknowledged[list].append(operation)
        acknowledged[list][acknowledged[list].count - 1].acknowledgedAt = moment
    }

    /// The operations acknowledged since the last call.
    mutating func takeReport(of list: Int) -> [Operation] {
        defer { acknowledged[list] = [] }
        return acknowledged[list]
    }
}
