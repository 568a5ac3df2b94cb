package import Bus
import ListCRDT
package import Logging
import Metrics
import Observability
package import Postgres
package import Redis
import Ring
import ShardStore
import Synchronization

/// Processes the messages that arrive for a shard.
///
/// One task handles writes, so that two batches never overlap. Another one handles reads, so that
/// they do not wait for writes, a third one the heavy reads that it passes on, and a fourth one
/// surveys and upkeep. In each task, the messages that arrive during a batch form the next one.
package struct ShardHandler: Sendable {
    /// Messages in one transaction, and the bytes of their payloads. A batch of a single envelope
    /// may exceed both.
    private static let batchPartsMax = 512
    private static let batchBytesMax = 8 << 20
    /// Envelopes that may wait to be processed, and their bytes. Beyond that, requests of the same
    /// kind are turned away.
    private static let waitingMax = 4_096
    private static let waitingBytesMax = 16 << 20
    /// Reading more would hold up the other reads of its batch.
    private static let lightWeightMax = 2 * RequestExecutor.loopWeightMax

    let lease: ShardLease
    let keeper: PlacementKeeper
    private let copy: PlacementKeeper.Copy
    private let sender: BusSender
    private let pool: PostgresPool
    let memory: ShardMemory
    private let writer: ShardWriter
    let reader: ShardReader
    private let chores: ShardChores
    private let consumer: StreamConsumer
    private let stream: String
    let logger: Logger
    private let writes = ShardInbox(capacity: waitingMax, bytesMax: waitingBytesMax)
    private let reads = ShardInbox(capacity: waitingMax, bytesMax: waitingBytesMax)
    let heavyReads = ShardInbox(capacity: waitingMax, bytesMax: waitingBytesMax)
    private let surveys = ShardInbox(capacity: waitingMax, bytesMax: waitingBytesMax)

    package init(
        lease: ShardLease, keeper: PlacementKeeper, copy: PlacementKeeper.Copy, redis: RedisClient,
        sender: BusSender, pool: PostgresPool, historyDays: Int, logger: Logger
    ) {
        self.lease = lease
        self.keeper = keeper
        self.copy = copy
        self.sender = sender
        self.pool = pool
        memory = copy.memory
        self.logger = logger
        writer = ShardWriter(pool: pool, memory: memory)
        reader = ShardReader(pool: pool, memory: memory)
        chores = ShardChores(pool: pool, memory: memory, historyDays: historyDays, logger: logger)
        stream = Keys.shard(copy.shard.id)
        // All owners of a shard use the same consumer name. So a new owner finds at once what the
        // last one left unfinished.
        consumer = StreamConsumer(
            redis, stream: stream, group: Keys.shardGroup, consumer: "owner", isOnlyMember: true,
            pastBytesMax: StreamBounds.readBytesMax)
    }

    /// Runs until `end` is raised, and then finishes what it has read. If the lease or the ownership
    /// of the shard is lost, it stops at once and answers nothing more.
    package func run(until end: AsyncSignal) async throws {
        try await withThrowingTaskGroup { group in
            group.addTask { try await self.work(self.surveys) { try await self.tell($0) } }
            group.addTask { try await self.serve(until: end) }
            try await group.next()
            // A survey is not finished: it asks the next owner again.
            group.cancelAll()
        }
    }

    private func serve(until end: AsyncSignal) async throws {
        let reading = Task(executorPreference: ServiceThread.shared) {
            defer { end.raise() }
            try await self.takeIn()
        }
        defer { reading.cancel() }
        try await withThrowingTaskGroup { group in
            group.addTask {
                _ = await end.wait()
                reading.cancel()
                _ = await reading.result
                for inbox in [writes, reads] { inbox.close() }
            }
            group.addTask {
                let orders = ShardOrders(
                    changer: ShardChanger(copy.shard.id, pool: pool, memory: memory),
                    keeper: keeper, copy: copy, logger: logger)
                try await self.work(self.writes) {
                    try await self.write($0)
                    try await self.obey($0, orders)
                }
            }
            group.addTask {
                defer { heavyReads.close() }
                try await self.work(self.reads) {
                    try await self.read($0, weightMax: Self.lightWeightMax)
                }
            }
            group.addTask {
                try await self.work(self.heavyReads) {
                    await RequestExecutor.add(weight: ListLimits.weight)
                    try await self.read($0, weightMax: .max)
                }
            }
            // The first failure cancels the other tasks.
            while try await group.next() != nil {}
        }
        try await reading.value
    }

    private func takeIn() async throws {
        let decoder = EnvelopeDecoder(stream: stream, sender: sender, logger: logger)
        try await consumer.read { entries in
            for entry in entries { self.takeIn(entry, decoder) }
        }
    }

    private func takeIn(_ entry: StreamEntry, _ decoder: EnvelopeDecoder) {
        guard let envelope = decoder.envelope(entry) else {
            sender.post(consumer.commandsForAck([entry.id]))
            return
        }
        let inbox =
            switch envelope.kind {
            case .fetch: reads
            case .survey, .tend: surveys
            default: writes
            }
        for item in inbox.put(.init(entry: entry.id, envelope: envelope), now: BusClock.now) {
            turnAway(item)
        }
    }

    /// The router then does without this shard. Orders, surveys and upkeep are repeated unasked.
    func turnAway(_ item: ShardInbox.Item) {
        for (from, _, kind, part) in item.parts where !part.isLate(now: BusClock.now) {
            switch kind {
            case .apply, .mend: reply(.applied, WriteResult(.unconfirmed).encoded, to: part, from)
            case .fetch: reply(.fetched, ReadResult(.unreachable).encoded, to: part, from)
            default: break
            }
        }
        Counter(label: "larder_shard_requests_turned_away_total")
            .increment(by: item.envelope.parts.count)
        acknowledge([item])
    }

    private func work(_ inbox: ShardInbox, _ handle: ([ShardInbox.Item]) async throws -> Void)
        async throws
    {
        while let items = await inbox.take(
            partsMax: Self.batchPartsMax, bytesMax: Self.batchBytesMax)
        {
            guard lease.isValid else { throw ShardFailure.ownershipLost }
            let weight = RequestExecutor.weight(ofEncoded: items.reduce(0) { $0 + $1.bytes })
            try await RequestExecutor.run(weight: weight) { try await handle(items) }
            acknowledge(items)
        }
    }

    private func acknowledge(_ items: [ShardInbox.Item]) {
        let entries = items.compactMap(\.entry)
        if !entries.isEmpty { sender.post(consumer.commandsForAck(entries)) }
    }

    func admission(of part: MessagePart, _ epoch: UInt64) -> Admission {
        Admission(of: part.document, epoch: epoch, at: copy.shard.id, keeper.table)
    }

    private func obey(_ items: [ShardInbox.Item], _ orders: ShardOrders) async throws {
        for item in items where item.envelope.kind == .change {
            for part in item.envelope.parts {
                guard let result = try await orders.carryOut(part) else { continue }
                reply(.changed, result.encoded, to: part, item.envelope.from)
                keeper.report([copy])
            }
        }
    }

    // MARK: - Writes

    private struct Write {
        var part: MessagePart
        var from: String
        var request: ApplyRequest
    }

    private func write(_ items: [ShardInbox.Item]) async throws {
        let now = BusClock.now
        var batch: [Write] = []
        for (from, epoch, kind, part) in items.flatMap(\.parts)
        where !part.isLate(now: now) && (kind == .apply || kind == .mend) {
            let admission = admission(of: part, epoch)
            if admission != .admitted {
                let status: WriteResult.Status = admission == .stale ? .staleEpoch : .unconfirmed
                reply(.applied, WriteResult(status).encoded, to: part, from)
            } else if let payload = try? WritePayload(decoding: part.payload),
                payload.returned == nil || memory.takesReturns(now: wallClockMilliseconds())
            {
                let request = ApplyRequest(
                    document: part.document, payload: payload, isMend: kind == .mend)
                batch.append(Write(part: part, from: from, request: request))
            } else {
                reply(.applied, WriteResult(.refused).encoded, to: part, from)
            }
        }
        if !batch.isEmpty { try await commit(batch) }
    }

    private func commit(_ batch: [Write]) async throws {
        let started = ContinuousClock.now
        do throws(ShardFailure) {
            let results = try await writer.apply(batch.map(\.request))
            for (write, result) in zip(batch, results) {
                reply(.applied, result.encoded, to: write.part, write.from)
            }
            keeper.report([copy])
            copy.commits.committed()
            Timer(label: "larder_shard_commit_seconds").record(duration: started.duration(to: .now))
            Recorder(label: "larder_shard_batch_writes").record(batch.count)
        } catch {
            try await failed(batch, error)
        }
    }

    /// Handles a batch that could not be committed. It is split in halves, which are tried again: a
    /// single bad write must not make the others fail, and some batches are only too large.
    private func failed(_ batch: [Write], _ failure: ShardFailure) async throws {
        if case .ownershipLost = failure { throw failure }
        let isTriedAgain = batch.count > 1 && failure.isOfOneDocument
        logger.log(
            level: isTriedAgain ? .debug : .warning, "A batch was not committed",
            metadata: ["error": "\(failure)", "parts": "\(batch.count)"])
        if !failure.isOfOneDocument, case .postgres(let error) = failure, error.sqlState != nil {
            copy.commits.refused("\(error)")
        }
        guard isTriedAgain else {
            let status: WriteResult.Status = failure.isOfOneDocument ? .refused : .unconfirmed
            for write in batch {
                reply(.applied, WriteResult(status).encoded, to: write.part, write.from)
            }
            return
        }
        try await commit(Array(batch[..<(batch.count / 2)]))
        try await commit(Array(batch[(batch.count / 2)...]))
    }

    // MARK: - Surveys and upkeep

    private func tell(_ items: [ShardInbox.Item]) async throws {
        for (from, epoch, kind, part) in items.flatMap(\.parts) {
            if kind == .tend {
                guard !part.isLate(now: BusClock.now),
                    let result = try await chores.tend(part.payload)
                else { continue }
                reply(.tended, result, to: part, from)
            } else if epoch >= keeper.epoch, let result = try await chores.survey(part.payload) {
                // With an older table the router begins its survey anew when it has the newer one.
                reply(.surveyed, result, to: part, from)
            }
        }
    }

    func reply(
        _ kind: MessageKind, _ payload: [UInt8], to part: MessagePart, _ instance: String
    ) {
        if !sender.post(
            kind, part.with(payload: payload), to: Keys.reply(instance),
            epoch: keeper.epoch)
        {
            logger.warning("An answer was dropped: too many wait")
        }
    }
}

extension ShardFailure {
    /// Whether the failure is due to the batch, because of one of its documents or its size.
    /// Otherwise the shard itself has a problem, and smaller batches would not help.
    var isOfOneDocument: Bool {
        switch self {
        case .ownershipLost: false
        case .corrupt: true
        case .postgres(.tooMuch): true
        case .postgres(.server(ShardStatements.rowsMissing, _)): true
        case .postgres(.server(let sqlState, _)): ["21", "22", "23"].contains(sqlState.prefix(2))
        case .postgres: false
        }
    }
}
