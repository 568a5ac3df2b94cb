internal import ListCRDT
internal import Ring
internal import ShardStore
internal import TestSupport

/// How the owners of shards serve them.
extension Simulator {
    /// How long it takes until routers know that a shard has lost its owner, or has one again.
    static let routerLookMilliseconds: UInt64 = 250
    /// How long it takes until a worker looks after its tables.
    static let inspectionMilliseconds: UInt64 = 500

    /// Answers the reads and surveys that wait, and begins a transaction with the writes unless one
    /// is under way.
    func work(_ number: Int) {
        let shard = shards[number]
        guard let owner = shard.owner, isAble(owner), !owner.isEnding else { return }
        let questions = shard.stream.filter { $0.kind == .fetch || $0.kind == .survey }
        shard.stream.removeAll { $0.kind == .fetch || $0.kind == .survey }
        do throws(ShardFailure) {
            for question in questions where !question.part.isLate(now: now) {
                if let former = reader(of: question, shard) {
                    // If it notices that the shard is no longer its own, nobody hears of it.
                    guard let found = try? answer(question, at: number, from: former) else {
                        continue
                    }
                    reply(found.0, found.1, to: question, from: number)
                } else if let found = try answer(question, at: number, from: owner) {
                    reply(found.0, found.1, to: question, from: number)
                }
            }
        } catch { return giveUp(number) }
        guard owner.batch.isEmpty else { return }
        owner.batch = shard.stream.filter { write in
            guard !write.part.isLate(now: now) else { return false }
            let admission = write.kind == .change ? .admitted : admission(of: write, number, owner)
            if admission != .admitted {
                let result = WriteResult(admission == .stale ? .staleEpoch : .unconfirmed)
                reply(.applied, result.encoded, to: write, from: number)
            }
            return admission == .admitted
        }
        shard.stream = []
        guard let first = owner.batch.first else { return }
        owner.batchNumber += 1
        var dice = SeededRandom(seed: schedule.seed ^ first.mark ^ 1)
        let commit = Event.commit(shard: number, owner, batch: owner.batchNumber)
        plan(commit, in: 1 + UInt64(dice.below(4)))
        if bug == .earlyAnswer { owner.batch.forEach { pretend($0, from: number) } }
        if bug == .blindMend {
            owner.batch.filter { $0.kind == .mend }.forEach { pretend($0, from: number) }
            owner.batch.removeAll { $0.kind == .mend }
        }
    }

    private func admission(of message: Message, _ number: Int, _ owner: Ownership) -> Admission {
        Admission(
            of: message.part.document, epoch: message.epoch, at: ring.shards[number].id,
            enforced(owner.worker.table))
    }

    private func isAble(_ owner: Ownership) -> Bool {
        owner.worker.isRunning && owner.worker.pausedUntil <= now && owner.endsAt > now
    }

    /// The former owner, if it gets a question. Both owners read the stream while the former one
    /// believes in its lease.
    private func reader(of question: Message, _ shard: SimulatedShard) -> Ownership? {
        guard let former = shard.former, isAble(former), question.mark % 2 == 0 else { return nil }
        return former
    }

    /// Answers a write as if it were committed.
    private func pretend(_ write: Message, from shard: Int) {
        guard let payload = try? WritePayload(decoding: write.part.payload) else { return }
        let context = shards[shard].schema.tables.context(of: write.part.document)
            .union(payload.dots).union(payload.state?.context ?? Context())
        reply(.applied, WriteResult(.committed, context: context).encoded, to: write, from: shard)
    }

    private func answer(_ question: Message, at number: Int, from owner: Ownership)
        throws(ShardFailure) -> (MessageKind, [UInt8])?
    {
        let part = question.part
        if question.kind == .survey {
            guard let asked = try? SurveyPayload(decoding: part.payload),
                admission(of: question, number, owner) != .stale
            else { return nil }
            if case .marks = asked,
                bug?.hidesDocuments(in: owner.worker.table.change?.stage) == true
            {
                return (.surveyed, SurveyResult.marks([], isEnd: true).encoded)
            }
            // Workers may wait for this shard to be whole.
            defer { if case .whole = asked { stirWorkers() } }
            return try owner.store.answer(asked, now: now).map { (.surveyed, $0.encoded) }
        }
        guard let asked = try? ReadPayload(decoding: part.payload) else { return nil }
        let admission = admission(of: question, number, owner)
        guard admission == .admitted else {
            return (.fetched, ReadResult(admission == .stale ? .staleEpoch : .unreachable).encoded)
        }
        var result = try owner.store.fetch(FetchRequest(document: part.document, question: asked))
        if result.status == .found, owner.store.isBehind(part.document), bug != .behindVotes {
            result.status = .behind
        }
        return (.fetched, result.encoded)
    }

    func commit(_ number: Int, _ owner: Ownership, _ batch: Int) {
        let shard = shards[number]
        guard owner.worker.isRunning, owner.batchNumber == batch, !owner.batch.isEmpty else {
            return
        }
        guard owner.worker.pausedUntil <= now else {
            return plan(
                .commit(shard: number, owner, batch: batch), in: owner.worker.pausedUntil - now)
        }
        let isOwner = shard.owner === owner
        let orders = owner.batch.filter { $0.kind == .change }
        do throws(ShardFailure) {
            // Long after it was restored, a shard takes nothing back.
            let answers = try shard.commit(owner, now: bug == .noReturns ? .max : now)
            for (write, result) in answers where bug != .earlyAnswer {
                reply(.applied, result.encoded, to: write, from: number)
            }
            for order in orders {
                guard let result = try obey(order, at: number, owner) else { continue }
                reply(.changed, result.encoded, to: order, from: number)
            }
        } catch {
            // Otherwise another worker has the shard, and this one learns it here.
            return isOwner ? giveUp(number) : ()
        }
        shard.reportedBatch = owner.store.lastBatch
        if owner.isEnding { return isOwner ? release(number, by: owner.worker) : () }
        work(number)
    }

    private func reply(
        _ kind: MessageKind, _ payload: [UInt8], to message: Message, from shard: Int
    ) {
        send(
            Message(
                from: .shard(shard), to: message.from, kind: kind,
                part: message.part.with(payload: payload)))
    }

    /// The owner looks after its tables.
    func inspect(_ number: Int) {
        guard let owner = shards[number].owner else { return }
        do throws(ShardFailure) { try owner.store.check() } catch { giveUp(number) }
    }

    /// Lets every device read the shard's lists as soon as routers ask it again, before a survey
    /// can have given it what it lacks.
    func readSoon(listsOf shard: Int) {
        for list in ring.lists.indices where ring.homes[list].contains(shard) {
            for device in devices.indices {
                let step = Step(
                    number: 1 << 22 + list * devices.count + device, atMilliseconds: milliseconds,
                    deed: .read(device: device, list: list))
                plan(.step(step), in: Self.routerLookMilliseconds + 1)
            }
        }
    }
}
