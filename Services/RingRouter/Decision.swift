internal import Ring

/// Decides the table that follows another, by single-decree Paxos among one shard of each zone.
/// Pure. Give `next` the answers to each round of orders.
///
/// A Postgres server may be emptied or restored, and its shard then forgets its vote. Two rules make
/// up for one such shard:
/// - If a shard doubts its memory, the promises must overlap every majority in two shards.
/// - Promises are asked for twice, and count only from the same owner. So none was forgotten before
///   the last one was given.
struct Decision {
    enum Step {
        case ask([(ShardID, ChangePayload.Order)])
        case decided(PlacementTable)
        /// These shards did not agree. The next attempt needs a higher ballot than this.
        case failed(awaited: [ShardID], highest: Ballot)
    }

    private enum Phase { case promising, confirming, accepting }

    private let acceptors: [ShardID]
    private var proposal: Vote.Proposal
    private var phase = Phase.promising
    /// The owners of the shards that have promised.
    private var owners: [ShardID: Int64] = [:]

    init(_ proposal: Vote.Proposal, after table: PlacementTable) {
        acceptors = table.acceptors
        self.proposal = proposal
    }

    func begin() -> Step { .ask(acceptors.map { ($0, .promise(proposal.ballot)) }) }

    mutating func next(_ answers: [ShardID: ShardStanding]) -> Step {
        let (ballot, majority) = (proposal.ballot, acceptors.count / 2 + 1)
        let agreed = acceptors.filter { shard in
            guard let answer = answers[shard], let vote = answer.vote else { return false }
            if phase == .accepting { return vote.accepted?.ballot == ballot }
            return vote.promised == ballot && (phase == .promising || answer.owner == owners[shard])
        }
        let votes = agreed.compactMap { answers[$0]?.vote }
        let isDoubted = phase != .accepting && votes.contains(where: \.isDoubtful)
        let needed = isDoubted ? max(majority, acceptors.count - majority + 2) : majority
        guard agreed.count >= min(needed, acceptors.count) else {
            return .failed(
                awaited: acceptors.filter { answers[$0] == nil },
                highest: answers.values.compactMap(\.vote?.promised).reduce(ballot, max))
        }
        switch phase {
        case .promising:
            phase = .confirming
            for shard in agreed { owners[shard] = answers[shard]?.owner }
            return .ask(agreed.map { ($0, .promise(ballot)) })
        case .confirming:
            phase = .accepting
            // A majority may have accepted another coordinator's table. That one has to be finished.
            if let earlier = votes.compactMap(\.accepted).max(by: { $0.ballot < $1.ballot }) {
                proposal = Vote.Proposal(ballot, earlier.table)
            }
            return .ask(agreed.map { ($0, .accept(proposal, owner: owners[$0] ?? 0)) })
        case .accepting: return .decided(proposal.table)
        }
    }
}
