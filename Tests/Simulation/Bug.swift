internal import ListCRDT
internal import Ring

/// Mistakes that lose edits on purpose. They show that the simulator notices them.
package enum Bug: String, CaseIterable, Sendable {
    /// A write is confirmed after one commit.
    case oneCommit = "one-commit"
    /// A read believes the first shard that answers.
    case oneVoter = "one-voter"
    /// Mending a shard tells it that an item's removal has happened, but not what it removed.
    case forgottenRemoval = "forgotten-removal"
    /// A shard answers a write before its transaction is committed.
    case earlyAnswer = "early-answer"
    /// A shard that returned to an older state votes in reads before it was joined with the others.
    case behindVotes = "behind-votes"
    /// A worker goes on with what it remembers when its tables have returned to an older state, and
    /// writes new contexts over old rows.
    case keptMemory = "kept-memory"
    /// A shard says that it was mended, and was not.
    case blindMend = "blind-mend"
    /// Restored shards take nothing back from devices.
    case noReturns = "no-returns"
    /// A change of the ring leaves out a stage.
    case noWriteBoth = "no-write-both"
    case noReadNew = "no-read-new"
    case noUseNew = "no-use-new"
    case noCleanUp = "no-clean-up"
    /// Shards go on serving older epochs after the table of the first, second or third stage.
    case noFirstBarrier = "no-first-barrier"
    case noSecondBarrier = "no-second-barrier"
    case noThirdBarrier = "no-third-barrier"
    /// A newcomer is not filled.
    case noFill = "no-fill"
    /// Nobody sees to it that the new replica set is whole.
    case notWhole = "not-whole"
    /// Shards accept any table that a coordinator proposes.
    case noMajority = "no-majority"
    /// A new shard is taken for a restored one.
    case newIsRestored = "new-is-restored"
    /// Newcomers do not take the returns that the old replica set would have taken.
    case noHeirs = "no-heirs"
    /// A backup counts although the ring has changed meanwhile.
    case blindBackup = "blind-backup"
    /// A change waits for a dead server for ever.
    case endlessPatience = "endless-patience"
    /// A change goes on without a shard that is only slow.
    case noPatience = "no-patience"
    /// A shard that comes back keeps what has moved away meanwhile.
    case noLeftovers = "no-leftovers"

    /// Whether it shows only if a server dies.
    var isOfDeaths: Bool { self == .endlessPatience || self == .noLeftovers }

    /// Whether it shows only if the ring changes.
    package var isOfChanges: Bool { Self.allCases.drop { $0 != .noWriteBoth }.contains(self) }

    /// False for schedules in which it shows seldom or never.
    func canShow(in schedule: Schedule) -> Bool {
        switch self {
        case .noHeirs: schedule.restoresAll
        case .blindBackup:
            schedule.has(.backUpRing)
                && schedule.has(.change(target: RingLayout.targetCount - 1, groupSize: 256))
        case .noPatience:
            schedule.steps.contains {
                if case .fault(.down, 1_000...) = $0.deed { true } else { false }
            }
        case .noMajority: schedule.has(.rivals)
        case .noReadNew, .noFirstBarrier, .noSecondBarrier, .noThirdBarrier:
            schedule.has(.slowOrders)
        default: true
        }
    }

    private var skippedStage: RingChange.Stage? {
        [.noWriteBoth: .writeBoth, .noReadNew: .readNew, .noUseNew: .useNew, .noCleanUp: .cleanUp][
            self]
    }

    func successor(of table: PlacementTable) -> PlacementTable {
        let next = table.advanced()
        return next.change != nil && next.change?.stage == skippedStage ? next.advanced() : next
    }

    var stagesWithoutBarrier: [RingChange.Stage] {
        switch self {
        case .noFirstBarrier: [.writeBoth]
        case .noSecondBarrier: [.readNew]
        case .noThirdBarrier: [.useNew, .cleanUp]
        default: []
        }
    }

    /// Whether shards say that they have no documents, so that nothing is joined in this stage.
    func hidesDocuments(in stage: RingChange.Stage?) -> Bool {
        self == .noFill && stage == .writeBoth || self == .notWhole && stage == .useNew
    }

    /// The vote of a shard that remembers nothing but this ballot.
    static func vote(for payload: ChangePayload) -> Vote {
        var vote = Vote()
        if case .accept(let proposal, _) = payload.order {
            vote.promise(proposal.ballot, after: payload.table.epoch)
        }
        return vote
    }

    /// The quorums that a router believes in. With the bug `oneCommit`, the first router has it and
    /// gets all writes.
    func configuration(ofRouter router: Int) -> QuorumConfiguration {
        switch self {
        case .oneCommit where router == 0:
            (try? QuorumConfiguration(n: 1, w: 1, r: 1)) ?? .standard
        case .oneVoter: (try? QuorumConfiguration(n: 2, w: 2, r: 1)) ?? .standard
        default: .standard
        }
    }

    /// What a router sends in the place of this message.
    func altered(_ kind: MessageKind, _ part: MessagePart) -> MessagePart {
        guard self == .forgottenRemoval, kind == .mend,
            var payload = try? WritePayload(decoding: part.payload)
        else { return part }
        payload.operations = payload.operations.map { operation in
            guard operation.delta.isRemoval(at: operation.key) else { return operation }
            return LoggedOperation(
                dot: operation.dot, key: operation.key, author: operation.author,
                atMilliseconds: operation.atMilliseconds,
                delta: EntryDelta(covered: operation.delta.covered))
        }
        return part.with(payload: payload.encoded)
    }
}
