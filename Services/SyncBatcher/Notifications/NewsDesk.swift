import Bus
import Foundation
import JobQueue
import ListCRDT
import Logging
import Metrics
import Observability
import Redis
import Ring
import ServiceLifecycle
import Synchronization
import WebPush

/// Collects in Redis what was added and assigned in watched lists, and adds a delayed job for each
/// list. All of that happens after the changes were announced, and nothing waits for it.
final class NewsDesk: Service {
    /// Of one list only so many deeds are kept, the first.
    private static let perListMax = 1_000
    private static let waitingMax = 50_000
    /// Redis is asked at most this often.
    private static let rest = Duration.milliseconds(250)
    private static let lifetimeMilliseconds: Int64 = 24 * 3_600_000

    private struct Line {
        var news: [DocumentID: [ItemNews]] = [:]
        /// The lists in which an item with a time of day has changed.
        var timed: Set<DocumentID> = []
        var count = 0
    }

    private let redis: RedisClient
    private let queue: JobQueue
    private let joinMilliseconds: UInt64
    private let logger: Logger
    private let line = Mutex(Line())
    private let signal = AsyncSignal()
    private let dropped = Counter(label: "larder_notification_news_dropped_total")

    init(redis: RedisClient, queue: JobQueue, joinMilliseconds: UInt64, logger: Logger) {
        (self.redis, self.queue, self.logger) = (redis, queue, logger)
        self.joinMilliseconds = joinMilliseconds
    }

    func note(_ change: LiveChange) {
        let news = ItemNews.all(in: change)
        let isTimed = ItemNews.hasTimedItem(change)
        if news.isEmpty, !isTimed { return }
        let isTaken = line.withLock { line in
            guard line.count < Self.waitingMax else { return false }
            line.news[change.document, default: []] += news
            if isTimed { line.timed.insert(change.document) }
            line.count += max(1, news.count)
            return true
        }
        if isTaken { signal.raise() } else { dropped.increment(by: news.count) }
    }

    func run() async {
        await withGracefulShutdownHandler {
            var isFailing = false
            while await signal.wait() {
                let taken = line.withLock { exchange(&$0, with: Line()) }
                do {
                    try await store(taken.news, timed: taken.timed)
                    isFailing = false
                } catch {
                    dropped.increment(by: taken.count)
                    if !isFailing {
                        logger.warning(
                            "Edits cause no notifications", metadata: ["error": "\(error)"])
                    }
                    isFailing = true
                }
                if !Task.isShuttingDownGracefully {
                    try? await ServiceThread.shared.sleep(for: Self.rest)
                }
            }
        } onGracefulShutdown: {
            self.signal.close()
        }
    }

    /// Passes on what was collected of a list, oldest first, and forgets it if that succeeds.
    func take(of list: DocumentID, _ body: ([Deed]) async throws -> Void) async throws {
        let key = RedisArgument.string(Keys.news(of: list.hex))
        let texts = try await redis.send(RedisCommand("ZRANGE", key, 0, -1)).array ?? []
        let members = texts.compactMap(\.string)
        if members.isEmpty { return }
        try await body(members.map { try JSONDecoder().decode(Deed.self, from: Data($0.utf8)) })
        _ = try await redis.send(
            RedisCommand("ZREM", arguments: [key] + members.map(RedisArgument.string)))
    }

    private func store(_ news: [DocumentID: [ItemNews]], timed: Set<DocumentID>) async throws {
        for list in try await WatchedLists(redis: redis).among(news.keys.sorted()) {
            if timed.contains(list) {
                _ = try await queue.add(NotificationJob.reminders(list: list).new())
            }
            let fresh = try await untold(Array(news[list, default: []].prefix(Self.perListMax)))
            if fresh.isEmpty { continue }
            let key = RedisArgument.string(Keys.news(of: list.hex))
            let first = Int64(clamping: BusClock.now) * Int64(Self.perListMax)
            let members = try zip(first..., fresh).flatMap { place, news -> [RedisArgument] in
                [.int(place), .string(try news.deed.sortedJSON())]
            }
            _ = try await send([
                RedisCommand("ZADD", arguments: [key, "NX"] + members),
                RedisCommand("ZREMRANGEBYRANK", key, .int(Int64(Self.perListMax)), -1),
                RedisCommand("PEXPIRE", key, .int(Self.lifetimeMilliseconds)),
            ])
            _ = try await queue.add(
                NotificationJob.join(list: list).new(delayMilliseconds: joinMilliseconds))
        }
    }

    /// Leaves out the assignments and moves that were seen before.
    private func untold(_ news: [ItemNews]) async throws -> [ItemNews] {
        let lifetime = RedisArgument.int(Int64(ItemNews.lifetimeMilliseconds))
        let marks = news.compactMap(\.onceKey).map {
            RedisCommand("SET", .string($0), 1, "NX", "PX", lifetime)
        }
        var replies = try await send(marks).makeIterator()
        return news.filter { $0.onceKey == nil || replies.next()?.isNull == false }
    }

    private func send(_ commands: [RedisCommand]) async throws -> [RedisValue] {
        let replies = try await redis.pipeline(commands)
        if let failure = replies.compactMap(\.failure).first { throw failure }
        return replies
    }
}
