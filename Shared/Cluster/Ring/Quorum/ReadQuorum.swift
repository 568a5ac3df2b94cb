package import ListCRDT

/// Reads one document from its home shards, brings those up to date that are behind, and then
/// answers.
///
/// Start it with `begin()` and feed it with `handle(_:)`. After each call carry out every effect
/// that it returned, in order. The last effect of all is the outcome: `answer` or
/// `leaveUnanswered`.
///
/// 1. Ask `required` home shards, the voters: one of them, the base, for its full answer, the
///    others only for their contexts.
/// 2. Fetch from the other voters what they have beyond the base. With that the answer is complete.
/// 3. Mend the shards that are behind, by sending each what it lacks of the answer.
/// 4. Answer, once `required` shards hold everything that the answer says.
///
/// If the base fails, or another voter before it gave what it has, one more shard is asked and the
/// vote begins again. If too few shards are left, or at the deadline, the read stays unanswered.
///
/// Because of step 4 every later read sees at least as much as this one. And since W + R > N, it
/// sees every confirmed write.
///
/// While a replica moves there is a second home, which later reads may ask. Its own shard has no
/// vote, but step 4 needs `required` shards of each home.
///
/// Every event is a fact about a shard ("it holds at least this"), so most answers may come late or
/// twice without harm. Only `mended` has to be passed on exactly once for each `mend`. A shard that
/// has failed takes no further part in this read.
package struct ReadQuorum: Sendable {
    package enum Event: Hashable, Sendable {
        /// The full answer of a shard: the context of its whole document, and what the client lacks
        /// of the part that it asked for.
        case answered(ShardID, context: Context, delta: Delta)
        case context(ShardID, Context)
        /// What the shard has beyond the context that `fetchMissing` named.
        case missing(ShardID, Delta)
        /// The shard has committed what was sent to mend it, and now holds this.
        case mended(ShardID, Context)
        case failed(ShardID)
        /// The read takes longer than 95 of 100 do: ask one more shard.
        case hedge
        case deadline
    }

    package enum Effect: Hashable, Sendable {
        /// Ask the shard for the full answer to the client's question.
        case fetch(ShardID)
        case fetchContext(ShardID)
        case fetchMissing(from: ShardID, since: Context)
        case mend(ShardID, Delta)
        case answer(context: Context, delta: Delta)
        case leaveUnanswered
    }

    /// What is known of one home shard. `holds` only grows, and never contains more than the shard
    /// has committed.
    private struct Member {
        let shard: ShardID
        var isVoter = true
        var isOfSecondHome = true
        var isAsked = false
        var isAskedInFull = false
        var isFailed = false
        var holds: Context?
        var full: (context: Context, delta: Delta)?
        /// What the shard will hold in addition to `holds` once the mend under way is done.
        var mending: Context?
    }

    /// What the answer is made of: the full answer of the base, and what other voters have beyond
    /// it.
    private struct Vote {
        /// The index of the voter that gave the full answer.
        let base: Int
        let context: Context
        let delta: Delta
        /// Voters that hold more than the base, and what that is, once they have told it.
        var beyond: [(voter: Int, context: Context, delta: Delta?)]
        /// Shards that lack something of the base, and what that is, once the base has told it.
        var lacking: [(member: Int, since: Context, delta: Delta?)] = []

        var isComplete: Bool { beyond.allSatisfy { $0.delta != nil } }
        var gathered: Context {
            beyond.reduce(context) { $0.union($1.delta?.context ?? Context()) }
        }
    }

    private var members: [Member]
    private let required: Int
    private var vote: Vote?
    private var isOver = false

    /// - Parameters:
    ///   - home: the document's home shards, each once, in the order in which to ask them. The last
    ///     ones are only asked if others fail or are slow.
    ///   - second: the other home, while a replica moves.
    ///   - required: how many of them must hold what the read answers, at least 1.
    package init(home: [ShardID], second: [ShardID]? = nil, required: Int) {
        self.required = required
        guard let second else {
            members = home.map { Member(shard: $0) }
            return
        }
        // The shards of both homes come first, since they are enough.
        members =
            home.filter(second.contains).map { Member(shard: $0) }
            + home.filter { !second.contains($0) }.map { Member(shard: $0, isOfSecondHome: false) }
            + second.filter { !home.contains($0) }.map { Member(shard: $0, isVoter: false) }
    }

    /// The shard on whose full answer the outcome is built.
    package var base: ShardID? { vote.map { members[$0.base].shard } }

    package mutating func begin() -> [Effect] { proceed() }

    package mutating func handle(_ event: Event) -> [Effect] {
        if isOver { return [] }
        switch event {
        case .answered(let shard, let context, let delta):
            guard let index = living(shard), members[index].full == nil else { return [] }
            members[index].full = (context, delta)
            members[index].holds = context.union(members[index].holds ?? Context())
        case .context(let shard, let context):
            guard let index = living(shard), members[index].holds == nil else { return [] }
            members[index].holds = context
        case .missing(let shard, let delta):
            guard let index = living(shard) else { return [] }
            keep(delta, from: index)
        case .mended(let shard, let context):
            guard let index = living(shard), let mended = members[index].mending else { return [] }
            members[index].mending = nil
            members[index].holds?.formUnion(context)
            // What the shard itself says counts. One that still lacks something would be sent the
            // same again and again.
            if !mended.isSubset(of: context) { fail(index) }
        case .failed(let shard):
            guard let index = living(shard) else { return [] }
            fail(index)
        case .hedge:
            return askNext(inFull: !members.contains { $0.full != nil && !$0.isFailed })
                + askOutsider()
        case .deadline:
            return end(with: .leaveUnanswered)
        }
        return proceed()
    }

    /// Decides what to do next from what is known of the shards.
    private mutating func proceed() -> [Effect] {
        guard isQuorum({ !$0.isFailed }) else { return end(with: .leaveUnanswered) }
        var effects = ask()
        if vote == nil { effects += holdVote() }
        guard let vote else { return effects }
        if let answer = answer(from: vote) { return effects + end(with: answer) }
        return effects + fetchLacking() + mend()
    }

    /// Whether `required` shards of each home are like this.
    private func isQuorum(_ isCounted: (Member) -> Bool) -> Bool {
        var (voters, others) = (0, 0)
        for member in members where isCounted(member) {
            if member.isVoter { voters += 1 }
            if member.isOfSecondHome { others += 1 }
        }
        return min(voters, others) >= required
    }

    private mutating func end(with outcome: Effect) -> [Effect] {
        isOver = true
        return [outcome]
    }

    private func living(_ shard: ShardID) -> Int? {
        members.firstIndex { $0.shard == shard && !$0.isFailed }
    }

    // MARK: Asking

    /// Sees to it that `required` living shards have been asked, one of them for its full answer.
    private mutating func ask() -> [Effect] {
        var effects: [Effect] = []
        while members.count(where: { $0.isVoter && $0.isAsked && !$0.isFailed }) < required {
            let asked = askNext(inFull: !isFullAnswerComing)
            if asked.isEmpty { break }
            effects += asked
        }
        // All shards have been asked, and the one that was to answer in full has failed. So another
        // one is asked again, this time for its full answer.
        if !isFullAnswerComing,
            let index = members.firstIndex(where: { $0.isVoter && !$0.isFailed })
        {
            effects.append(ask(index, inFull: true))
        }
        return isQuorum { $0.isAsked && !$0.isFailed } ? effects : effects + askOutsider()
    }

    private var isFullAnswerComing: Bool {
        members.contains { ($0.isAskedInFull || $0.full != nil) && !$0.isFailed }
    }

    /// Asks one more shard, or none if all have been asked.
    private mutating func askNext(inFull: Bool) -> [Effect] {
        let next = members.firstIndex { $0.isVoter && !$0.isAsked && !$0.isFailed }
        return next.map { [ask($0, inFull: inFull)] } ?? []
    }

    /// Asks the shard that is only in the second home, if there is one.
    private mutating func askOutsider() -> [Effect] {
        let next = members.firstIndex { !$0.isVoter && !$0.isAsked && !$0.isFailed }
        return next.map { [ask($0, inFull: false)] } ?? []
    }

    private mutating func ask(_ index: Int, inFull: Bool) -> Effect {
        members[index].isAsked = true
        if inFull { members[index].isAskedInFull = true }
        return inFull ? .fetch(members[index].shard) : .fetchContext(members[index].shard)
    }

    // MARK: Voting

    /// Once enough shards have answered, chooses the base and asks the other voters for what they
    /// have beyond it.
    private mutating func holdVote() -> [Effect] {
        guard let base = members.firstIndex(where: { !$0.isFailed && $0.full != nil }),
            let full = members[base].full
        else { return [] }
        let others = members.indices.filter {
            $0 != base && members[$0].isVoter && !members[$0].isFailed && members[$0].holds != nil
        }
        guard others.count + 1 >= required else { return [] }
        var vote = Vote(base: base, context: full.context, delta: full.delta, beyond: [])
        for other in others.prefix(required - 1) {
            guard let context = members[other].holds, !context.isSubset(of: full.context) else {
                continue
            }
            vote.beyond.append((voter: other, context: context, delta: nil))
        }
        self.vote = vote
        return vote.beyond.map { .fetchMissing(from: members[$0.voter].shard, since: full.context) }
    }

    /// Leaves the shard out of this read. Ends the vote if the shard was its base, or a voter that
    /// had yet to tell what it has. What a voter has told stays valid.
    private mutating func fail(_ failed: Int) {
        members[failed].isFailed = true
        guard let vote else { return }
        let owes = vote.beyond.contains { $0.voter == failed && $0.delta == nil }
        if vote.base == failed || owes { self.vote = nil }
    }

    /// Keeps a delta if it has everything that was asked for. Otherwise it belongs to an earlier
    /// vote, or comes from a shard that has lost data. With such a delta the answer would claim
    /// operations that it does not contain.
    private mutating func keep(_ delta: Delta, from index: Int) {
        guard var vote, delta.kind == vote.delta.kind else { return }
        let told = delta.context
        if index == vote.base {
            for place in vote.lacking.indices where vote.lacking[place].delta == nil {
                let fills = vote.context.isSubset(of: vote.lacking[place].since.union(told))
                if fills { vote.lacking[place].delta = delta }
            }
        } else if let place = vote.beyond.firstIndex(where: { $0.voter == index && $0.delta == nil }
        ),
            vote.beyond[place].context.isSubset(of: vote.context.union(told))
        {
            vote.beyond[place].delta = delta
            members[index].holds?.formUnion(told)
        }
        self.vote = vote
    }

    // MARK: Mending

    /// Asks the base what each shard that has told its context lacks of the full answer.
    private mutating func fetchLacking() -> [Effect] {
        guard var vote else { return [] }
        var effects: [Effect] = []
        for index in members.indices where !members[index].isFailed {
            guard let holds = members[index].holds, !vote.context.isSubset(of: holds),
                !vote.lacking.contains(where: { $0.member == index })
            else { continue }
            vote.lacking.append((member: index, since: holds, delta: nil))
            effects.append(.fetchMissing(from: members[vote.base].shard, since: holds))
        }
        self.vote = vote
        return effects
    }

    /// Once the answer is complete, sends every shard that has told its context what it lacks of
    /// the answer. A shard gets one mend at a time.
    private mutating func mend() -> [Effect] {
        guard let vote, vote.isComplete else { return [] }
        var effects: [Effect] = []
        for index in members.indices where !members[index].isFailed && members[index].mending == nil
        {
            guard let holds = members[index].holds, !vote.gathered.isSubset(of: holds) else {
                continue
            }
            var delta = Delta(kind: vote.delta.kind)
            if !vote.context.isSubset(of: holds) {
                guard let lacking = vote.lacking.first(where: { $0.member == index })?.delta else {
                    continue
                }
                delta.merge(lacking)
            }
            for beyond in vote.beyond where beyond.voter != index {
                beyond.delta.map { _ = delta.merge($0) }
            }
            members[index].mending = delta.context
            effects.append(.mend(members[index].shard, delta))
        }
        return effects
    }

    /// The answer, if it is complete and `required` shards hold it.
    private func answer(from vote: Vote) -> Effect? {
        guard vote.isComplete else { return nil }
        let context = vote.gathered
        guard isQuorum({ !$0.isFailed && $0.holds.map(context.isSubset) ?? false }) else {
            return nil
        }
        var delta = vote.delta
        for beyond in vote.beyond { beyond.delta.map { _ = delta.merge($0) } }
        return .answer(context: context, delta: delta)
    }
}
