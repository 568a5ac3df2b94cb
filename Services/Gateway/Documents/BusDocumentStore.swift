internal import Accounts
package import Bus
package import ListCRDT
internal import Metrics
package import Ring
internal import Synchronization

/// Reaches the storage shards through the ring-routers. Has what was committed announced.
package struct BusDocumentStore: DocumentStore {
    private let requestClient: RequestClient
    private let pushes: PushOutbox
    private let changes: ChangeOutbox
    private let room = ReadAdmission()
    private let outcomes = WriteResult.Status.allCases.map { status in
        (status, Counter(label: "larder_pushes_total", dimensions: [("outcome", "\(status)")]))
    }

    package init(requestClient: RequestClient, changes: ChangeOutbox) {
        self.requestClient = requestClient
        self.changes = changes
        pushes = PushOutbox(sender: requestClient.sender)
    }

    package func read(_ document: DocumentID, _ question: ReadPayload, trace: UInt64) async
        -> ReadResult
    {
        let weight = await weight(of: document, question, trace)
        guard await room.enter(weight, for: document, isWhole: question.what == .whole) else {
            return ReadResult(.unreachable)
        }
        defer { room.leave(weight) }
        return await ask(document, question, trace, weight)
    }

    /// How much the answer may weigh, in bytes. If the document has not been read lately, its
    /// shards are asked for its weight first.
    private func weight(of document: DocumentID, _ question: ReadPayload, _ trace: UInt64) async
        -> Int
    {
        switch question.what {
        case .access, .context: return 0
        case .missing, .operations, .entries, .history:
            if let known = room.weight(of: document) { return known }
            // Gateways write these themselves and keep them light, but 0.2.0 filled the directory.
            if question.kind == .account, document != .directory { return 0 }
            return await ask(document, ReadPayload(question.kind, .context), trace).weight
        }
    }

    private func ask(
        _ document: DocumentID, _ question: ReadPayload, _ trace: UInt64, _ weight: Int = 0
    ) async -> ReadResult {
        let more = UInt64(max(0, weight) / GatewayLimits.readWeightPerMillisecond)
        let result = await requestClient.read(
            document, question, trace: trace,
            deadlineMilliseconds: BusClock.now + GatewayLimits.readPatienceMilliseconds
                + more)
        if result.status == .found { room.learn(result.weight, of: document) }
        return result
    }

    package func write(_ submission: Submission, then: @escaping @Sendable ([WriteResult]) -> Void)
    {
        let now = wallClockMilliseconds()
        let deadline = BusClock.now + GatewayLimits.writePatienceMilliseconds
        let number = Mutex<Int?>(nil)
        requestClient.ask(submission.writes.count, deadlineMilliseconds: deadline) { ids in
            let posted = pushes.post(
                zip(submission.writes, ids).map { write, id in
                    MessagePart(
                        id: id, document: write.document, trace: submission.trace,
                        deadlineMilliseconds: deadline,
                        payload: submission.payload(of: write, atMilliseconds: now).encoded)
                })
            number.withLock { $0 = posted }
            return posted != nil
        } then: { answers in
            if let number = number.withLock({ $0 }) { pushes.answered(number) }
            let results = answers.map { answer in
                answer.flatMap { try? WriteResult(decoding: $0) } ?? WriteResult(.unconfirmed)
            }
            then(results)
            for (status, counter) in outcomes {
                let count = results.count { $0.status == status }
                if count > 0 { counter.increment(by: count) }
            }
            changes.post(submission.changes(committed: results, atMilliseconds: now))
        }
    }
}

extension Submission {
    /// What others are told of it. A write without operations only asks whether anything is taken.
    fileprivate func changes(committed results: [WriteResult], atMilliseconds now: UInt64)
        -> [LiveChange]
    {
        zip(writes, results).compactMap { write, result in
            guard result.status == .committed, write.isLogged, !write.delta.isEmpty else {
                return nil
            }
            return LiveChange(
                document: write.document, author: author, username: username, atMilliseconds: now,
                trace: trace, delta: write.delta.withoutVerifiers)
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
