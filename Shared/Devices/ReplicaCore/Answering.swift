internal import ListCRDT
internal import SyncProtocol

/// Turns the consequences of an answer into writes, one document after the other.
struct Answering {
    /// The replica id with which the request was sent. If the device has taken a new one since,
    /// only what does not depend on the id is done.
    let sender: ReplicaID
    let spare: ReplicaID
    let clocks: ClockReading
    var rows: [StoredDocument]
    var writes: SyncWrites

    /// A document may have been read twice. The first is kept up to date.
    private func index(of id: DocumentID) -> Int? { rows.firstIndex { $0.standing.id == id } }

    func row(_ id: DocumentID) -> StoredDocument? { index(of: id).map { rows[$0] } }

    /// The other documents whose operations can be sent under the replica id that they have. They
    /// have to be, before the device takes a new one: only then does the server tell a clone that
    /// their dots, and the ids of their items, are taken.
    func sendable(besides id: DocumentID) -> [DocumentID] {
        rows.compactMap { row($0.standing.id) }
            .filter { $0.pushable > 0 && $0.standing.trouble == nil && $0.standing.id != id }
            .map { $0.standing.id }
    }

    /// Returns the attempt with its verdict.
    mutating func take(_ part: Exchange.Part) -> SyncAttempt {
        var attempt = part.before
        attempt.verdict = .unconfirmed
        guard var answer = part.answer else { return attempt }
        guard let index = index(of: attempt.id) else {
            attempt.verdict = .settled
            return attempt
        }
        if part.sent.returned != nil, let delta = answer.delta, rows[index].isPurged(by: delta) {
            answer = SyncResponse.Part(id: answer.id, status: .forbidden)
        }
        var one = AnsweredDocument(answer, part, rows[index])
        let before = one.stored.waiting
        let consequences = SyncConsequence.read(answer, of: part.sent)
        for consequence in consequences { carryOut(consequence, &one) }
        one.write.standing = one.stored.standing
        one.stored.notice(writes.device.replica)
        rows[index] = one.stored

        attempt = one.attempt
        let isFewer = one.stored.waiting < before
        attempt.verdict = sender == writes.device.replica ? one.verdict(before: before) : .more
        attempt.stampTimeMax = clocks.stampTimeMax
        one.write.endsMoves = !one.stored.standing.isRefused || attempt.verdict == .settled
        writes.documents.append(one.write)
        if answer.status != .ok { attempt.refusal = answer.status }
        if attempt.verdict == .more { attempt.idleRounds += 1 }
        if isFewer || consequences.contains(.tellReturned) { attempt.idleRounds = 0 }
        if isFewer, part.sent.pushedThrough > 0 {
            attempt.portion = attempt.portion.map { min(2 * $0, SyncFormat.operationsMax) }
        }
        return attempt
    }

    private mutating func carryOut(_ consequence: SyncConsequence, _ one: inout AnsweredDocument) {
        switch consequence {
        case .join: one.write.joined = one.answer.delta
        case .acknowledge:
            if one.acknowledge(from: sender), let offset = clocks.offset {
                writes.device.clockOffset = offset
            }
        case .tellReturned: writes.returned.add(one.sent.changes)
        case _ where sender != writes.device.replica: break
        case .findOut: one.stored.standing.takeWhole(.findingOut)
        case .replay: replay(&one)
        case .restamp:
            writes.device.clockOffset = clocks.difference
            writes.device.stamp = clocks.server << 16
            one.stored.standing.takeWhole(.restamping)
        case .fetchAfresh: one.stored.standing.takeWhole(.afresh)
        case .verify: one.verify()
        case .tryAgain: one.stored.standing.wasRefused = true
        case .setAside: one.setAside()
        case .note(let status): one.note(status)
        case .returnLost:
            one.stored.standing.held = one.answer.context
            one.attempt.durableBeforeHeld = one.sent.standing.acknowledged
        }
    }

    /// Compares the outbox with the server's copy and, where the waiting operations cannot be sent
    /// as they are, does them again under new dots.
    private mutating func replay(_ one: inout AnsweredDocument) {
        let standing = one.stored.standing
        guard standing.replay != nil else { return one.write.joined = one.answer.delta }
        let asked = one.sent.standing
        // Another list may have put the clock ahead again.
        if asked.replay == .restamping { writes.device.stamp = clocks.server << 16 }
        var clock = writes.device.clock
        var replay = Replay(
            asked.replay ?? .recognising, acknowledged: asked.acknowledged,
            counter: standing.counter)
        replay.unansweredThrough = one.attempt.unansweredThrough
        replay.acceptsLoss = one.sent.isGuest
        let outcome = replay.outcome(
            of: one.stored.operations, in: one.answer.delta ?? Delta(kind: standing.kind),
            clock: &clock, spare: spare, now: writes.device.now(wallClock: clocks.device))
        guard let outcome else { return }
        if outcome.takesNewReplica {
            guard sendable(besides: standing.id).isEmpty else {
                return one.stored.standing.takeWhole(.findingOut)
            }
            (writes.device.replica, one.stored.standing.counter) = (spare, 0)
            for index in writes.documents.indices { writes.documents[index].standing.counter = 0 }
            for index in rows.indices {
                rows[index].standing.counter = 0
                rows[index].notice(spare)
            }
        }
        writes.device.stamp = clock.next(now: 0).time
        one.take(outcome)
        // Later edits may be ahead again, and the server would refuse these with them.
        if asked.replay == .restamping { one.attempt.portion = max(1, one.stored.waiting) }
    }
}
