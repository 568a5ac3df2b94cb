package import Logging
package import Observability
package import Redis
internal import ServiceLifecycle
internal import Synchronization

/// Announces this instance while it runs, and removes it from the list at the end.
///
/// Announcing is a write to Redis, like everything that services send one another. So its success
/// also decides whether this program reports Redis as ready.
package final class Presence: Service {
    /// Returns what others need to know of the instance now. If it throws, that is nothing.
    package typealias Address = @Sendable () async throws -> String

    private struct Announcement: Equatable {
        let instance: Instance
        let facts: InstanceFacts
    }

    private static let interval = Duration.milliseconds(Instances.silenceMillisecondsMax / 3)
    /// For this long after an announcement, heartbeats only say that it still holds.
    private static let announcementHolds = Duration.seconds(30)
    private static let lifetime = RedisArgument.int(Int64(Instances.silenceMillisecondsMax))

    private let redis: RedisClient
    private let instance: Instance
    private let address: Address
    private let facts: OwnFacts
    private let readiness: Readiness
    private let logger: Logger
    private let renewals = Atomic(0)
    private let last = Mutex<(what: Announcement, at: ContinuousClock.Instant)?>(nil)

    package init(
        _ identity: ServiceIdentity, address: @escaping Address, door: Instance.Door? = nil,
        facts: OwnFacts = OwnFacts(), redis: RedisClient, readiness: Readiness, logger: Logger
    ) {
        var instance = Instance(
            name: identity.instance, role: identity.role, address: "",
            sinceMilliseconds: wallClockMilliseconds(),
            host: identity.machine ?? ServiceIdentity.host)
        facts.note { $0.machines = identity.machines }
        instance.door = door
        self.instance = instance
        self.address = address
        self.facts = facts
        self.redis = redis
        self.readiness = readiness
        self.logger = logger
        readiness.set("redis", missing: "not connected yet")
    }

    package func run() async {
        await cancelWhenGracefulShutdown { [self] in
            repeat {
                do {
                    try await announce()
                    readiness.set("redis", missing: nil)
                } catch {
                    readiness.set("redis", missing: "\(error)")
                    logger.debug("Presence not announced", metadata: ["error": "\(error)"])
                }
            } while (try? await ServiceThread.shared.sleep(untilNext: Self.interval)) != nil
        }
        do {
            _ = try await redis.pipeline([
                RedisCommand("HDEL", .string(Keys.instances), .string(instance.name)),
                RedisCommand("DEL", .string(Keys.alive(instance.name)), .string(instance.factsKey)),
            ])
        } catch {
            logger.debug("Presence not withdrawn", metadata: ["error": "\(error)"])
        }
    }

    /// Announces the instance now, because its address has changed.
    package func announce() async throws(RedisError) {
        var instance = instance
        instance.address = (try? await address()) ?? ""
        let present = Announcement(instance: instance, facts: facts.present)
        // If anything below fails, the next heartbeat tells all again.
        let before = last.withLock { $0.take() }
        if let before, before.what == present, .now - before.at < Self.announcementHolds,
            try await renew()
        {
            return last.withLock { $0 = before }
        }
        try await tell(present)
        last.withLock { $0 = (present, .now) }
    }

    /// False if Redis has forgotten the instance, or takes no writes.
    private func renew() async throws(RedisError) -> Bool {
        let door = instance.door.map { _ in
            RedisCommand("PEXPIRE", .string(instance.doorKey), Self.lifetime)
        }
        let alive = RedisCommand(
            "SET", .string(Keys.alive(instance.name)), .string(instance.host), "PX", Self.lifetime,
            "XX")
        let commands = [door, alive].compactMap(\.self)
        let setsClock = renewals.add(1, ordering: .relaxed).newValue.isMultiple(of: 3)
        let replies = setsClock ? try await send(commands) : try await redis.pipeline(commands)
        return replies.allSatisfy { $0 == .integer(1) || $0 == .status("OK") }
    }

    private func tell(_ announcement: Announcement) async throws(RedisError) {
        let instance = announcement.instance
        // A Redis without free memory refuses `SET`, but not `PEXPIRE`. So an instance that was
        // listed stays listed.
        func keep(_ key: String, _ text: String) -> [RedisCommand] {
            [
                RedisCommand("PEXPIRE", .string(key), Self.lifetime),
                RedisCommand("SET", .string(key), .string(text), "PX", Self.lifetime),
            ]
        }
        let seconds = RedisArgument.int(Int64(StreamBounds.replySecondsToLive))
        let facts = RedisCommand(
            "SET", .string(instance.factsKey), .bytes(try announcement.facts.encoded()), "EX",
            seconds)
        let listing = RedisCommand(
            "HSET", .string(Keys.instances), .string(instance.name), .string(instance.listing))
        // Whoever finds the instance finds its door and its facts.
        let door = instance.door.map { keep(instance.doorKey, $0.text) } ?? []
        let replies = try await send(
            door + [facts] + keep(Keys.alive(instance.name), instance.host)
                + [listing, RedisCommand("EXPIRE", .string(Keys.reply(instance.name)), seconds)])
        // Redis may answer and still refuse writes: because its memory or disk is full, or because
        // it is a replica.
        if let failure = replies.compactMap(\.failure).first { throw failure }
    }

    /// Also sets `BusClock`, in the same round trip.
    private func send(_ commands: [RedisCommand]) async throws(RedisError) -> [RedisValue] {
        let asked = BusClock.uptime
        let replies = try await redis.pipeline([RedisCommand("TIME")] + commands)
        if let time = replies.first { BusClock.follow(time, asked: asked, logger: logger) }
        return Array(replies.dropFirst())
    }
}
