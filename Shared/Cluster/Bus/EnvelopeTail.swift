internal import ListCRDT
package import Logging
package import Redis
internal import Synchronization

/// Reads the answers to this instance from its reply stream.
///
/// It starts at the stream's beginning, because an answer may arrive before the reader does.
/// Answers to an earlier process of the same name match no question, since ids start at a random
/// number.
package struct EnvelopeTail: Sendable {
    package typealias Take = @Sendable (Envelope) -> Void

    private let redis: RedisClient
    private let decoder: EnvelopeDecoder

    package init(redis: RedisClient, sender: BusSender, logger: Logger) {
        self.redis = redis
        decoder = EnvelopeDecoder(
            stream: Keys.reply(sender.instance), sender: sender, logger: logger)
    }

    /// Runs until cancelled, and follows `news` over the same connection.
    func run(beside news: [FollowedStream], _ take: @escaping Take) async {
        let past = Mutex(StreamPast(bytesMax: StreamBounds.readBytesMax))
        let replies = FollowedStream(
            decoder.stream, from: .after("0-0"),
            take: { entries in
                decoder.sender.post(
                    past.withLock { $0.removal(after: entries, of: decoder.stream) })
                entries.compactMap(decoder.envelope).forEach(take)
            })
        await NewsTail(redis, [replies] + news, logger: decoder.logger).follow()
    }

    /// For routers, which need the second of three answers as soon as the first. Once Redis is distant,
    /// this keeps several reads in flight, and that takes a consumer group. At that change, old answers
    /// are passed to `take` again.
    package func runReadingAhead(_ take: @escaping Take) async {
        let distant = AsyncSignal()
        let isDistant = await withTaskGroup { group in
            group.addTask {
                await run(beside: []) { envelope in
                    take(envelope)
                    if redis.distance != nil { distant.raise() }
                }
                distant.close()
            }
            defer { group.cancelAll() }
            return await distant.wait()
        }
        if isDistant { await readAsGroup(take) }
    }

    private func readAsGroup(_ take: @escaping Take) async {
        let consumer = StreamConsumer(
            redis, stream: decoder.stream, group: Keys.ringGroup, consumer: decoder.sender.instance,
            isOnlyMember: true, pastBytesMax: StreamBounds.readBytesMax)
        do {
            try await consumer.read { entries in
                entries.compactMap(decoder.envelope).forEach(take)
                decoder.sender.post(consumer.commandsForAck(entries.map(\.id)))
            }
        } catch {
            decoder.logger.warning(
                "Answers are read one batch at a time", metadata: ["error": "\(error)"])
            await run(beside: [], take)
        }
    }
}

/// Decodes stream entries. An entry that cannot be decoded is copied to the stream `larder:dead`
/// and skipped, so that it blocks nobody.
package struct EnvelopeDecoder: Sendable {
    let stream: String
    let sender: BusSender
    let logger: Logger

    package init(stream: String, sender: BusSender, logger: Logger) {
        self.stream = stream
        self.sender = sender
        self.logger = logger
    }

    package func envelope(_ entry: StreamEntry) -> Envelope? {
        do throws(DecodingFailure) { return try Envelope(entry) } catch {
            logger.warning(
                "An entry cannot be decoded",
                metadata: ["stream": "\(stream)", "entry": "\(entry.id)"])
            let fields = [
                ("stream", RedisArgument.string(stream)), ("entry", .string(entry.id)),
                ("why", .string("\(error)")),
            ]
            sender.post([
                .xadd(
                    Keys.dead, fields + entry.fields.map { ($0.name, .bytes($0.value)) })
            ])
            return nil
        }
    }
}
