internal import Accounts
package import GatewayDocuments
package import GatewayHTTP
internal import ListCRDT
package import Logging
internal import Metrics
internal import Observability
package import Ring
package import SyncProtocol
internal import Synchronization

/// Answers syncs: checks the push to each document, writes those that are allowed, and reads what
/// the device lacks.
///
/// Documents do not affect one another: if one fails, the others still succeed. In the common case,
/// one document of which the device lacks nothing, a sync takes one write and no read.
package struct SyncHandler: Sendable {
    package let ring: any DocumentStore
    package let access: AccessCache
    let quota: ItemQuota
    package let room: DocumentLimiter
    package let rates: RequestRates
    package let logger: Logger
    /// Nil for a `RequestExecutor` for each sync.
    private let executor: (any TaskExecutor)?
    package let now: @Sendable () -> UInt64
    /// Nil if accounts may store any amount.
    package var storage: StorageQuota?
    package var makeRoom: Library.MakeRoom = { _, _ in false }
    package var rollbacks: RollbackReports?
    package var copies: OfferedCopies?

    package init(
        ring: any DocumentStore, access: AccessCache, room: DocumentLimiter = DocumentLimiter(),
        rates: RequestRates = RequestRates(perSecond: 0), logger: Logger,
        executor: (any TaskExecutor)? = nil, now: @escaping @Sendable () -> UInt64
    ) {
        self.room = room
        self.rates = rates
        self.ring = ring
        self.access = access
        self.logger = logger
        self.executor = executor
        self.now = now
        quota = ItemQuota()
    }

    /// Who sends a sync, and from which replica.
    package struct Sender: Sendable {
        package let caller: Caller
        let replica: ReplicaID
        /// Where a large sync reads and writes.
        let bulk: (any DocumentStore)?
        /// The documents and changed entries of the sync.
        let size: Int
    }

    /// How far the handler has come with a document.
    enum Step: Sendable {
        case begun(SyncRequest.Part)
        case settled(SyncResponse.Part)
        case push(SyncRequest.Part, Delta, known: UInt64)
        /// The server knows operations of the sender that it never acknowledged.
        case unheard(SyncRequest.Part)
        /// - Parameter known: the highest counter of the sender's operations that the server knew
        ///   before the push. Nil if nothing was pushed.
        /// - Parameter status: what to answer if the document can be read.
        case pull(SyncRequest.Part, durable: Context, known: UInt64?, status: SyncStatus = .ok)
    }

    /// Answers a sync. `then` may be called on any thread, even before this returns.
    ///
    /// The common push takes no task: the gateway judges it from memory, and its author lacks
    /// nothing. A task, with a change of executor at each `await`, costs as much as judging it.
    package func answer(
        _ request: SyncRequest, of caller: Caller, then: @escaping @Sendable (SyncResponse) -> Void
    ) {
        let size = request.documents.reduce(0) { $0 + 1 + ($1.delta?.entries.count ?? 0) }
        let sender = Sender(
            caller: caller, replica: request.replica,
            bulk: ring.bulkStore(size: size, username: caller.guest?.link.hex ?? caller.username),
            size: size)
        let steps = request.documents.map { judgeAtOnce($0, sender) }
        let isJudged = steps.allSatisfy { if case .begun = $0 { false } else { true } }
        if isJudged { return write(steps, sender, then) }
        spawn(for: sender) {
            let judged = await steps.concurrentMap(atOnce: GatewayLimits.smallReadsAtOnceMax) {
                if case .begun(let part) = $0 { await judge(part, sender) } else { $0 }
            }
            write(judged, sender, then)
        }
    }

    private func spawn(for sender: Sender, _ work: @escaping @Sendable () async -> Void) {
        Task(executorPreference: executor ?? ServiceThread.shared) {
            guard executor == nil else { return await work() }
            await RequestExecutor.run(weight: sender.size * ListLimits.usualWeight, work)
        }
    }

    /// Admits a push, and reserves room for it, if the gateway remembers all that allows it. Does
    /// nothing otherwise, and leaves the decision to `judge`.
    private func judgeAtOnce(_ part: SyncRequest.Part, _ sender: Sender) -> Step {
        guard let delta = part.delta, !delta.isEmpty, !part.isReturn,
            isOpen(part, to: sender.caller),
            let access = access.known(part.id, part.kind),
            case .allowed = rules(sender).judge(delta, to: part.id, against: access)
        else { return .begun(part) }
        let known = access.context.highest(of: sender.replica)
        let isFree =
            !part.isStale(knownCounter: known) && mayWrite(sender)
            && storage?.hasPlenty(sender.caller.payer) != false
            && quota.allowsUncounted(delta, to: part.id, access.context)
            && room.take(delta, in: part.id, access)
        return isFree ? .push(part, delta, known: known) : .begun(part)
    }

    func rules(_ sender: Sender) -> PushRules {
        PushRules(caller: sender.caller, replica: sender.replica, now: now())
    }

    func mayWrite(_ sender: Sender) -> Bool {
        rates.secondsToWrite(sender.caller.rated, now: now()) == 0
    }

    func isOpen(_ part: SyncRequest.Part, to caller: Caller) -> Bool {
        caller.covers(part.id)
            && (part.kind == .list || part.kind == .shelf && part.id == .shelfDocument(caller.user))
    }

    func submission(_ writes: [Submission.Write], _ sender: Sender) -> Submission {
        Submission(
            author: sender.caller.user, username: sender.caller.username, replica: sender.replica,
            trace: sender.caller.trace, writes: writes)
    }

    // MARK: Writing

    /// Writes all allowed pushes together, in one submission.
    private func write(
        _ steps: [Step], _ sender: Sender, _ then: @escaping @Sendable (SyncResponse) -> Void
    ) {
        let writes = steps.compactMap { step -> Submission.Write? in
            guard case .push(let part, let delta, _) = step else { return nil }
            return Submission.Write(document: part.id, delta: delta, isReturn: part.isReturn)
        }
        guard !writes.isEmpty else { return read(steps, sender, then) }
        let sentAt = now()
        (sender.bulk ?? ring).write(submission(writes, sender)) { results in
            var next = results.makeIterator()
            let written = steps.map { step in
                guard case .push(let part, let delta, let known) = step else { return step }
                let result = next.next() ?? WriteResult(.unconfirmed)
                return took(part, delta, result, known: known, sentAt: sentAt, sender)
            }
            read(written, sender, then)
        }
    }

    func took(
        _ part: SyncRequest.Part, _ delta: Delta, _ result: WriteResult, known: UInt64,
        sentAt: UInt64, _ sender: Sender
    ) -> Step {
        defer { room.leave(delta, part.id) }
        switch result.status {
        case .unconfirmed, .staleEpoch: return .settled(.init(id: part.id, status: .notConfirmed))
        case .refused where part.isReturn: return Self.notTaken(part)
        case .refused: return .settled(.init(id: part.id, status: .invalid))
        case .staleReplica where part.acknowledgedCounter < Dot.maxCounter: return .unheard(part)
        case .staleReplica:
            return .settled(.init(id: part.id, status: .staleReplica, knownCounter: known))
        case .committed: break
        }
        if part.isReturn {
            access.forget(part.id)  // it may have changed members without naming them
        } else {
            access.confirm(part.id, result.context, pushed: delta, sentAt: sentAt)
            storage?.wrote(delta, to: part.id, by: sender.caller.payer)
        }
        // The loose dots of what is returned are mostly operations that the document had.
        let news = part.isReturn ? Delta(kind: delta.kind, entries: delta.entries) : delta
        rates.wrote(news, by: sender.caller.rated, now: sentAt)
        // Operations of the sender that are not part of this push: the document had them before, or
        // another incarnation of the same replica made them.
        let others = result.context.dots(of: sender.replica).subtracting(delta.context)
        let known = max(known, others.highest(of: sender.replica))
        // Either others have written too, or a shard lacks something that the device has already
        // been shown. Only a read can tell what is durable.
        guard result.context == part.context.union(delta.context) else {
            return .pull(part, durable: result.context, known: known)
        }
        return .settled(
            .init(id: part.id, status: .ok, context: result.context, knownCounter: known))
    }

    // MARK: Reading

    package func read(_ part: SyncRequest.Part, _ what: ReadPayload.What, _ sender: Sender) async
        -> ReadResult
    {
        await (sender.bulk ?? ring).read(
            part.id, ReadPayload(part.kind, what), trace: sender.caller.trace)
    }

    func lookup(_ part: SyncRequest.Part, anew: Bool = false, _ sender: Sender) async
        -> AccessLookup
    {
        await access.lookup(
            part.id, part.kind, anew: anew, trace: sender.caller.trace, bulk: sender.bulk)
    }

    /// Reads what the device lacks, and responds.
    private func read(
        _ steps: [Step], _ sender: Sender, _ then: @escaping @Sendable (SyncResponse) -> Void
    ) {
        let settled = steps.compactMap { if case .settled(let part) = $0 { part } else { nil } }
        if settled.count == steps.count {
            return then(SyncResponse(serverTimeMilliseconds: now(), documents: settled))
        }
        spawn(for: sender) {
            let told = Told()
            let atOnce =
                steps.allSatisfy(isSmall)
                ? GatewayLimits.smallReadsAtOnceMax : GatewayLimits.readsAtOnceMax
            let settled = await steps.concurrentMap(atOnce: atOnce) {
                await pull($0, sender, told)
            }
            then(SyncResponse(serverTimeMilliseconds: now(), documents: settled))
        }
    }

    private func isSmall(_ step: Step) -> Bool {
        // There is only one shelf among them.
        guard case .pull(let part, _, _, _) = step, part.kind != .shelf else { return true }
        return access.known(part.id, part.kind)?.weight ?? .max <= GatewayLimits.bulkReadWeightMax
    }

    /// Weight of everything that the answer contains so far.
    private final class Told: Sendable {
        let weight = Atomic(0)
    }

    private func pull(_ step: Step, _ sender: Sender, _ told: Told) async -> SyncResponse.Part {
        switch step {
        case .settled(let part): return part
        case .unheard(let part): return await pull(tellUnheard(part, sender), sender, told)
        case .begun(let part), .push(let part, _, _):
            return .init(id: part.id, status: .notConfirmed)
        // The answer is full. Devices ask again for documents that are not confirmed.
        case .pull(let part, _, _, _)
        where told.weight.load(ordering: .relaxed) >= GatewayLimits.answerWeightMax:
            return .init(id: part.id, status: .notConfirmed)
        case .pull(let part, let durable, let known, let status):
            let had = part.delta.map { part.context.union($0.context) } ?? part.context
            let result = await GuestView.readMissing(
                since: had, for: sender.caller.user, guest: sender.caller.guest
            ) { await read(part, $0, sender) }
            guard result.status == .found else {
                // A failed read costs work as well, so it counts against the person's rate limit.
                let weight = access.known(part.id, part.kind)?.weight ?? 0
                rates.charge(sender.caller.rated, bytes: weight)
                return .init(
                    id: part.id, status: result.status == .refused ? .forbidden : .notConfirmed)
            }
            access.learn(result, of: part.id)
            if let refusal = await refusal(of: result, for: part, status: status, sender) {
                return .init(id: part.id, status: refusal)
            }
            // Other documents of the same sync may have filled the answer during the read.
            let before = told.weight.add(result.delta?.weight ?? 0, ordering: .relaxed).oldValue
            guard before < GatewayLimits.answerWeightMax else {
                return .init(id: part.id, status: .notConfirmed)
            }
            let context = result.context.union(durable)
            let delta = result.delta.flatMap { $0.isEmpty ? nil : $0 }
            return .init(
                id: part.id, status: status,
                context: status == .staleReplica ? delta?.context ?? Context() : context,
                delta: delta, knownCounter: known ?? context.highest(of: sender.replica))
        }
    }
}
