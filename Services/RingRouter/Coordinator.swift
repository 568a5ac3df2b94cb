internal import Ring

/// Does the work of one epoch of a change, and has the next table decided. Pure.
///
/// 1. Fence: send the table to all shards, until the stage's barrier is passed (`StageRules`).
/// 2. Fill newcomers, or let the shards that have left delete their copies.
/// 3. Fence again after a fill. A shard with another owner may have been restored meanwhile.
/// 4. Decide the next table (`Decision`).
///
/// Whatever fails begins anew after a pause. Every step may be repeated, also by another coordinator
/// at the same time.
final class Coordinator {
    enum Event {
        case answered(ShardID, ShardStanding)
        /// The survey for `fill` has ended.
        case joined(SurveyReport)
        case alarm
    }

    enum Effect {
        /// Send these orders. Answers to earlier ones are no longer wanted.
        case ask([(ShardID, ChangePayload.Order)])
        case fill(SurveyScope)
        /// Send an alarm after this time, and none of those that were asked for before.
        case wait(milliseconds: UInt64)
        case awaiting([ShardID])
        /// These shards have not answered, although quorums have.
        case silent([ShardID])
        case decided(PlacementTable)
        /// Shards have the table, and nothing else is to be done.
        case rest
    }

    private static let answerMilliseconds: UInt64 = 2_000
    /// How much longer the other shards are waited for, once a barrier is passed.
    private static let graceMilliseconds: UInt64 = 100
    private static let retryMilliseconds: UInt64 = 500
    private static let portionPauseMilliseconds: UInt64 = 20

    private enum Phase {
        case fencing
        case filling(StageRules)
        case checking(StageRules)
        case bequeathing
        case cleaning([ShardID])
        case pausing(thenCleaning: [ShardID])
        case deciding(Decision)
        case failed
    }

    let table: PlacementTable
    /// The table that an operator asks for.
    let requested: PlacementTable?
    private let successor: (PlacementTable) -> PlacementTable
    private let configuration: QuorumConfiguration
    /// The highest one that was seen.
    private(set) var ballot: Ballot
    private var phase = Phase.failed
    private var unanswered: Set<ShardID> = []
    private var answers: [ShardID: ShardStanding] = [:]
    private var absent: Set<ShardID> = []
    private var lost: Set<ShardID> = []
    /// When the next alarm is wanted. The core keeps it, so that earlier alarms can be told apart.
    var wakesAt: UInt64 = 0

    init(
        _ table: PlacementTable, requested: PlacementTable?, ballot: Ballot,
        configuration: QuorumConfiguration, successor: @escaping (PlacementTable) -> PlacementTable
    ) {
        (self.table, self.requested, self.ballot) = (table, requested, ballot)
        (self.configuration, self.successor) = (configuration, successor)
    }

    /// The first event is an alarm.
    func handle(_ event: Event, absent: Set<ShardID>, lost: Set<ShardID>) -> [Effect] {
        (self.absent, self.lost) = (absent, lost)
        switch (phase, event) {
        case (.failed, .alarm): return requested.map(propose) ?? fence(.fencing)
        case (.filling(let rules), .joined(let report)):
            return report.isWhole ? fence(.checking(rules)) : fail(awaiting: report.shardsUnseen)
        case (.pausing(let shards), .alarm): return clean(shards)
        case (.filling, _), (.failed, _), (.pausing, _), (_, .joined): return []
        case (_, .alarm): return judge()
        case (_, .answered(let shard, let standing)):
            guard unanswered.remove(shard) != nil else { return [] }
            answers[shard] = standing
            if unanswered.isEmpty { return judge() }
            guard case .fencing = phase, unanswered.count == 1, rules()?.awaited.isEmpty == true
            else { return [] }
            return [.wait(milliseconds: Self.graceMilliseconds)]
        }
    }

    private func ask(_ orders: [(ShardID, ChangePayload.Order)], _ next: Phase) -> [Effect] {
        (phase, answers) = (next, [:])
        unanswered = Set(orders.map(\.0)).subtracting(absent)
        if unanswered.isEmpty { return judge() }
        return [.ask(orders), .wait(milliseconds: Self.answerMilliseconds)]
    }

    private func fence(_ next: Phase) -> [Effect] {
        ask(table.shards.map { ($0.id, .fence) }, next)
    }

    private func clean(_ shards: [ShardID]) -> [Effect] {
        ask(shards.map { ($0, .cleanUp) }, .cleaning(shards))
    }

    private func fail(awaiting shards: [ShardID]) -> [Effect] {
        phase = .failed
        // Two coordinators must not outbid each other for ever.
        let spread = (ballot.coordinator &+ ballot.round &* 97) % Self.retryMilliseconds
        return [.awaiting(shards), .wait(milliseconds: Self.retryMilliseconds / 2 + spread)]
    }

    /// Nil if there is no change that may go on.
    private func rules() -> StageRules? {
        guard let change = table.change, !change.isPaused else { return nil }
        return StageRules(
            table: table, change: change, configuration: configuration, fenced: answers,
            absent: absent, lost: lost)
    }

    /// Goes on from the answers that have come.
    private func judge() -> [Effect] {
        switch phase {
        case .fencing:
            guard let rules = rules() else { return answers.isEmpty ? fail(awaiting: []) : [.rest] }
            let silent = table.shards.map(\.id).filter { answers[$0] == nil }
            return [.silent(silent.isEmpty || rules.isBarrierPassed ? silent : [])] + work(rules)
        case .checking(let before):
            let changed = Set(before.fill.values.joined()).filter {
                answers[$0]?.owner != before.fenced[$0]?.owner
            }
            return changed.isEmpty ? advance() : fail(awaiting: changed.sorted())
        case .bequeathing:
            return answers.isEmpty ? fail(awaiting: unanswered.sorted()) : fence(.fencing)
        case .cleaning(let shards):
            let silent = shards.filter { answers[$0] == nil }
            if !silent.isEmpty { return fail(awaiting: silent) }
            let busy = shards.filter { answers[$0]?.hasMore == true }
            if busy.isEmpty { return advance() }
            phase = .pausing(thenCleaning: busy)
            return [.wait(milliseconds: Self.portionPauseMilliseconds)]
        case .deciding(var decision):
            let step = decision.next(answers)
            return take(step, of: decision)
        case .filling, .pausing, .failed: return []
        }
    }

    private func work(_ rules: StageRules) -> [Effect] {
        let awaited = rules.awaited
        guard awaited.isEmpty else { return fail(awaiting: awaited) }
        let (heirs, fill, cleaners) = (rules.heirs, rules.fill, rules.cleaners)
        if !heirs.isEmpty {
            let orders = heirs.sorted { $0.key < $1.key }
            return ask(orders.map { ($0, .takeReturns(since: $1)) }, .bequeathing)
        }
        if !fill.isEmpty {
            phase = .filling(rules)
            return [.awaiting([]), .fill(SurveyScope(table, filling: fill))]
        }
        return cleaners.isEmpty ? advance() : clean(cleaners)
    }

    private func advance() -> [Effect] { propose(successor(table)) }

    private func propose(_ next: PlacementTable) -> [Effect] {
        ballot.round += 1
        let decision = Decision(Vote.Proposal(ballot, next), after: table)
        return take(decision.begin(), of: decision)
    }

    private func take(_ step: Decision.Step, of decision: Decision) -> [Effect] {
        switch step {
        case .ask(let orders): return ask(orders, .deciding(decision))
        case .decided(let next): return [.awaiting([]), .decided(next)]
        case .failed(let awaited, let highest):
            ballot.round = highest.round
            return fail(awaiting: awaited)
        }
    }
}
