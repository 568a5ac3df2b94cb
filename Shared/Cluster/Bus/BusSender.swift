package import Logging
package import Redis
package import Ring
internal import ServiceLifecycle
internal import Synchronization

/// Sends messages to streams. A lone message leaves at once. Under load, messages to the same
/// stream share one entry, and all entries that wait go out in one pipeline. The next one waits for its
/// answer, unless Redis is distant.
package final class BusSender: Service {
    /// Messages and commands that may wait. Beyond that `post` refuses more.
    package static let waitingMax = 50_000
    /// Bytes of payloads and commands that may wait.
    package static let waitingBytesMax = 32 << 20
    private static let pipelineBytesMax = 4 << 20
    /// Batches in flight to a distant Redis.
    private static let flightsMax = 8

    private struct Heading: Hashable {
        var stream: String
        var kind: MessageKind
        var epoch: UInt64
    }

    private struct Waiting {
        var order: [Heading] = []
        var parts: [Heading: [MessagePart]] = [:]
        var commands: [RedisCommand] = []
        var count = 0
        var bytes = 0
        /// Callers of `waitUntilSent`.
        var watchers: [CheckedContinuation<Void, Never>] = []
        /// Whether what waits is the last that will be sent.
        var isLast = false
    }

    package let instance: String
    private let redis: RedisClient
    private let logger: Logger
    private let waiting = Mutex(Waiting())
    private let added = Mutex(AddedEntries())
    private let signal = AsyncSignal()
    /// `RequestClient` runs it, since only those who ask the ring need it.
    let ringParts: PartsWatch
    private let ringTurn = Atomic(Int.random(in: 0..<ClusterParts.count))

    package init(redis: RedisClient, instance: String, logger: Logger) {
        self.redis = redis
        self.instance = instance
        self.logger = logger
        ringParts = .ofRing(redis: redis, logger: logger)
    }

    /// The round-trip time if Redis is distant, and otherwise nil.
    package var distance: Duration? { redis.distance }

    /// Queues a message. False means that the queue is full and the message was not accepted.
    @discardableResult
    package func post(
        _ kind: MessageKind, _ part: MessagePart, to stream: String, epoch: UInt64 = 0
    ) -> Bool { post(kind, [part], to: stream, epoch: epoch) }

    /// Queues messages that leave together. False means that there is no room for all of them, and
    /// that none was accepted.
    @discardableResult
    package func post(
        _ kind: MessageKind, _ parts: [MessagePart], to stream: String, epoch: UInt64 = 0
    ) -> Bool {
        let bytes = parts.reduce(0) { $0 + $1.payload.count }
        let taken = waiting.withLock { waiting in
            guard waiting.count + parts.count <= Self.waitingMax,
                waiting.bytes + bytes <= Self.waitingBytesMax
            else {
                return false
            }
            waiting.bytes += bytes
            let heading = Heading(stream: stream, kind: kind, epoch: epoch)
            if waiting.parts[heading]?.append(contentsOf: parts) == nil {
                waiting.parts[heading] = parts
                waiting.order.append(heading)
            }
            waiting.count += parts.count
            return true
        }
        if taken { signal.raise() }
        return taken
    }

    /// Queues commands that are sent after all messages queued so far, such as the acknowledgement
    /// of the requests that those messages answer.
    @discardableResult
    package func post(_ commands: [RedisCommand]) -> Bool {
        if commands.isEmpty { return true }
        let bytes = commands.reduce(0) { $0 + $1.encodedSizeMax }
        let taken = waiting.withLock { waiting in
            guard waiting.count + commands.count <= Self.waitingMax,
                waiting.bytes + bytes <= Self.waitingBytesMax
            else {
                return false
            }
            waiting.commands += commands
            waiting.count += commands.count
            waiting.bytes += bytes
            return true
        }
        if taken { signal.raise() }
        return taken
    }

    /// Returns when Redis has everything that was queued before this call, or when sending it has
    /// failed.
    package func waitUntilSent() async {
        await withCheckedContinuation { continuation in
            let isOver = waiting.withLock { waiting in
                if !waiting.isLast { waiting.watchers.append(continuation) }
                return waiting.isLast
            }
            if isOver { continuation.resume() } else { signal.raise() }
        }
    }

    /// Sends until graceful shutdown, and then what is still queued. Start this service before
    /// those that use it, so that it stops after them.
    package func run() async {
        await withGracefulShutdownHandler {
            await sendUntilClosed()
            waiting.withLock { $0.isLast = true }
            await flush(takeWaiting())
        } onGracefulShutdown: {
            self.signal.close()
        }
    }

    private func sendUntilClosed() async {
        await withTaskGroup(of: Void.self) { flights in
            var count = 0
            while await signal.wait() {
                if count == Self.flightsMax {
                    await flights.next()
                    count -= 1
                }
                let batch = takeWaiting()
                // A later batch could overtake one of several pipelines.
                let mayOverlap = batch.watchers.isEmpty && batch.bytes < Self.pipelineBytesMax
                if mayOverlap, redis.distance != nil {
                    flights.addTask { await self.flush(batch) }
                    count += 1
                } else {
                    if count > 0 { await flights.waitForAll() }
                    count = 0
                    await flush(batch)
                }
            }
        }
    }

    private func takeWaiting() -> Waiting {
        waiting.withLock { waiting in
            defer { waiting = Waiting(isLast: waiting.isLast) }
            return waiting
        }
    }

    private func flush(_ batch: Waiting) async {
        defer { for watcher in batch.watchers { watcher.resume() } }
        var commands: [RedisCommand] = []
        var bytes = 0
        for heading in batch.order {
            let all = Envelope(
                kind: heading.kind, from: instance, epoch: heading.epoch,
                parts: batch.parts[heading] ?? [])
            for envelope in all.divided() {
                commands.append(command(for: envelope, to: heading.stream))
                bytes += envelope.parts.reduce(0) { $0 + $1.payload.count }
                guard bytes >= Self.pipelineBytesMax else { continue }
                await send(commands)
                (commands, bytes) = ([], 0)
            }
        }
        for command in batch.commands {
            commands.append(command)
            bytes += command.encodedSizeMax
            guard bytes >= Self.pipelineBytesMax else { continue }
            await send(commands)
            (commands, bytes) = ([], 0)
        }
        if !commands.isEmpty { await send(commands) }
    }

    /// Entries for the ring go to its parts in turn. Routers keep no order among them anyway.
    private func command(for envelope: Envelope, to stream: String) -> RedisCommand {
        guard ringParts.usesParts, stream == Keys.ring else {
            return .xadd(stream, envelope.fields)
        }
        let turn = ringTurn.add(1, ordering: .relaxed).newValue
        return .xadd(Keys.ringParts[turn % ClusterParts.count], envelope.fields)
    }

    /// Tries twice, since receiving a message twice is harmless. If both attempts fail the messages
    /// are lost, and whoever waits for an answer learns so at its deadline.
    private func send(_ commands: [RedisCommand]) async {
        for attempt in 1...2 {
            do {
                let replies = try await redis.pipeline(commands)
                post(added.withLock { $0.removals(after: commands, replies) })
                let failures = replies.compactMap(\.failure)
                if let failure = failures.first {
                    logger.warning(
                        "Redis refused messages",
                        metadata: ["error": "\(failure)", "messages": "\(failures.count)"])
                }
                return
            } catch {
                logger.warning(
                    "Messages not sent",
                    metadata: [
                        "error": "\(error)", "commands": "\(commands.count)",
                        "attempt": "\(attempt)",
                    ])
            }
        }
    }
}
