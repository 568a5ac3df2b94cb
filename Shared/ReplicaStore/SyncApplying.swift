internal import GRDB
internal import ListCRDT
internal import ReplicaCore
internal import SyncProtocol

/// The server's clock and this device's at the time of an answer, in milliseconds since 1970.
struct ClockReading {
    /// If the two differ by more than this, the device's clock is taken to be wrong.
    static let toleranceMilliseconds: UInt64 = 30_000

    var server: UInt64
    /// When the request was made, by this device's clock.
    var asked: UInt64
    var device: UInt64

    var areTogether: Bool { max(server, device) - min(server, device) < Self.toleranceMilliseconds }

    /// Whether the exchange was short enough for the server's time to be of use.
    var isFresh: Bool { asked <= device && device - asked < Self.toleranceMilliseconds }
}

extension ReplicaWriter {
    /// Applies the server's answer about one document, and returns what is left to do about it.
    ///
    /// - Parameter replica: the replica id with which the request was sent. If this device has
    ///   taken a new id since, only the steps that do not depend on the id are applied.
    mutating func apply(
        _ answer: SyncResponse.Part, of sent: SentPart, from replica: ReplicaID,
        clocks: ClockReading, attempt: SyncAttempt
    ) throws -> SyncMachine.Verdict {
        let before = try pendingSize(of: answer.id).operations
        var attempt = attempt
        let consequences = SyncConsequence.read(answer, of: sent)
        for consequence in consequences {
            switch consequence {
            case .join: if let delta = answer.delta { try join(delta, into: answer.id) }
            case .acknowledge: try acknowledge(answer, of: sent, from: replica, clocks)
            case .tellReturned: returned.add(sent.changes)
            case _ where replica != device.replica: break
            case .findOut: try takeWhole(answer.id, .findingOut)
            case .replay: try replay(answer.id, whole: answer.delta, of: sent)
            case .restamp: try restamp(answer.id, clocks)
            case .verify: try verify(answer, of: sent, &attempt.portion)
            case .tryAgain: try change(answer.id) { $0.wasRefused = true }
            case .setAside: try setAside(answer.id, sent.trouble ?? .invalid, attempt.portion)
            // The server cannot know a list that is still to be pushed.
            case .note where attempt.isPull && sent.acknowledged.isEmpty && before > 0: break
            case .note(let status): try note(status, of: answer.id)
            case .returnLost: try change(answer.id) { $0.held = answer.context }
            }
        }
        let isFewer = try pendingSize(of: answer.id).operations < before
        attempt.note(answer.status, isProgress: isFewer || consequences.contains(.tellReturned))
        if isFewer, sent.pushedThrough > 0 {
            attempt.portion = attempt.portion.map { min(2 * $0, SyncFormat.operationsMax) }
        }
        if replica != device.replica {
            return try work(on: answer.id).map { SyncMachine.Verdict.more($0).after(attempt) }
                ?? .settled
        }
        return try verdict(on: answer, of: sent, before: before, isPull: attempt.isPull)
            .after(attempt)
    }

    private mutating func verdict(
        on answer: SyncResponse.Part, of sent: SentPart, before: Int, isPull: Bool
    ) throws -> SyncMachine.Verdict {
        guard let work = try work(on: answer.id), let row = try row(answer.id) else {
            return .settled
        }
        if answer.status == .notConfirmed { return .unconfirmed(work) }
        let fruitless =
            sent.returned == nil && sent.pushedThrough > 0 && answer.status == .ok
            && work.operations >= before && row.replay == nil
        if fruitless { return .unconfirmed(work) }
        // The server may take back what it has lost. It is asked once in each sync.
        if !isPull, row.held != nil || row.isOffered && sent.returned == nil { return .more(work) }
        // After `staleReplica` the device still lacks what others have done.
        let isOpen =
            !isPull && work.operations > 0 || row.replay != nil || answer.status == .staleReplica
        return !row.isRefused && isOpen ? .more(work) : .settled
    }

    /// A document that may need a new replica id waits until all others have been sent. If nothing
    /// else is left to do at once, it is asked for again later.
    func patient(_ verdicts: [SyncMachine.Verdict]) throws -> [SyncMachine.Verdict] {
        let patient = try verdicts.map { verdict in
            guard case .more(let work) = verdict, try row(work.id)?.replay == .findingOut,
                try hasMoreToSend(than: work.id)
            else { return verdict }
            return .unconfirmed(work)
        }
        let isBusy = patient.contains { if case .more = $0 { true } else { false } }
        return isBusy ? verdicts : patient
    }

    mutating func takeWhole(
        _ id: DocumentID, _ reason: Replay.Reason, after refusal: SyncStatus? = nil
    ) throws {
        try change(id) {
            ($0.trouble, $0.held) = (refusal, nil)
            $0.replay = reason
        }
    }

    private mutating func note(_ status: SyncStatus, of id: DocumentID) throws {
        try change(id) {
            ($0.trouble, $0.held) = (status, nil)
            if $0.replay != .findingOut { $0.replay = nil }
        }
    }

    private mutating func acknowledge(
        _ answer: SyncResponse.Part, of sent: SentPart, from replica: ReplicaID,
        _ clocks: ClockReading
    ) throws {
        let id = answer.id
        let isReplayed = sent.replay != nil || answer.status == .staleReplica
        if isReplayed, try row(id)?.replay != nil { return }  // the replay failed
        var confirmed = 0
        let pushed = sent.pushedThrough > 0 ? try pending(of: id) : []
        for operation in pushed
        where operation.dot.replica == replica && operation.dot.counter <= sent.pushedThrough
            && answer.context.contains(operation.dot)
        {
            try delete(operation)
            confirmed += 1
        }
        try count(acknowledged: confirmed)
        try change(id) {
            $0.acknowledged.formUnion(answer.context)
            ($0.trouble, $0.held, $0.wasRefused) = (nil, nil, false)
            if answer.status == .ok { $0.syncedAtMilliseconds = clocks.device }
        }
        // Remember the difference, so that later offline edits get the right time even if this
        // device's clock is wrong.
        if clocks.areTogether {
            device.clockOffset = 0
        } else if clocks.isFresh {
            device.clockOffset = Int64(clamping: clocks.server) - Int64(clamping: clocks.device)
        }
    }

    func count(acknowledged: Int) throws {
        guard acknowledged > 0 else { return }
        try db.run("UPDATE device SET acknowledged = acknowledged + ?", [acknowledged])
    }

    private mutating func restamp(_ id: DocumentID, _ clocks: ClockReading) throws {
        correctClock(server: clocks.server, wallClock: clocks.device)
        try takeWhole(id, .restamping)
    }
}
