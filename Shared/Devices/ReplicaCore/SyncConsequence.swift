package import ListCRDT
package import SyncProtocol

/// What the device knew and asked about one document when it sent a request. The answer is
/// interpreted by it.
package struct SentPart: Hashable, Sendable {
    package let standing: Standing
    /// The highest counter of this replica that is acknowledged.
    let acknowledgedCounter: UInt64
    /// Whether the outbox could be pushed.
    package var isWaiting = false
    package var isGuest = false
    /// The highest counter that was pushed, or 0 if the device only asked.
    package var pushedThrough: UInt64 = 0
    var pushedCount = 0
    /// Set if the device returned what the server has lost.
    package var returned: Return?
    /// What people are told of that, if the server has taken it.
    var changes = ReturnedChanges()

    package enum Return: Hashable, Sendable {
        /// The device asked whether the server takes anything back.
        case offered
        /// It returned what a copy with this context lacks, or a part of that.
        case made(lackedBy: Context, isLast: Bool)
    }

    package init(_ standing: Standing, of replica: ReplicaID) {
        self.standing = standing
        acknowledgedCounter = standing.acknowledged.highest(of: replica)
    }
}

/// What a device has to do after an answer about one document.
///
/// The server may have been restored from a backup, and the device may hold the last copy of what
/// came after it. So nothing that was durable once is emptied, replaced or set aside because the
/// server does not know it. Only an answer that contains all of it can take anything away.
/// A guest's device is the exception, because no server takes its copy back.
package enum SyncConsequence: Hashable, Sendable {
    /// The server knows operations of this replica that it never acknowledged to the device. Ask
    /// for the whole document, to see whether the device made them, or a clone with the same
    /// replica id (a restored backup, for example). If the server has told these operations, a
    /// replay follows that may already settle it.
    case findOut
    /// Merge the answer's delta.
    case join
    /// Add the answer's context to what is known to be durable on two of three shards. Skip this if
    /// the replay before it found that nothing can be done yet.
    case acknowledge
    /// Give the answer's delta to `Replay`: it is the whole document. If there is no delta, the
    /// server has nothing of the document. After `findOut` the reason is `recognising`.
    case replay
    /// The stamps are ahead of the server's clock. Correct the device's clock, ask for the whole
    /// document, and stamp the pending operations again.
    case restamp
    /// A push was refused. Ask for the whole document, to see whether the server still has all that
    /// was durable.
    case verify
    /// The server has all that was durable now. It may have got that back after it refused the push,
    /// so push once more.
    case tryAgain
    /// The server had all that was durable when it refused, so the refusal counts. Take the refused
    /// operations out of the outbox, and keep them where their author sees them.
    case setAside
    /// Keep the document and its pending operations, and note the status. `notConfirmed` means that
    /// the server has lost some operations but still accepts changes. With any other status it
    /// accepts none, and the device only asks until the server has the document again.
    case note(SyncStatus)
    /// The server takes back what it has lost. Return at once what the answer's context lacks.
    case returnLost
    /// The server has lost what a guest's device holds. Ask for the whole document, and do the
    /// pending operations again on that.
    case fetchAfresh
    /// The server has taken what the device returned. Tell the person.
    case tellReturned

    /// Whether the server knows operations of this replica that it never acknowledged to the device.
    static func isUnknown(_ answer: SyncResponse.Part, to sent: SentPart) -> Bool {
        answer.knownCounter > sent.acknowledgedCounter || answer.status == .staleReplica
    }

    package static func read(_ answer: SyncResponse.Part, of sent: SentPart) -> [SyncConsequence] {
        let showsAll = sent.standing.acknowledged.isSubset(of: answer.context)
        let replay = sent.standing.replay
        if isUnknown(answer, to: sent), replay == nil {
            // They may be waiting here. Only the answer to a push tells them as they came.
            let mayWait = sent.isWaiting && answer.knownCounter <= sent.standing.counter
            if mayWait, answer.status == .ok { return [.join] }
            let isTold = answer.status == .staleReplica && answer.delta != nil
            let steps: [SyncConsequence] = isTold ? [.findOut, .replay, .acknowledge] : [.findOut]
            // The return was taken before, with the edits that waited, but its answer was lost.
            if case .made = sent.returned, showsAll { return [.tellReturned] + steps }
            return steps
        }
        if let returned = sent.returned {
            return read(answer, to: returned, of: sent, showsAll: showsAll)
        }
        switch answer.status {
        case .ok: break
        case .gone where replay != nil && showsAll: break  // the server never had it
        case .notConfirmed, .staleReplica: return []
        case .clockAhead: return [.restamp]
        case .forbidden, .gone, .invalid:
            let isJudged = sent.pushedThrough > 0 && (answer.status != .gone || showsAll)
            return [isJudged ? .verify : .note(answer.status)]
        }
        let taken: SyncConsequence = replay == nil ? .join : .replay
        if showsAll {
            guard replay == .afresh else { return [taken, .acknowledge] }
            return sent.standing.wasRefused
                ? [.setAside, taken, .acknowledge] : [taken, .acknowledge, .tryAgain]
        }
        if sent.isGuest { return [taken, .acknowledge] + (replay == nil ? [.fetchAfresh] : []) }
        // The server would refuse the same change again, until it has everything that the change
        // builds on.
        let isRefused = replay == .afresh || sent.standing.trouble == .invalid
        let lack: SyncStatus =
            isRefused ? .invalid : replay == .restamping ? .gone : .notConfirmed
        // Who may have a clone cannot go on until the server has everything again.
        return [taken, .acknowledge, .note(lack)]
            + (replay == .findingOut ? [.returnLost] : [])
    }

    /// A refused return takes nothing away: the trouble stays as it was, and the device offers
    /// again at the next sync.
    private static func read(
        _ answer: SyncResponse.Part, to returned: SentPart.Return, of sent: SentPart, showsAll: Bool
    ) -> [SyncConsequence] {
        let trouble = sent.standing.trouble ?? .notConfirmed
        // A server that has taken nothing does not get the same again.
        let (takesMore, isLast) =
            switch returned {
            case .offered: (answer.status == .ok, true)
            case .made(let held, let isLast):
                (answer.status == .ok && !answer.context.isSubset(of: held), isLast)
            }
        let isWhole = showsAll && (isLast || !takesMore)
        // After the last part the server has everything, unless it has not taken it.
        let isTaken = returned != .offered && takesMore && (showsAll || !isLast)
        let told: [SyncConsequence] = isTaken ? [.tellReturned] : []
        // What the answer tells of this replica may be a clone's.
        if sent.standing.replay != nil {
            // A server that has the document again is asked for the whole of it.
            let trouble = trouble == .gone && answer.status != .gone ? .notConfirmed : trouble
            return told
                + (isWhole ? [.findOut] : [.note(trouble)] + (takesMore ? [.returnLost] : []))
        }
        switch answer.status {
        case .ok, .invalid: if isWhole { return told + [.join, .acknowledge] }
        case .notConfirmed, .staleReplica: return []
        case .clockAhead: return [.note(trouble)]
        case .forbidden, .gone: return [.note(answer.status)]
        }
        // A server that has taken a part may now take the pushes that it refused, and one that shows
        // the list no longer forbids it.
        let hasTakenPart = trouble == .invalid && returned != .offered && takesMore
        let isLetIn = trouble == .forbidden && !answer.context.isEmpty
        return told + [
            .join, .acknowledge, .note(hasTakenPart || isLetIn ? .notConfirmed : trouble),
        ]
            + (takesMore ? [.returnLost] : [])
    }
}

extension Context {
    /// Adds the operations of a received delta to those known to be durable. If the delta has
    /// operations of this replica, it adds nothing: they may be a clone's, and only answers to a
    /// sync tell about them.
    package func acknowledging(_ delta: Delta, at replica: ReplicaID) -> Context {
        let told = delta.context
        return told.highest(of: replica) == 0 ? union(told) : self
    }
}
