internal import ListCRDT
internal import ReplicaCore

/// Applies the outcome of a replay. A replay compares the outbox with the server's copy of a
/// document and, where the waiting operations cannot be sent as they are, does them again under new
/// dots.
extension ReplicaWriter {
    /// - Parameter sent: the request that `whole` answers.
    mutating func replay(_ id: DocumentID, whole: Delta?, of sent: SentPart) throws {
        let row = try require(id)
        let delta = whole ?? Delta(kind: row.kind)
        guard row.replay != nil else { return try join(delta, into: id) }
        let waiting = try pending(of: id)
        let spare = ReplicaID.random(of: user)
        let replay = Replay(
            sent.replay ?? .recognising, acknowledged: sent.acknowledged, counter: row.counter)
        var clock = clock
        let found = replay.outcome(of: waiting, in: delta, clock: &clock, spare: spare, now: now)
        guard let outcome = found else { return }
        if outcome.takesNewReplica, try hasMoreToSend(than: id) {
            return try takeWhole(id, .findingOut)
        }
        self.clock = clock
        for operation in outcome.delivered { try delete(operation) }
        try count(acknowledged: outcome.delivered.count)
        if outcome.takesNewReplica { try takeNewReplica(spare) }
        try change(id) { $0.replay = nil }
        guard let redone = outcome.redone else { return try join(delta, into: id) }
        for operation in waiting { try delete(operation) }
        try put(redone, in: id)
        try redirectDepartures(to: id, from: waiting, to: redone.operations)
    }

    /// Replaces the stored document and its part of the outbox.
    private mutating func put(_ redone: Replay.Redone, in id: DocumentID) throws {
        try clear(id)
        var row = try require(id)
        row.context = redone.document.context
        row.counter = redone.counter
        let keys = Array(redone.document.entries.keys) + Array(redone.document.hidden.keys)
        for key in keys.sorted() { try put(redone.document[key], at: key, in: &row) }
        keep(row)
        for operation in redone.operations { try record(operation, of: id) }
    }
}
