import Bus
import ListCRDT
package import Logging
import Observability
package import Redis
import ServiceLifecycle
import Synchronization

/// Exchanges with the other bridges, through Redis, who has which lists open. `PresenceBoard`
/// decides what to exchange and what to tell followers.
package final class PresenceExchange: Service {
    /// What this bridge has written to Redis expires after this time, unless the bridge renews it.
    static let secondsToLive: Int64 = 30
    /// Pause between two rounds. A single change is sent without waiting.
    static let pause = Duration.milliseconds(100)
    private static let beat = Duration.seconds(2)
    /// Lists that are exchanged in one round.
    private static let listsMax = 500

    private let redis: RedisClient
    private let instance: String
    private let logger: Logger
    private let board = Mutex(PresenceBoard())
    private let work = AsyncSignal()
    /// Raised when there may be news for followers.
    private let news = AsyncSignal()
    private let isBeatDue = Atomic(true)
    /// Without open lists, the bridge has no key to renew.
    private let mayHaveKey = Atomic(false)
    private let sessions = Atomic<UInt64>(0)

    package init(redis: RedisClient, instance: String, logger: Logger) {
        self.redis = redis
        self.instance = instance
        self.logger = logger
    }

    // MARK: - For sessions and the hub

    /// Returns a number for a new session.
    func newSession() -> UInt64 { sessions.wrappingAdd(1, ordering: .relaxed).newValue }

    /// Sets the lists that a session has open. Returns those that it has newly opened and that
    /// followers get no news of, with the people who have them open, so that the session can be
    /// told.
    func open(_ session: UInt64, _ person: PresentPerson, _ lists: Set<DocumentID>)
        -> [PresenceBoard.OpenList]
    {
        change { board in
            board.open(session, person, lists).map { .init($0, board.people(of: $0)) }
        }
    }

    func leave(_ session: UInt64) { change { $0.leave(session) } }

    func follow(_ list: DocumentID) { change { $0.follow(list) } }

    func unfollow(_ list: DocumentID) { change { $0.unfollow(list) } }

    func people(of list: DocumentID) -> [PresentPerson] { board.withLock { $0.people(of: list) } }

    /// Waits for news for the followers on this bridge. Nil if the task was cancelled. Only one
    /// task may call this.
    func nextTells() async -> [PresenceBoard.OpenList]? {
        guard await news.wait() else { return nil }
        return board.withLock { $0.takeTells() }
    }

    private func change<Result: Sendable>(_ body: (inout PresenceBoard) -> Result) -> Result {
        let result = board.withLock { body(&$0) }
        work.raise()
        news.raise()
        return result
    }

    // MARK: - With other bridges

    package func run() async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { tasks in
                tasks.addTask { await self.share() }
                tasks.addTask { await self.keepTime() }
            }
        }
        _ = try? await redis.send(RedisCommand("DEL", .string(Keys.open(instance))))
    }

    private func keepTime() async {
        repeat {
            isBeatDue.store(true, ordering: .relaxed)
            work.raise()
        } while (try? await ServiceThread.shared.sleep(untilNext: Self.beat)) != nil
    }

    /// Exchanges changes in rounds. Changes that arrive during a round are part of the next one.
    private func share() async {
        // In the first round, whatever an earlier run under the same name has left is deleted.
        var isFirst = true
        while await work.wait() {
            let work = board.withLock { $0.takeWork(limit: Self.listsMax) }
            let isBeat = isBeatDue.exchange(false, ordering: .relaxed) || isFirst
            do throws(RedisError) {
                if isBeat { try await beat(isFirst: isFirst) }
                isFirst = false
                if !work.isEmpty { try await carryOut(work) }
                if work.isFull(Self.listsMax) { self.work.raise() }
            } catch {
                // The work is done again at the next beat.
                board.withLock { $0.giveBack(work) }
                logger.debug("Presence not shared", metadata: ["error": "\(error)"])
            }
            guard (try? await ServiceThread.shared.sleep(for: Self.pause)) != nil else { return }
        }
    }

    /// Renews what this bridge has written, and finds out which other bridges are up.
    private func beat(isFirst: Bool) async throws(RedisError) {
        let key = RedisArgument.string(Keys.open(instance))
        if isFirst { _ = try await redis.send(RedisCommand("DEL", key)) }
        var isThere = false
        if mayHaveKey.load(ordering: .relaxed) {
            isThere =
                try await redis.send(RedisCommand("EXPIRE", key, .int(Self.secondsToLive))).int == 1
            mayHaveKey.store(isThere, ordering: .relaxed)
        }
        let others = try await Instances(redis: redis).live(role: "bridge").map(\.name).filter {
            $0 != instance
        }
        change { board in
            if !isThere { board.writeAgain() }
            board.bridges(are: Set(others))
        }
    }

    private func carryOut(_ work: PresenceBoard.Work) async throws(RedisError) {
        if !work.writes.isEmpty { mayHaveKey.store(true, ordering: .relaxed) }
        let replies = try await redis.pipeline(
            writes(work.writes)
                + work.looks.map { look in
                    RedisCommand(
                        "HMGET",
                        arguments: [.string(Keys.open(look.bridge))]
                            + look.lists.map { .string($0.hex) })
                })
        if let failure = replies.lazy.compactMap(\.failure).first { throw failure }
        let found = zip(work.looks, replies.suffix(work.looks.count))
        change { board in
            for (look, reply) in found {
                for (list, text) in zip(look.lists, reply.array ?? []) {
                    board.found(
                        PresenceText.people(in: text.string ?? ""), at: look.bridge, of: list)
                }
            }
        }
    }

    /// The new state comes before the message about it, so that others find it when they look.
    private func writes(_ writes: [PresenceBoard.OpenList]) -> [RedisCommand] {
        guard !writes.isEmpty else { return [] }
        let key = RedisArgument.string(Keys.open(instance))
        let open = writes.filter { !$0.people.isEmpty }.flatMap { write -> [RedisArgument] in
            [.string(write.list.hex), .string(PresenceText.text(of: write.people))]
        }
        let closed = writes.filter(\.people.isEmpty).map { RedisArgument.string($0.list.hex) }
        var commands: [RedisCommand] = []
        if !open.isEmpty { commands.append(RedisCommand("HSET", arguments: [key] + open)) }
        if !closed.isEmpty { commands.append(RedisCommand("HDEL", arguments: [key] + closed)) }
        let fields: [(String, RedisArgument)] = [
            ("kind", "presence"), ("from", .string(instance)),
            ("lists", .string(PresenceText.text(of: writes.map(\.list)))),
        ]
        return commands + [
            RedisCommand("EXPIRE", key, .int(Self.secondsToLive)),
            .xadd(Keys.presence, fields, maxLength: StreamBounds.presenceEntriesMax),
        ]
    }

    /// Tells of changes at other bridges, once somebody follows it.
    var otherBridges: FollowedStream {
        FollowedStream(Keys.presence, from: .now) { [self] in
            change { $0.lookAgain() }
        } take: { [self] entries in
            for entry in entries {
                guard let bridge = entry.text("from"), bridge != instance,
                    let lists = entry.text("lists")
                else { continue }
                change { $0.changed(at: bridge, PresenceText.lists(in: lists)) }
            }
        }
    }
}

extension PresenceBoard.Work {
    fileprivate func isFull(_ limit: Int) -> Bool {
        writes.count >= limit || looks.contains { $0.lists.count >= limit }
    }
}
