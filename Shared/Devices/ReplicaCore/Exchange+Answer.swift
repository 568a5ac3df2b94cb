package import ListCRDT
package import SyncProtocol

extension Exchange {
    /// Takes the answer, and returns the rows to pass to `writes`.
    package mutating func hear(_ response: SyncResponse) -> [Need] {
        answeredAt = response.serverTimeMilliseconds
        var (needs, mayHaveClone) = ([Need](), false)
        let answered = response.documents.map { $0.id }
        for index in parts.indices {
            let (id, sent) = (parts[index].before.id, parts[index].sent)
            guard let place = answered.firstIndex(of: id) else { continue }
            let answer = response.documents[place]
            parts[index].answer = answer
            let replays = sent.standing.replay != nil || SyncConsequence.isUnknown(answer, to: sent)
            let isWhole = replays || sent.returned != nil
            needs.append(
                Need(
                    id: id, operations: isWhole ? .max : max(1, sent.pushedCount),
                    withEntries: sent.returned != nil && answer.delta != nil))
            mayHaveClone = mayHaveClone || replays
        }
        return mayHaveClone ? needs + [Need(id: nil, operations: 1)] : needs
    }

    /// What the answer changes.
    ///
    /// - Parameters:
    ///   - rows: what `hear` needs, in that order.
    ///   - spare: a new replica id, in case a clone has used the device's.
    package mutating func writes(
        to device: StoredDevice, _ rows: [StoredDocument], wallClock: UInt64, spare: ReplicaID
    ) -> SyncWrites {
        var answering = Answering(
            sender: request.replica, spare: spare,
            clocks: ClockReading(server: answeredAt, asked: askedAt, device: wallClock),
            rows: rows, writes: SyncWrites(device: device))
        for index in rows.indices { answering.rows[index].notice(device.replica) }
        found = []
        for index in parts.indices {
            parts[index].attempt = answering.take(parts[index])
            guard limits.followsShelf, let news = parts[index].answer?.delta, news.kind == .shelf
            else { continue }
            for (key, entry) in news.entries
            where key.collection == .items && !entry.versions.isEmpty {
                if !parts.contains(where: { $0.before.id == key.id }) { found.append(key.id) }
            }
        }
        holdBackClones(answering)
        return answering.writes
    }

    /// A document that may need a new replica id waits until all others have been sent. If nothing
    /// else is left to do at once, it is asked for again later.
    private mutating func holdBackClones(_ answering: Answering) {
        var isBusy = false
        for part in parts where part.attempt.verdict == .more {
            let isFindingOut = answering.row(part.before.id)?.standing.replay == .findingOut
            let others = isFindingOut ? answering.sendable(besides: part.before.id) : []
            isBusy = isBusy || others.isEmpty
            if !isPull { found += others }
        }
        for index in parts.indices where !isBusy && parts[index].attempt.verdict == .more {
            parts[index].attempt.verdict = .unconfirmed
        }
    }
}

/// The server's clock and this device's at the time of an answer, in milliseconds since 1970.
struct ClockReading {
    /// If the two differ by more than this, the device's clock is taken to be wrong.
    private static let toleranceMilliseconds: UInt64 = 30_000

    let server: UInt64
    /// When the request was made, by this device's clock.
    let asked: UInt64
    let device: UInt64

    var stampTimeMax: UInt64 { (server &+ Self.toleranceMilliseconds) << 16 }

    var difference: Int64 { Int64(clamping: server) - Int64(clamping: device) }

    /// What to add to the device's clock from now on, so that offline edits get the right time too.
    /// Nil if the exchange took too long to tell.
    var offset: Int64? {
        if difference.magnitude < Self.toleranceMilliseconds { return 0 }
        return asked <= device && device - asked < Self.toleranceMilliseconds ? difference : nil
    }
}
