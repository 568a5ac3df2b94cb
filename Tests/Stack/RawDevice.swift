package import ListCRDT
package import SyncProtocol

/// A device without storage: one replica of one list, the operations that it made, and the sync
/// requests that push them.
///
/// Pass every answer to `take(_:pushed:)`.
package struct RawDevice: Sendable {
    package let replica: ReplicaID
    package let list: DocumentID
    package private(set) var document = Document(kind: .list)
    /// Operations that no answer has acknowledged yet.
    package private(set) var pending = Delta(kind: .list)
    /// The counter of the replica's last operation.
    package private(set) var counter: UInt64 = 0
    package private(set) var acknowledged: UInt64 = 0
    private var clock: HybridClock

    package init(list: DocumentID, of user: UserID) {
        self.init(list: list, replica: ReplicaID(of: user, random: .random(in: .min ... .max)))
    }

    package init(list: DocumentID, replica: ReplicaID) {
        self.list = list
        self.replica = replica
        clock = HybridClock(replica: replica)
    }

    /// Creates the list, with its owner as the first member.
    package mutating func found(_ name: String, owner: UserID, named username: String, now: UInt64)
    {
        edit(.head, [.set(.name, .string(name))], now: now)
        edit(
            EntryKey(.members, owner),
            [.set(.role, .int(Role.owner.rawValue)), .set(.memberName, .string(username))], now: now
        )
    }

    /// Returns the delta of this edit alone.
    @discardableResult
    package mutating func edit(_ key: EntryKey, _ changes: [FieldChange], now: UInt64) -> Delta {
        if let latest = document.entries[key]?.shown.latestStamp { clock.observe(latest) }
        let stamp = clock.next(now: now)
        return operate { document, dot in document.edit(key, changes, dot: dot, stamp: stamp) }
    }

    /// Takes an item off the list, and keeps its entry.
    @discardableResult
    package mutating func unlist(_ key: EntryKey, now: UInt64) -> Delta {
        let stamp = clock.next(now: now)
        return operate { $0.editCounting(key, [.removal], dot: $1, stamp: stamp) }
    }

    @discardableResult
    package mutating func remove(_ key: EntryKey) -> Delta {
        operate { document, dot in document.remove(key, dot: dot) }
    }

    private mutating func operate(_ body: (inout Document, Dot) -> Delta) -> Delta {
        counter += 1
        let delta = body(&document, Dot(replica, counter))
        pending.merge(delta)
        return delta
    }

    /// A sync request that pushes everything pending, and asks for the others' operations.
    package func request() -> SyncRequest {
        SyncRequest(
            replica: replica,
            documents: [
                SyncRequest.Part(
                    id: list, kind: .list, context: document.context,
                    delta: pending.isEmpty ? nil : pending,
                    acknowledgedCounter: acknowledged)
            ])
    }

    /// Applies the answer to a request. Returns false if it did not acknowledge all that was
    /// pushed.
    ///
    /// - Parameter pushed: the value of `pending` when the request was made.
    @discardableResult
    package mutating func take(_ answer: SyncResponse.Part, pushed: Delta) -> Bool {
        guard answer.status == .ok, pushed.context.isSubset(of: answer.context) else {
            return false
        }
        acknowledged = max(acknowledged, pushed.context.highest(of: replica))
        if let delta = answer.delta { join(delta) }
        pending = acknowledged == counter ? Delta(kind: .list) : pending
        return true
    }

    /// Merges other replicas' operations, which come from an answer or a live update.
    package mutating func join(_ delta: Delta) {
        if let latest = delta.entries.compactMap(\.value.latestStamp).max() {
            clock.observe(latest)
        }
        document.merge(delta)
    }
}
