internal import HeapModule
package import ListCRDT
package import Ring

/// Runs the read and write quorums of all requests under way, surveys of the ring, and changes of
/// it. Pure.
///
/// Feed it with `handle(_:now:)` and carry out every effect it returns, in order, before the next
/// call. Each request gets one answer: its outcome, or at its deadline that there is none. A
/// request that arrives after its deadline or cannot be decoded gets no answer.
package struct RouterCore: ~Copyable {
    /// Requests that may be under way at the same time. Further ones are answered at once as
    /// unconfirmed or unreachable.
    package static let operationsMax = 20_000
    /// Longest time that a request is worked on, even if its deadline is later.
    package static let patienceMilliseconds: UInt64 = 10_000
    /// For this long after a shard has lost its owner, it is asked as before: the next owner finds
    /// the questions in the shard's stream. So a shard misses nothing when it changes hands.
    package static let handOverMilliseconds: UInt64 = 2_000

    package enum Event: Sendable {
        case request(MessageKind, from: String, MessagePart)
        case answer(MessageKind, MessagePart)
        case placement(PlacementTable)
        /// The shards that have no owner at the moment.
        case absent(Set<ShardID>)
        /// It is this router's turn to compare the copies of all documents.
        case survey
        /// Whether this router coordinates changes of the ring, and what an operator asks for.
        case lead(Bool, request: ChangeRequest?)
        case tick
    }

    /// Whom a message is for.
    package enum Receiver: Sendable, Hashable {
        case shard(ShardID)
        /// The instance that made the request, by its name.
        case instance(String)
    }

    package enum Effect: Sendable, Equatable {
        case send(MessageKind, MessagePart, to: Receiver, epoch: UInt64)
        /// A shard knows a newer placement table than this router, which has to read it again.
        case refreshPlacement
        /// What the survey under way has found so far.
        case surveyed(SurveyReport)
        case mending(ShardID, document: DocumentID, trace: UInt64)
        /// This router has brought about the decision for a table.
        case decided(PlacementTable)
        /// The change cannot go on without these shards. None once it does.
        case awaiting([ShardID])
    }

    /// A question to a shard. It is kept so that the shard's response finds its operation.
    struct Ask {
        enum Purpose { case apply, answer, context, missing, mend, survey, change }
        var operation: UInt64
        var shard: ShardID
        var purpose: Purpose
        var epoch: UInt64
        var askedAt: UInt64
    }

    struct Alarm: Comparable {
        enum Reason { case deadline, hedge, survey, change }
        var at: UInt64
        var operation: UInt64
        var reason: Reason
        static func < (left: Alarm, right: Alarm) -> Bool {
            (left.at, left.operation) < (right.at, right.operation)
        }
    }

    let configuration: QuorumConfiguration
    let successor: @Sendable (PlacementTable) -> PlacementTable
    package private(set) var placement: PlacementTable?
    /// The shards without an owner, and when they were first seen so. Nil before the first look.
    private var ownerless: [ShardID: UInt64]?
    /// The shards that are not asked, because nobody has owned them for a while.
    private(set) var absent: Set<ShardID> = []
    var operations: [UInt64: Operation] = [:]
    var asks: [UInt64: Ask] = [:]
    var alarms = Heap<Alarm>()
    var latencies = LatencyWindow()
    /// The survey under way, as a number of `operations`.
    var surveyID: UInt64?
    /// The coordinator of the present epoch, and the survey that it waits for, likewise.
    var coordinatorID: UInt64?
    var fillID: UInt64?
    var lead = Lead()
    /// What the last survey left as `Survey.unsettled`.
    var unsettled: Set<ShardID> = []
    /// Whether the next survey should begin as soon as none is under way.
    package internal(set) var isSurveyDue = false
    /// Documents that are joined because somebody has read them.
    var joining: Set<DocumentID> = []
    /// Documents whose joining has ended, and whether all their copies are equal now.
    var joined: [(survey: UInt64, document: DocumentID, isWhole: Bool)] = []
    private var nextID: UInt64

    /// - Parameter firstID: the first id for questions to shards. Drawn at random at each start, so
    ///   that responses to an earlier run under the same name are not mistaken for new ones.
    /// - Parameter patienceMilliseconds: how long a change waits for a shard that it can do without.
    /// - Parameter successor: the table that follows once the work of a stage is done.
    package init(
        configuration: QuorumConfiguration, firstID: UInt64 = 1,
        patienceMilliseconds: UInt64 = RingChange.patienceMilliseconds,
        successor: @escaping @Sendable (PlacementTable) -> PlacementTable = { $0.advanced() }
    ) {
        self.configuration = configuration
        self.successor = successor
        lead.ballot = Ballot(coordinator: firstID)
        lead.patienceMilliseconds = patienceMilliseconds
        nextID = firstID
    }

    /// Requests under way, without those of a survey or a change.
    package var operationCount: Int {
        guard surveyID != nil || coordinatorID != nil else { return operations.count }
        return operations.values.count { if case .instance = $0.asker { true } else { false } }
    }
    package var epoch: UInt64 { placement?.epoch ?? 0 }
    package var isSurveying: Bool { surveyID != nil }
    /// When the next `tick` is due, in milliseconds since 1970.
    package var nextAlarm: UInt64? { alarms.min?.at }

    package mutating func handle(_ event: Event, now: UInt64) -> [Effect] {
        var effects: [Effect] = []
        switch event {
        case .request(let kind, let from, let part): begin(kind, from, part, now, &effects)
        case .answer(let kind, let part): answered(kind, part, now, &effects)
        case .placement(let table): adopt(table, now, &effects)
        case .absent(let shards):
            let former = ownerless
            ownerless = shards.reduce(into: [:]) { $0[$1] = former?[$1] ?? now }
            // Whoever returns may have missed something, or lost it.
            if let former, !shards.isSuperset(of: former.keys) { isSurveyDue = true }
            // A router that has just begun does not know for how long they have had no owner.
            absent = shards.filter { shard in
                former == nil || absent.contains(shard)
                    || now >= (ownerless?[shard] ?? now) + Self.handOverMilliseconds
            }
        case .survey: beginSurvey(now, &effects)
        case .lead(let isLeading, let request): takeLead(isLeading, request, now, &effects)
        case .tick: ring(now, &effects)
        }
        tellSurvey(now, &effects)
        return effects
    }

    /// A shard that answers has an owner, whatever the last look at the leases has shown.
    mutating func noteAnswer(of shard: ShardID, _ now: UInt64) {
        guard ownerless?[shard] != nil else { return }
        ownerless?[shard] = now
        absent.remove(shard)
    }

    // MARK: - Requests

    private mutating func begin(
        _ kind: MessageKind, _ from: String, _ part: MessagePart, _ now: UInt64,
        _ effects: inout [Effect]
    ) {
        guard kind == .write || kind == .read, part.deadlineMilliseconds > now else { return }
        guard placement != nil, operations.count < Self.operationsMax else {
            return effects.append(refusal(kind, part, to: from))
        }
        let id = takeID()
        alarms.insert(
            Alarm(
                at: min(part.deadlineMilliseconds, now + Self.patienceMilliseconds), operation: id,
                reason: .deadline)
        )
        start(id, kind, part, .instance(from), now, &effects)
    }

    mutating func start(
        _ id: UInt64, _ kind: MessageKind, _ part: MessagePart, _ asker: Operation.Asker,
        _ now: UInt64, _ effects: inout [Effect]
    ) {
        // The payloads of reads and writes both begin with the kind of document.
        guard let placement,
            let documentKind = part.payload.first.flatMap(DocumentKind.init(rawValue:))
        else { return }
        let partition = Partition(of: part.document)
        let (home, second) = (placement.home(of: partition), placement.secondHome(of: partition))
        if kind == .write {
            let quorum = WriteQuorum(home: home, second: second, required: configuration.writes)
            operations[id] = Operation(.write(quorum), documentKind, part, asker)
            let holders = second == nil ? home : placement.holders(of: partition)
            for shard in holders { ask(shard, .apply, .apply, part.payload, of: id, now, &effects) }
            for shard in holders where absent.contains(shard) {
                advance(write: id, .failed(shard), now, &effects)
            }
        } else {
            var quorum =
                if case .join(let shards, _) = asker {
                    ReadQuorum(home: order(shards, turn: id), required: shards.count)
                } else {
                    ReadQuorum(
                        home: order(home, turn: id), second: second, required: configuration.reads)
                }
            let first = quorum.begin()
            operations[id] = Operation(.read(quorum), documentKind, part, asker)
            carryOut(first, of: id, now, &effects)
            alarms.insert(
                Alarm(at: now + latencies.hedgeMilliseconds, operation: id, reason: .hedge))
        }
    }

    /// The order in which a read asks a document's shards. The first one changes from read to read,
    /// so that repairs reach all of them. Shards that are absent come last.
    private func order(_ home: [ShardID], turn: UInt64) -> [ShardID] {
        // The multiplication scatters the ids, so that a regular pattern of reads does not always
        // begin with the same shard.
        let first = Int((turn &* 0x9E37_79B9_7F4A_7C15) >> 32) % max(home.count, 1)
        let home = home[first...] + home[..<first]
        return home.filter { !absent.contains($0) } + home.filter(absent.contains)
    }

    private func refusal(_ kind: MessageKind, _ part: MessagePart, to requester: String) -> Effect {
        let payload =
            kind == .write ? WriteResult(.unconfirmed).encoded : ReadResult(.unreachable).encoded
        return .send(
            kind == .write ? .written : .answer, part.with(payload: payload),
            to: .instance(requester), epoch: epoch)
    }

    mutating func takeID() -> UInt64 {
        defer { nextID += 1 }
        return nextID
    }

    mutating func ask(
        _ shard: ShardID, _ purpose: Ask.Purpose, _ kind: MessageKind, _ payload: [UInt8],
        of operation: UInt64,
        _ now: UInt64, _ effects: inout [Effect]
    ) {
        guard !absent.contains(shard), let asking = operations[operation] else { return }
        let id = takeID()
        asks[id] = Ask(
            operation: operation, shard: shard, purpose: purpose, epoch: epoch, askedAt: now)
        asking.asks.append(id)
        effects.append(
            .send(kind, asking.part.with(id: id, payload: payload), to: .shard(shard), epoch: epoch)
        )
    }

    // MARK: - Time and placement

    /// An alarm that is further away than any is set dates from before the clock was put back.
    private mutating func popDueAlarm(_ now: UInt64) -> Alarm? {
        if let first = alarms.min, first.at <= now { return alarms.popMin() }
        guard let last = alarms.max, last.at > now + MessagePart.waitMillisecondsMax else {
            return nil
        }
        return alarms.popMax()
    }

    private mutating func ring(_ now: UInt64, _ effects: inout [Effect]) {
        while let alarm = popDueAlarm(now) {
            guard let operation = operations[alarm.operation] else { continue }
            switch (operation.course, alarm.reason) {
            case (.write, .deadline): advance(write: alarm.operation, .deadline, now, &effects)
            case (.read, .deadline): advance(read: alarm.operation, .deadline, now, &effects)
            case (.read, .hedge): advance(read: alarm.operation, .hedge, now, &effects)
            case (.survey, _): wakeSurvey(alarm, now, &effects)
            case (.change, _): wakeCoordinator(alarm, now, &effects)
            case (.write, .hedge), (_, .survey), (_, .change): break
            }
        }
    }

    mutating func adopt(_ table: PlacementTable, _ now: UInt64, _ effects: inout [Effect]) {
        guard table.epoch > epoch else { return }
        placement = table
        for id in operations.filter({ $0.value.isStale }).keys.sorted() {
            restart(id, now, &effects)
        }
        // What a survey has seen under one table says nothing under the next.
        if let id = surveyID {
            forget(id)
            surveyID = nil
            beginSurvey(now, &effects)
        }
        coordinate(now, &effects)
    }

    mutating func restart(_ id: UInt64, _ now: UInt64, _ effects: inout [Effect]) {
        guard let operation = operations[id] else { return }
        for ask in operation.asks { asks[ask] = nil }
        let kind: MessageKind = if case .write = operation.course { .write } else { .read }
        start(id, kind, operation.part, operation.asker, now, &effects)
    }
}
