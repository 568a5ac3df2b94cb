package import ListCRDT
package import SyncProtocol

/// One request and its answer. The host reads the rows that it needs in one transaction, and
/// sends `request`. Then it reads what `hear` needs and stores `writes`, in another. Each of the
/// two may be repeated from its beginning.
///
/// Documents are packed in their order. One with many operations takes at most half of a request
/// while others wait.
package struct Exchange: Sendable {
    /// What has to be remembered of a document until the answer.
    struct Part {
        let before: SyncAttempt
        /// The same after the answer.
        var attempt: SyncAttempt
        var sent: SentPart
        var answer: SyncResponse.Part?
    }

    let number: Int
    let attempts: [SyncAttempt]
    let limits: SyncLimits
    package let timeoutMilliseconds: UInt64
    package internal(set) var request = SyncRequest(replica: ReplicaID(rawValue: 0), documents: [])
    /// How many of the attempts are packed, or have no document.
    var lookedAt = 0
    var parts: [Part] = []
    /// Other documents that the answer makes it necessary to sync.
    var found: [DocumentID] = []
    /// When the request was packed, by the device's clock, and answered, by the server's.
    var askedAt: UInt64 = 0
    var answeredAt: UInt64 = 0
    var room = (operations: 0, bytes: 0)

    var isPull: Bool { attempts.allSatisfy { $0.isPull } }

    /// Returns the rows to pass to `pack`.
    package mutating func begin(as replica: ReplicaID, wallClock: UInt64) -> Need? {
        request = SyncRequest(replica: replica, documents: [])
        (lookedAt, parts, askedAt) = (0, [], wallClock)
        room = (limits.operations, limits.bytes)
        return need
    }

    /// Returns the rows to pass next, or nil if the request is ready.
    ///
    /// - Parameter rows: nil if the device has no such document.
    package mutating func pack(_ rows: StoredDocument?) -> Need? {
        let attempt = attempts[lookedAt]
        if var stored = rows {
            stored.notice(request.replica)
            if !attempt.isPull, stored.standing.held != nil, stored.entries == nil {
                return Need(id: attempt.id, operations: .max, withEntries: true)
            }
            guard add(attempt, stored) else { return nil }
        }
        lookedAt += 1
        return need
    }

    private var need: Need? {
        guard lookedAt < attempts.count, room.bytes > 0 else { return nil }
        let attempt = attempts[lookedAt]
        return Need(id: attempt.id, operations: attempt.isPull ? 1 : max(2, share(of: attempt)))
    }

    private var divisor: Int { lookedAt + 1 < attempts.count ? 2 : 1 }

    private func share(of attempt: SyncAttempt) -> Int {
        min(attempt.portion ?? .max, room.operations, limits.operations / divisor)
    }

    /// Returns false if the document has to wait for the next request.
    private mutating func add(_ attempt: SyncAttempt, _ stored: StoredDocument) -> Bool {
        let standing = stored.standing
        var sent = SentPart(standing, of: request.replica)
        sent.isWaiting = stored.pushable > 0 && standing.held == nil
        sent.isGuest = stored.isGuest
        var asked = SyncRequest.Part(
            id: standing.id, kind: standing.kind,
            context: standing.replay == nil ? standing.context : Context(),
            acknowledgedCounter: sent.acknowledgedCounter)
        if attempt.isPull {
        } else if let held = standing.held {
            guard room.bytes >= limits.bytes / 4 else { return false }
            giveBack(stored, lackedBy: held, attempt, &asked, &sent)
        } else if stored.pushable > 0 {
            guard let pushed = claim(stored, most: share(of: attempt)) else { return false }
            asked.delta = Delta(standing.kind, joining: pushed)
            (sent.pushedCount, sent.pushedThrough) = (pushed.count, pushed.last?.dot.counter ?? 0)
        } else if stored.isOffered {
            (asked.delta, asked.isReturn) = (Delta(kind: standing.kind), true)
            sent.returned = .offered
        }
        // Who may have a clone cannot tell what was acknowledged to which of the two.
        if asked.isReturn, standing.replay != nil { asked.acknowledgedCounter = .max }
        room.bytes -= asked.context.encoded().count
        request.documents.append(asked)
        parts.append(Part(before: attempt, attempt: attempt, sent: sent))
        return true
    }

    /// The oldest operations that fit, or nil if too few do. A delta may count as several, because
    /// it covers the earlier operations that it replaced.
    private mutating func claim(_ stored: StoredDocument, most: Int) -> [PendingOperation]? {
        var (taken, weight, bytes) = ([PendingOperation](), 0, 0)
        let bytesMax = min(room.bytes, limits.bytes / divisor)
        for operation in stored.operations {
            let more = Int(clamping: operation.delta.operationCount(of: operation.dot.replica))
            let size = operation.delta.encoded().count
            if taken.count >= stored.pushedMin, more > most - weight || bytes + size > bytesMax {
                break
            }
            taken.append(operation)
            (weight, bytes) = (weight + more, bytes + size)
        }
        guard parts.isEmpty || weight <= room.operations else { return nil }
        room = (room.operations - weight, room.bytes - bytes)
        if taken.count < stored.waiting { Self.leaveUnfinished(&taken, keeping: stored.pushedMin) }
        return taken
    }

    /// An entry changes its collection in a run of operations: adoptions, and then a removal. Other
    /// devices would mend a run that is cut, and their edit would outlive that removal.
    private static func leaveUnfinished(_ taken: inout [PendingOperation], keeping least: Int) {
        var count = taken.count
        while count > 0, taken[count - 1].intent.adopts,
            taken[count - 1].key.id == taken[taken.count - 1].key.id
        {
            count -= 1
        }
        while count >= least, taken.count > count { taken.removeLast() }
    }

    /// Returns to the server a part of what it has lost. That includes what waits in the outbox,
    /// unless that may need new dots or stamps.
    private mutating func giveBack(
        _ stored: StoredDocument, lackedBy held: Context, _ attempt: SyncAttempt,
        _ asked: inout SyncRequest.Part, _ sent: inout SentPart
    ) {
        let (standing, bytesMax) = (stored.standing, min(room.bytes, ReturnPart.bytesMax))
        let document = stored.document
        let waiting = Delta(standing.kind, joining: stored.operations)
        // Without a waiting edit, the lost version that it has replaced would seem removed. Who has
        // a wrong clock rather waits for another device, or for the time of its stamps.
        let lost = standing.acknowledged.subtracting(held)
        let leavesOut =
            stored.operations.contains { $0.stampTime > attempt.stampTimeMax }
            && waiting.entries.allSatisfy { $0.value.replaced.isDisjoint(with: lost) }
        let returned =
            standing.replay == nil && !leavesOut
            ? ReturnPart(of: document, lackedBy: held, bytesMax: bytesMax)
            : ReturnPart(
                of: document, lackedBy: held, durable: standing.acknowledged, waiting: waiting,
                bytesMax: bytesMax)
        (asked.context, asked.delta, asked.isReturn) = (standing.context, returned.delta, true)
        room.bytes -= returned.delta.encoded().count
        sent.returned = .made(lackedBy: held, isLast: returned.isLast)
        sent.pushedThrough = standing.counter
        sent.changes = ReturnedChanges(
            in: returned.delta, lackedBy: held,
            durable: attempt.durableBeforeHeld ?? standing.acknowledged)
    }
}
