internal import ListCRDT
internal import SyncProtocol

/// A document while the answer about it is carried out.
struct AnsweredDocument {
    let answer: SyncResponse.Part
    let sent: SentPart
    var attempt: SyncAttempt
    var stored: StoredDocument
    var write: DocumentWrites

    init(_ answer: SyncResponse.Part, _ part: Exchange.Part, _ stored: StoredDocument) {
        (self.answer, sent, attempt, self.stored) = (answer, part.sent, part.before, stored)
        write = DocumentWrites(standing: stored.standing)
    }

    /// Takes operations out of the outbox. They are given in its order.
    private mutating func remove(_ leaving: [PendingOperation]) {
        var next = leaving[...]
        stored.operations = stored.operations.filter {
            $0.sequence != next.first?.sequence || next.popFirst() == nil
        }
        stored.waiting -= leaving.count
        write.removed += leaving
    }

    /// Returns false, and does nothing, if the replay before it could not be carried out.
    mutating func acknowledge(from sender: ReplicaID) -> Bool {
        let isReplayed = sent.standing.replay != nil || answer.status == .staleReplica
        if isReplayed, stored.standing.replay != nil { return false }
        let (through, durable) = (sent.pushedThrough, answer.context)
        let delivered = stored.operations.filter {
            $0.dot.replica == sender && $0.dot.counter <= through && durable.contains($0.dot)
        }
        remove(delivered)
        write.deliveredCount += delivered.count
        write.isCurrent = answer.status == .ok
        stored.standing.acknowledged.formUnion(durable)
        (stored.standing.trouble, stored.standing.held) = (nil, nil)
        stored.standing.wasRefused = false
        return true
    }

    mutating func note(_ status: SyncStatus) {
        // The server cannot know a list that is still to be pushed.
        if attempt.isPull, sent.standing.acknowledged.isEmpty, stored.waiting > 0 { return }
        stored.standing.note(status)
    }

    mutating func take(_ outcome: Replay.Outcome) {
        write.deliveredCount += outcome.delivered.count
        stored.standing.replay = nil
        remove(outcome.redone == nil ? outcome.delivered : stored.operations)
        guard let redone = outcome.redone else { return write.joined = answer.delta }
        write.redone = redone
        (stored.operations, stored.waiting) = (redone.operations, redone.operations.count)
        stored.standing.context = redone.document.context
        stored.standing.counter = redone.counter
        if sent.isGuest {
            stored.standing.acknowledged = stored.standing.acknowledged.intersection(answer.context)
        }
    }

    // MARK: Refused pushes

    /// Whether the server refused a whole push because of one operation. Otherwise it would take
    /// none of them.
    private func isForOne(_ status: SyncStatus) -> Bool {
        status == .invalid || status == .forbidden && stored.isEditor
    }

    /// First finds the operation that caused the refusal by pushing fewer of them. Then asks for the
    /// whole document, to see whether the server still has all that was durable.
    mutating func verify() {
        attempt.lacksRoom = answer.lacksRoom
        if isForOne(answer.status) {
            attempt.portion = max(stored.pushedMin, sent.pushedCount / 2)
            if sent.pushedCount > stored.pushedMin { return }
        }
        stored.standing.takeWhole(.afresh, after: answer.status)
    }

    /// Without a portion, an earlier sync has looked for the refused operation. Then nothing is set
    /// aside, and pushing again finds it.
    mutating func setAside() {
        write.refusal = sent.standing.trouble ?? .invalid
        let count = isForOne(write.refusal) ? attempt.portion ?? 0 : .max
        remove(
            attempt.lacksRoom ? needingRoom(after: count) : Array(stored.operations.prefix(count)))
        write.setAside = write.removed.filter { !$0.key.collection.isBookkeeping }
        // The copy of a move is not made again: its item stays where it was.
        write.waitingForRoom = write.setAside.filter { attempt.lacksRoom && !$0.intent.adopts }
    }

    /// The refused operations, the later ones that need as much room, and all that build on these.
    /// Ticks and removals go on.
    private func needingRoom(after count: Int) -> [PendingOperation] {
        let isUsedUp = stored.operations.first?.isLarge == false
        var (found, dots): ([PendingOperation], Context) = ([], Context())
        for operation in stored.operations
        where found.count < count || operation.isLarge || isUsedUp && !operation.intent.removes
            || !operation.replaced.isDisjoint(with: dots)
        {
            found.append(operation)
            dots.insert(operation.dot)
        }
        return found
    }

    // MARK: What is left to do

    /// - Parameter before: how many operations waited before the answer.
    func verdict(before: Int) -> SyncAttempt.Verdict {
        let standing = stored.standing
        let isFruitless = sent.pushedCount > 0 && answer.status == .ok && stored.pushable >= before
        let isHeldBack = isFruitless && !SyncConsequence.isUnknown(answer, to: sent)
        if answer.status == .notConfirmed || isHeldBack { return .unconfirmed }
        // The server may take back what it has lost. It is asked once in each sync.
        let returns = standing.held != nil || stored.isOffered && sent.returned == nil
        if !attempt.isPull, returns || stored.pushable > 0 { return .more }
        // After `staleReplica` the device still lacks what others have done.
        let lacks = standing.replay != nil || answer.status == .staleReplica
        return lacks && !standing.isRefused ? .more : .settled
    }
}
