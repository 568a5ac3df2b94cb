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
    /// Every so many heartbeats also set the clock.
    private static let beatsPerClock = 3
    /// Every so many also extend the keys that live for a minute.
    private static let beatsPerExtension = 15
    private static let lifetime = RedisArgument.int(Int64(Instances.silenceMillisecondsMax))

    private let redis: RedisClient
    private let instance: Instance
    private let address: Address
    private let facts: OwnFacts
    private let readiness: Readiness
    private let logger: Logger
    private let renewals = Atomic(0)
    private let last = Mutex<Announcement?>(nil)
    private let onFull: @Sendable () -> Void

    /// - Parameter onFull: called at each heartbeat that Redis refuses for lack of memory.
    package init(
        _ identity: ServiceIdentity, address: @escaping Address, door: Instance.Door? = nil,
        facts: OwnFacts = OwnFacts(), redis: RedisClient, readiness: Readiness, logger: Logger,
        onFull: @escaping @Sendable () -> Void = {}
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
        self.onFull = onFull
        readiness.set("redis", missing: "not connected yet")
    }

    package func run() async {
        await cancelWhenGracefulShutdown { [self] in
            var wasAtLimit = false
            repeat {
                let limit = await beat()
                if let limit, !wasAtLimit {
                    logger.warning(
                        "Redis has reached a limit. \(limit.advice)",
                        metadata: ["reason": "\(limit.reason)"])
                }
                wasAtLimit = limit != nil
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

    /// Returns which limit of Redis is reached and what to do about it, or nil if none is.
    private func beat() async -> (reason: String, advice: String)? {
        let refusal = redis.refusedConnections
        facts.note { $0.refusedConnections = refusal }
        do {
            try await announce()
            readiness.set("redis", missing: refusal)
            return refusal.map { ($0, RedisPlan.connectionsAdvice) }
        } catch {
            readiness.set("redis", missing: "\(error)")
            logger.debug("Presence not announced", metadata: ["error": "\(error)"])
            if error.code == "OOM" { onFull() }
            return RedisPlan.advice(about: "\(error)").map { ("\(error)", $0) }
        }
    }

    /// Announces the instance now, because its address has changed.
    package func announce() async throws(RedisError) {
        var instance = instance
        instance.address = (try? await address()) ?? ""
        let present = Announcement(instance: instance, facts: facts.present)
        // If anything below fails, the next heartbeat tells all again.
        let isUnchanged = last.withLock { $0.take() } == present
        let isRenewed = isUnchanged ? try await renew(instance) : false
        if !isRenewed { try await tell(present) }
        last.withLock { $0 = present }
    }

    /// False if Redis has forgotten the instance, or takes no writes.
    private func renew(_ instance: Instance) async throws(RedisError) -> Bool {
        let count = renewals.add(1, ordering: .relaxed).newValue
        let extends = count.isMultiple(of: Self.beatsPerExtension)
        async let clock: Void = count.isMultiple(of: Self.beatsPerClock) ? setClock() : ()
        let arguments =
            [instance.name, instance.host, instance.door == nil ? "" : "door"]
            + (extends ? [instance.listing] : [])
        let reply = try await redis.poll(
            lua: Self.renewing, keys: [Keys.alive(""), Keys.instances],
            arguments: arguments.map(RedisArgument.string))
        await clock
        if extends { _ = try await redis.send(extensionOfReplies) }
        return reply == .integer(1)
    }

    /// `SET` comes first, since a full Redis refuses it only before a script's other writes.
    private static let renewing = """
        local alive, lifetime = KEYS[1] .. ARGV[1], \(Instances.silenceMillisecondsMax)
        local set = redis.pcall('SET', alive, ARGV[2], 'PX', lifetime, 'XX')
        if not set or set.err then return 0 end
        if ARGV[3] == 'door' and redis.call('PEXPIRE', alive .. ':door', lifetime) == 0 then return 0 end
        if not ARGV[4] then return 1 end
        redis.call('HSET', KEYS[2], ARGV[1], ARGV[4])
        return redis.call('EXPIRE', alive .. ':facts', \(StreamBounds.replySecondsToLive))
        """

    private var extensionOfReplies: RedisCommand {
        RedisCommand(
            "EXPIRE", .string(Keys.reply(instance.name)),
            .int(Int64(StreamBounds.replySecondsToLive)))
    }

    /// If Redis does not answer, the heartbeat beside it reports that.
    private func setClock() async {
        let asked = BusClock.uptime
        guard let time = try? await redis.poll([RedisCommand("TIME")]).first else { return }
        BusClock.follow(time, asked: asked, logger: logger)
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
                + [listing, extensionOfReplies])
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
