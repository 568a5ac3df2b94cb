internal import Accounts
package import Bus
internal import GatewayHTTP
package import ListCRDT
internal import Metrics
package import Ring
internal import Synchronization

/// Reaches the storage shards through the ring-routers. Has what was committed announced.
package final class BusDocumentStore: DocumentStore {
    private let requestClient: RequestClient
    private let pushes: PushOutbox
    private let changes: ChangeOutbox
    private let bulk: BulkOutbox?
    private let room = ReadAdmission()
    private let outcomes = WriteResult.Status.allCases.map { status in
        (status, Counter(label: "larder_pushes_total", dimensions: [("outcome", "\(status)")]))
    }

    /// The store of one large sync.
    private struct Bulk: DocumentStore {
        let store: BusDocumentStore
        let outbox: BulkOutbox
        let turn: BulkOutbox.Turn

        func read(_ document: DocumentID, _ question: ReadPayload, trace: UInt64) async
            -> ReadResult
        {
            await store.read(document, question, trace, self)
        }

        func write(_ submission: Submission, then: @escaping @Sendable ([WriteResult]) -> Void) {
            store.write(submission, self, then)
        }
    }

    package init(requestClient: RequestClient, changes: ChangeOutbox, bulk: BulkOutbox? = nil) {
        self.requestClient = requestClient
        self.changes = changes
        self.bulk = bulk
        pushes = PushOutbox(sender: requestClient.sender)
    }

    package func bulkStore(size: Int, username: String) -> (any DocumentStore)? {
        guard let bulk, size > bulk.smallSyncMax else { return nil }
        return Bulk(store: self, outbox: bulk, turn: BulkOutbox.Turn(username: username))
    }

    // MARK: Reading

    package func read(_ document: DocumentID, _ question: ReadPayload, trace: UInt64) async
        -> ReadResult
    {
        await read(document, question, trace, nil)
    }

    private func read(
        _ document: DocumentID, _ question: ReadPayload, _ trace: UInt64, _ bulk: Bulk?
    ) async -> ReadResult {
        let weight = await weight(of: document, question, trace, bulk)
        guard await room.enter(weight, for: document, isWhole: question.what == .whole) else {
            return ReadResult(.unreachable)
        }
        defer { room.leave(weight) }
        let isLight = weight <= GatewayLimits.bulkReadWeightMax
        return await ask(document, question, trace, isLight ? bulk : nil, weight)
    }

    /// How much the answer may weigh, in bytes. If the document has not been read lately, its
    /// shards are asked for its weight first.
    private func weight(
        of document: DocumentID, _ question: ReadPayload, _ trace: UInt64, _ bulk: Bulk?
    ) async
        -> Int
    {
        switch question.what {
        case .access, .context, .listedWeight: return 0
        case .missing, .operations, .entries, .history, .log:
            if let known = room.weight(of: document) { return known }
            // Gateways write these themselves and keep them light, but 0.2.0 filled the directory.
            if question.kind == .account, document != .directory { return 0 }
            return await ask(document, ReadPayload(question.kind, .context), trace, bulk).weight
        }
    }

    private func ask(
        _ document: DocumentID, _ question: ReadPayload, _ trace: UInt64, _ bulk: Bulk?,
        _ weight: Int = 0
    ) async -> ReadResult {
        let more = UInt64(max(0, weight) / GatewayLimits.readWeightPerMillisecond)
        let result: ReadResult
        if let bulk, let answer = await relayed(document, question, trace, bulk) {
            result = await ReadResult(answer: answer)
        } else {
            result = await requestClient.read(
                document, question, trace: trace,
                deadlineMilliseconds: BusClock.now + GatewayLimits.readPatienceMilliseconds + more)
        }
        if result.status == .found, question.what != .listedWeight {
            room.learn(result.weight, of: document)
        }
        return result
    }

    private func relayed(
        _ document: DocumentID, _ question: ReadPayload, _ trace: UInt64, _ bulk: Bulk
    ) async -> [UInt8]? {
        await withCheckedContinuation { continuation in
            bulk.outbox.ask(
                .read, [(document, question.encoded)], trace: trace,
                patienceMilliseconds: GatewayLimits.readPatienceMilliseconds, in: bulk.turn
            ) { continuation.resume(returning: $0[0]) }
        }
    }

    // MARK: Writing

    private typealias Push = (document: DocumentID, payload: [UInt8])

    package func write(_ submission: Submission, then: @escaping @Sendable ([WriteResult]) -> Void)
    {
        write(submission, nil, then)
    }

    private func write(
        _ submission: Submission, _ bulk: Bulk?, _ then: @escaping @Sendable ([WriteResult]) -> Void
    ) {
        let (now, trace, isBulk) = (wallClockMilliseconds(), submission.trace, bulk != nil)
        let all = submission.writes.map {
            Push($0.document, submission.payload(of: $0, atMilliseconds: now).encoded)
        }
        let finish = { @Sendable [self] (answers: [[UInt8]?]) in
            let results = answers.map { answer in
                answer.flatMap { try? WriteResult(decoding: $0) } ?? WriteResult(.unconfirmed)
            }
            learnWeights(from: submission, results)
            then(results)
            for (status, counter) in outcomes {
                let count = results.count { $0.status == status }
                if count > 0 { counter.increment(by: count) }
            }
            changes.post(
                submission.changes(committed: results, atMilliseconds: now), isBulk: isBulk)
        }
        guard let bulk else { return send(all, trace, finish) }
        bulk.outbox.ask(
            .write, all, trace: trace,
            patienceMilliseconds: GatewayLimits.writePatienceMilliseconds, in: bulk.turn
        ) { [self] answers in
            let missing = answers.indices.filter { answers[$0] == nil }
            send(missing.map { all[$0] }, trace) { later in
                var answers = answers
                for (index, answer) in zip(missing, later) { answers[index] = answer }
                finish(answers)
            }
        }
    }

    /// A list that consists of one write weighs as much as that, so its first read need not ask.
    private func learnWeights(from submission: Submission, _ results: [WriteResult]) {
        for (write, result) in zip(submission.writes, results)
        where result.status == .committed && write.delta.kind == .list && write.delta.touches(.head)
        {
            guard result.context == write.delta.context else { continue }
            room.learn(write.delta.weight, of: write.document)
        }
    }

    /// The short path: with the next wave.
    private func send(
        _ all: [Push], _ trace: UInt64, _ then: @escaping @Sendable ([[UInt8]?]) -> Void
    ) {
        let deadline = BusClock.now + GatewayLimits.writePatienceMilliseconds
        let number = Mutex<Int?>(nil)
        requestClient.ask(all.count, deadlineMilliseconds: deadline) { ids in
            let posted = pushes.post(
                zip(all, ids).map { push, id in
                    MessagePart(
                        id: id, document: push.document, trace: trace,
                        deadlineMilliseconds: deadline, payload: push.payload)
                })
            number.withLock { $0 = posted }
            return posted != nil
        } then: { [pushes] answers in
            if let number = number.withLock({ $0 }) { pushes.answered(number) }
            then(answers)
        }
    }
}

extension Submission {
    /// It is nobody's edit. Followers get it when the bridges next tell them what their lists hold.
    private func isCompaction(_ delta: Delta) -> Bool {
        author == .operators && delta.kind == .list && !delta.touches(.head)
            && !delta.touches(.members)
    }

    /// What others are told of it. A write without operations only asks whether anything is taken.
    fileprivate func changes(committed results: [WriteResult], atMilliseconds now: UInt64)
        -> [LiveChange]
    {
        zip(writes, results).compactMap { write, result in
            guard result.status == .committed, write.isLogged, !write.delta.isEmpty,
                !isCompaction(write.delta)
            else { return nil }
            return LiveChange(
                document: write.document, author: author, username: username, atMilliseconds: now,
                trace: trace, delta: write.delta.withoutVerifiers,
                seen: write.delta.kind == .list ? result.seen : nil)
        }
    }
}

extension Delta {
    /// An account's change still tells that its password was set, but not what it was set to.
    fileprivate var withoutVerifiers: Delta {
        guard kind == .account else { return self }
        let blanked = entries.map { key, change in
            let versions = change.versions.map { version in
                var fields = Fields()
                for slot in version.fields.registers {
                    let value = slot.field == .passwordVerifier ? .bytes([]) : slot.content.value
                    fields.apply(.set(slot.field, value), stamp: slot.content.stamp)
                }
                return Version(dot: version.dot, fields: fields)
            }
            let blanked = EntryDelta(
                covered: change.covered, replaced: change.replaced, versions: versions)
            return (key, blanked)
        }
        return Delta(kind: kind, entries: blanked)
    }
}
