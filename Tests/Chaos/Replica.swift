package import ListCRDT
package import SyncProtocol

/// One device's copy of one list: its operations in order, and how many of them are acknowledged.
///
/// Like a real device it keeps an operation, and pushes it again, until an answer acknowledges it.
/// It also records everything for the history. It is a plain value, to which the time is passed.
package struct Replica: Sendable {
    package let list: DocumentID
    package let id: ReplicaID
    package private(set) var document = Document(kind: .list)
    /// Every operation that was made here. The one with counter n is at index n - 1.
    package private(set) var operations: [Operation] = []
    /// The number of operations that are acknowledged. They are always the first ones.
    package private(set) var acknowledged: UInt64 = 0
    package private(set) var session: SessionWatch
    /// The field changes of each operation, for making it again with another stamp.
    private var changes: [[FieldChange]] = []
    private var clock: HybridClock
    private var reported = 0
    /// Why the next request asks for the whole list: because the server knows more of this
    /// replica's operations than any answer has shown, or because it refused their stamps.
    private enum Quest: Equatable { case none, findingOut, restamping(aheadOf: UInt64) }
    private var quest = Quest.none

    package init(list: DocumentID, id: ReplicaID, owner: String) {
        self.list = list
        self.id = id
        clock = HybridClock(replica: id)
        session = SessionWatch(owner: owner, replica: id)
    }

    package var pending: Int { operations.count - Int(acknowledged) }
    package var isSettled: Bool { pending == 0 && quest == .none }

    // MARK: - Doing

    /// Makes an edit and keeps it. Does nothing if the item has been removed in the meantime.
    package mutating func act(
        _ act: Act, on key: EntryKey, _ fields: [FieldChange], now: UInt64, at moment: Int
    ) {
        let dot = Dot(id, UInt64(operations.count) + 1)
        let seen = document.context
        if let latest = document.entries[key]?.shown.latestStamp { clock.observe(latest) }
        let delta: Delta
        if act == .remove {
            delta = document.remove(key, dot: dot)
        } else {
            delta = document.edit(key, fields, dot: dot, stamp: clock.next(now: now))
        }
        guard !delta.isEmpty else { return }
        operations.append(
            Operation(dot: dot, key: key, act: act, seen: seen, madeAt: moment, delta: delta))
        changes.append(fields)
    }

    /// The dot of the next operation. A new item takes its id from it.
    package var nextDot: Dot { Dot(id, UInt64(operations.count) + 1) }

    // MARK: - Syncing

    /// This list's part of a sync request, and the counter of the last operation that it pushes.
    package mutating func part(pushing limit: Int, at moment: Int) -> (
        part: SyncRequest.Part, through: UInt64
    ) {
        guard quest == .none else {
            return (
                SyncRequest.Part(
                    id: list, kind: .list, context: Context(), acknowledgedCounter: acknowledged), 0
            )
        }
        let first = Int(acknowledged)
        let end = min(first + limit, operations.count)
        var delta = Delta(kind: .list)
        for index in first..<max(first, end) {
            if operations[index].sentAt == nil { operations[index].sentAt = moment }
            if let each = operations[index].delta { delta.merge(each) }
        }
        let part = SyncRequest.Part(
            id: list, kind: .list, context: document.context, delta: delta.isEmpty ? nil : delta,
            acknowledgedCounter: acknowledged)
        return (part, delta.isEmpty ? 0 : UInt64(end))
    }

    package enum Outcome: Sendable {
        /// The answer acknowledged this many operations.
        case acknowledged(Int)
        case unconfirmed
        case clockAhead
        case refused(SyncStatus)
    }

    /// Applies an answer.
    ///
    /// - Parameter now: the device's clock, corrected by this answer.
    package mutating func take(
        _ answer: SyncResponse.Part, serverTime: UInt64, now: UInt64, at moment: Int
    ) -> Outcome {
        switch answer.status {
        case .ok: return .acknowledged(joined(answer, now: now, at: moment))
        case .notConfirmed: return .unconfirmed
        case .staleReplica:
            quest = .findingOut
            return .unconfirmed
        case .clockAhead:
            quest = .restamping(aheadOf: serverTime)
            return .clockAhead
        case .forbidden, .gone, .invalid: return .refused(answer.status)
        }
    }

    private mutating func joined(_ answer: SyncResponse.Part, now: UInt64, at moment: Int) -> Int {
        // First: an earlier push whose answer was lost may have arrived before the clock was put back.
        let before = acknowledged
        while acknowledged < operations.count,
            answer.context.contains(operations[Int(acknowledged)].dot)
        {
            operations[Int(acknowledged)].acknowledgedAt = moment
            acknowledged += 1
        }
        if case .restamping(let server) = quest {
            mintAnew(on: answer.delta, aheadOf: server, now: now, at: moment)
        }
        quest = .none
        if let delta = answer.delta { document.merge(delta) }
        session.heard(answer.context, has: document.context)
        return Int(acknowledged - before)
    }

    /// Makes operations again that the server refused because their stamps were in its future, and
    /// all that followed them. They were merged nowhere, so they keep their dots; they are applied
    /// to the list as the server has it.
    private mutating func mintAnew(
        on whole: Delta?, aheadOf server: UInt64, now: UInt64, at moment: Int
    ) {
        let first = operations[Int(acknowledged)...].firstIndex { operation in
            operation.delta?.latestStamp.map { $0.milliseconds > server } ?? false
        }
        guard let first else { return }
        let again = Array(zip(operations[first...], changes[first...]))
        operations.removeSubrange(first...)
        changes.removeSubrange(first...)
        document = Document(kind: .list)
        if let whole { document.merge(whole) }
        for operation in operations[Int(acknowledged)...] {
            operation.delta.map { _ = document.merge($0) }
        }
        clock = HybridClock(replica: id)
        var renamed: [EntryKey: EntryKey] = [:]
        for (operation, fields) in again {
            if case .add = operation.act {
                renamed[operation.key] = EntryKey(.items, EntryID(dot: nextDot))
            }
            act(
                operation.act, on: renamed[operation.key] ?? operation.key, fields, now: now,
                at: moment)
        }
    }

    // MARK: - For the history

    /// The operations acknowledged since the last call.
    package mutating func takeReport() -> [Operation] {
        let fresh = operations[reported..<Int(acknowledged)]
        reported = Int(acknowledged)
        defer { for index in fresh.indices { operations[index].delta = nil } }
        return Array(fresh)
    }

    package mutating func takeViolations() -> [Violation] { session.takeViolations() }
}
