package import ListCRDT

/// Compares the outbox of a device with the server's whole document, and does again what the server
/// does not have. It also notices clones: a restored backup or a copied profile makes operations
/// under the same replica id as the device, and with the same dots.
///
/// Pending operations keep their dots and stamps if possible. Otherwise they are made again with
/// new dots, in the same order, on top of the server's document. Their stamps keep the old times,
/// so that an old rename does not win over a later one, unless they are in the future. The
/// device's storage carries out the outcome in one transaction.
///
/// A server that lacks operations which were durable before has lost data. Its document then
/// replaces nothing on the device: it is merged, and pending operations stay as they are.
package struct Replay {
    package enum Reason: UInt8, Sendable {
        /// The server knows operations of this replica that it never acknowledged to the device.
        /// Find out whether the device made them, or a clone.
        case findingOut = 1
        /// The stamps were ahead of the server's clock, and operations get new ones.
        case restamping = 2
        /// The server refused a push. If that was right, the refused operations are set aside
        /// first, and the device continues from the server's document.
        case afresh = 3
        /// The server has told what it knows of this replica beyond what it acknowledged. If
        /// exactly that waits in the outbox, only an answer was lost. The whole document cannot
        /// show that if others have removed it since.
        case recognising = 4
    }

    package struct Outcome {
        /// Operations that the server already has. They leave the outbox.
        package var delivered: [PendingOperation]
        /// A clone has used the device's replica id too, so the device makes new operations under a
        /// new one.
        package var takesNewReplica: Bool
        /// What replaces the device's document. If nil, pending operations stay as they are, and
        /// the server's document is to be merged.
        package var redone: Redone?
    }

    /// The server's document with the pending operations done again. It replaces the device's
    /// document.
    package struct Redone: Sendable {
        package var document: Document
        /// The highest counter that the replica has used in it.
        package var counter: UInt64
        /// The new outbox. Each operation has the sequence number of the one that it replaces.
        package var operations: [PendingOperation]
    }

    private let reason: Reason
    private let acknowledged: Context
    private let counter: UInt64
    /// As in `SyncAttempt`.
    package var unansweredThrough: UInt64 = 0
    /// Whether the server's document replaces the device's even if it lacks durable operations.
    package var acceptsLoss = false

    /// - Parameters:
    ///   - acknowledged: what the server last said is durable, before this answer.
    ///   - counter: the highest that the device's replica has used in the document.
    package init(_ reason: Reason, acknowledged: Context, counter: UInt64) {
        (self.reason, self.acknowledged, self.counter) = (reason, acknowledged, counter)
    }

    /// Nil if pending operations need new dots, but the server lacks durable operations on top of
    /// which they would have to be done again. Then nothing can be done yet. With the reason
    /// `recognising`, nil if the device did not make all that the server has told.
    ///
    /// - Parameters:
    ///   - whole: all that the server has of the document, or has told.
    ///   - clock: the device's clock. Afterwards it belongs to the replica id that the device uses
    ///     from now on.
    ///   - spare: the replica id to take if a clone has used the device's.
    ///   - now: milliseconds since 1970, by the corrected clock.
    package func outcome(
        of pending: [PendingOperation], in whole: Delta, clock: inout HybridClock, spare: ReplicaID,
        now: UInt64
    ) -> Outcome? {
        let replica = clock.replica
        if reason == .recognising { return recognised(of: pending, by: replica, in: whole) }
        var server = Document(kind: whole.kind)
        server.merge(whole)
        let delivery = Delivery(of: pending, in: server)
        let ours = acknowledged.union(delivery.underOwnDots)
        let isTwofold = server.context.highest(of: replica) > ours.highest(of: replica)
        let stands = !isTwofold && delivery.dotsStand(for: replica)
        let showsAll = acknowledged.isSubset(of: server.context)
        let startsOver = acceptsLoss && !showsAll
        guard stands || showsAll || startsOver else { return nil }
        var outcome = Outcome(delivered: delivery.there, takesNewReplica: isTwofold)
        if let latest = whole.latestStamp { clock.observe(latest) }
        if isTwofold {
            clock = StoredDevice(replica: spare, stamp: clock.next(now: now).time).clock
        }
        if stands, !startsOver, reason == .findingOut || !showsAll { return outcome }

        let minted = max(isTwofold ? 0 : counter, server.context.highest(of: clock.replica))
        var again = Again(
            server: server, restamping: reason == .restamping, ours: ours,
            lost: acknowledged.subtracting(server.context), renamed: delivery.renamed,
            counter: minted, document: server)
        for operation in delivery.rest { again.mint(operation, &clock, now: now) }
        outcome.redone = Redone(
            document: again.document, counter: again.counter, operations: again.operations)
        return outcome
    }

    /// On a busy list the server also tells what others have done during its read. That may have
    /// replaced the device's versions, and then only their dots and their entry are left to compare.
    /// Without its log only the dots are left, which suffices for a push that got no answer.
    private func recognised(of pending: [PendingOperation], by replica: ReplicaID, in told: Delta)
        -> Outcome?
    {
        let known = told.context
        let same = pending.filter { known.contains($0.dot) }
        let made = Delta(told.kind, joining: same)
        let ended = known.highest(of: replica) <= unansweredThrough ? told.loose : Context()
        let isAlike = made.entries.allSatisfy { key, ours in
            let theirs = told[key] ?? EntryDelta(covered: Context())
            if theirs.covered == ours.covered { return theirs == ours }
            return ours.covered.subtracting(theirs.covered).isSubset(of: ended)
                && theirs.versions.allSatisfy {
                    ours.versions.contains($0) || !ours.covered.contains($0.dot)
                }
        }
        let isAll = known.dots(of: replica).isSubset(of: acknowledged.union(made.context))
        return isAlike && isAll && !same.isEmpty
            ? Outcome(delivered: same, takesNewReplica: false) : nil
    }
}

extension Delivery {
    /// Whether every operation was delivered, or can still be sent, under the dot that it has.
    fileprivate func dotsStand(for replica: ReplicaID) -> Bool {
        there.allSatisfy { underOwnDots.contains($0.dot) }
            && rest.allSatisfy { $0.dot.replica == replica }
    }
}

/// The state of a replay while it does the operations of an outbox again, one after the other.
private struct Again {
    let server: Document
    let restamping: Bool
    /// The operations in `server` that the device knows as its own, or was told of before.
    let ours: Context
    /// The durable operations that `server` lacks.
    let lost: Context
    /// New keys of items whose id has changed, because a clone has created them as its own, or may
    /// use the same id for another item.
    var renamed: [EntryKey: EntryKey]
    var counter: UInt64
    var document: Document
    var minted = Context()
    var operations: [PendingOperation] = []

    mutating func mint(_ operation: PendingOperation, _ clock: inout HybridClock, now: UInt64) {
        let dot = Dot(clock.replica, counter + 1)
        let key = key(of: operation, dot)
        guard let intent = intent(of: operation, on: document.entry(key)) else { return }
        minted.insert(dot)
        let kept = restamping && operation.stampTime >> 16 > now ? nil : operation.stampTime
        guard
            let done = document.perform(
                intent, on: key, dot: dot, &clock, stampTime: kept, now: now)
        else { return }
        counter = dot.counter
        operations.append(
            PendingOperation(
                sequence: operation.sequence, dot: dot, key: key, intent: intent, delta: done.delta,
                stampTime: done.stamp.time, atMilliseconds: operation.atMilliseconds))
    }

    /// The entry to change. An item that the operation created gets a new id if a clone has used
    /// the same dots, or may use them, to create other items. The replica id that they have in
    /// common may be one that the device has given up already, because of another document.
    private mutating func key(of operation: PendingOperation, _ dot: Dot) -> EntryKey {
        let (key, replica) = (operation.key, operation.dot.replica)
        let isTwofold = server.context.highest(of: replica) > ours.highest(of: replica)
        // With a wrong stamp it could not be sent first, to tell the clone that the id is taken.
        let isUnsent = restamping && replica != dot.replica
        if operation.makesItem, isTwofold || isUnsent || server.context.contains(operation.dot) {
            renamed[key] = EntryKey(.items, operation.idApartFromDot)
        }
        return renamed[key] ?? key
    }

    /// What to do now for the effect that was meant then. Nil if there is nothing to do: the entry
    /// to remove is gone already, or a concurrent edit outlives the removal.
    private func intent(of operation: PendingOperation, on entry: Entry?) -> Intent? {
        switch (operation.intent, entry) {
        case (.remove, let entry?), (.removeAsOf, let entry?):
            var seen = operation.replaced.union(minted)
            // In the place of a lost version, the server has one that came before it.
            if !operation.replaced.isDisjoint(with: lost) { seen.formUnion(ours) }
            return entry.versions.allSatisfy { seen.contains($0.dot) } ? .remove : nil
        case (.remove, nil), (.removeAsOf, nil):
            return nil
        case (.change, let entry) where operation.intent.removes:
            // What the server has beyond the removal's own version is an edit that it has not seen.
            let seen = Entry(versions: operation.version.map { [$0] } ?? [])
            let isOutlived = server.entry(operation.key)?.hasEdits(beyond: seen) == true
            return entry == nil || isOutlived ? nil : operation.intent
        case (.change(let changes), nil) where changes.contains(.countsNoEdit):
            return nil
        case (.change(let changes), nil):
            if case .adopt = changes.first { return operation.intent }
            // The item is new, or somebody removed it who had not seen this edit. The edit outlives
            // the removal, so it brings back the whole item. Its earlier fields keep their stamps and
            // counts, so that it still merges with its copy on another list.
            let isEdit = restamping && !operation.replaced.isEmpty
            return operation.version.map {
                .change(isEdit ? [.adopt([$0.fields])] : $0.fields.asChanges)
            }
        case (.change, _?):
            return operation.intent
        }
    }
}

extension Fields {
    /// The changes that produce these fields in an empty entry.
    var asChanges: [FieldChange] {
        registers.filter { $0.field != .removed }.map { .set($0.field, $0.content.value) }
            + toldCounters.flatMap { slot -> [FieldChange] in
                let opened = FieldChange.setTarget(slot.field, slot.content.target)
                return slot.content.acquired == 0
                    ? [opened] : [opened, .add(slot.field, slot.content.acquired)]
            }
    }
}
