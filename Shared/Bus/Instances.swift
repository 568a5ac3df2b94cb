package import Logging
package import Observability
package import Redis
package import Ring
internal import ServiceLifecycle

/// One running copy of a program.
package struct Instance: Sendable, Equatable {
    package var name: String
    package var role: String
    /// What others need to know of it, for example the URL where they reach it. Most need nothing.
    package var address: String
    package var sinceMilliseconds: UInt64
    /// The name of the machine or container that it runs on.
    package var host: String
    package var door: Door?

    /// Where gateways reach a bridge. It has a key of its own, because programs of 0.2.0 understand
    /// no more words in a bridge's address.
    package struct Door: Sendable, Equatable {
        package let address: HostPort
        /// Whether devices are sent through gateways, since the bridge has no public URL.
        package let isUsual: Bool

        package init(_ address: HostPort, isUsual: Bool) {
            self.address = address
            self.isUsual = isUsual
        }

        fileprivate init?(text: String) {
            let words = text.split(separator: " ").map(String.init)
            guard words.count >= 2, let address = HostPort(argument: words[0]) else { return nil }
            self.init(address, isUsual: words[1] == "usual")
        }

        fileprivate var text: String { "\(address) \(isUsual ? "usual" : "spare")" }
    }

    fileprivate var doorKey: String { Keys.alive("\(name):door") }

    package init(
        name: String, role: String, address: String, sinceMilliseconds: UInt64, host: String = ""
    ) {
        self.name = name
        self.role = role
        self.address = address
        self.sinceMilliseconds = sinceMilliseconds
        self.host = host
    }
}

/// Knows which instances are running. Each one lists itself in the hash `larder:instances`, and
/// renews a key of its own that expires when it dies.
package struct Instances: Sendable {
    /// An instance that has not renewed its key for this long counts as gone.
    package static let silenceMillisecondsMax = 6_000

    private let redis: RedisClient

    package init(redis: RedisClient) { self.redis = redis }

    /// Returns the running instances sorted by name, and removes dead ones from the list.
    package func live() async throws(RedisError) -> [Instance] {
        let reply = try await redis.send(RedisCommand("HGETALL", .string(Keys.instances)))
        let all = Self.parse(reply)
        guard !all.isEmpty else { return [] }
        let keys = all.map { Keys.alive($0.name) } + all.map(\.doorKey)
        let marks = try await redis.send(RedisCommand("MGET", arguments: keys.map { .string($0) }))
        let hosts = (marks.array ?? []).map(\.string)
        let gone = zip(all, hosts).filter { $1 == nil }.map(\.0.name)
        if !gone.isEmpty {
            _ = try await redis.send(
                RedisCommand(
                    "HDEL", arguments: [.string(Keys.instances)] + gone.map { .string($0) }))
        }
        return zip(all, zip(hosts, hosts.dropFirst(all.count))).compactMap { instance, marks in
            guard let host = marks.0 else { return nil }
            var instance = instance
            instance.door = marks.1.flatMap(Instance.Door.init(text:))
            instance.host = host
            return instance
        }.sorted { $0.name < $1.name }
    }

    package func live(role: String) async throws(RedisError) -> [Instance] {
        try await live().filter { $0.role == role }
    }

    /// Also sets `BusClock`, in the same round trip.
    fileprivate func announce(_ instance: Instance, logger: Logger) async throws(RedisError) {
        let value = "\(instance.role) \(instance.sinceMilliseconds) \(instance.address)"
        let asked = BusClock.uptime
        // A Redis without free memory refuses `SET`, but not `PEXPIRE`. So an instance that was
        // listed stays listed.
        func renew(_ key: String, _ text: String) -> [RedisCommand] {
            let lifetime = RedisArgument.int(Int64(Self.silenceMillisecondsMax))
            return [
                RedisCommand("PEXPIRE", .string(key), lifetime),
                RedisCommand("SET", .string(key), .string(text), "PX", lifetime),
            ]
        }
        // Whoever finds the instance finds its door.
        let door = instance.door.map { renew(instance.doorKey, $0.text) } ?? []
        let replies = try await redis.pipeline(
            [RedisCommand("TIME")] + door + renew(Keys.alive(instance.name), instance.host) + [
                RedisCommand(
                    "HSET", .string(Keys.instances), .string(instance.name), .string(value)),
                RedisCommand(
                    "EXPIRE", .string(Keys.reply(instance.name)),
                    .int(Int64(StreamBounds.replySecondsToLive))),
            ])
        if let time = replies.first { BusClock.follow(time, asked: asked, logger: logger) }
        // Redis may answer and still refuse writes: because its memory or disk is full, or because
        // it is a replica.
        if let failure = replies.dropFirst().compactMap(\.failure).first { throw failure }
    }

    fileprivate func withdraw(_ name: String) async throws(RedisError) {
        _ = try await redis.pipeline([
            RedisCommand("HDEL", .string(Keys.instances), .string(name)),
            RedisCommand("DEL", .string(Keys.alive(name))),
        ])
    }

    private static func parse(_ reply: RedisValue) -> [Instance] {
        let words = (reply.array ?? []).compactMap(\.string)
        return stride(from: 0, to: words.count - 1, by: 2).compactMap { index in
            let value = words[index + 1].split(
                separator: " ", maxSplits: 2, omittingEmptySubsequences: false)
            guard value.count == 3, let since = UInt64(value[1]) else { return nil }
            return Instance(
                name: words[index], role: String(value[0]), address: String(value[2]),
                sinceMilliseconds: since)
        }
    }
}

/// Announces this instance while it runs, and removes it from the list at the end.
///
/// Announcing is a write to Redis, like everything that services send one another. So its success
/// also decides whether this program reports Redis as ready.
package struct Presence: Service {
    /// Returns what others need to know of the instance now. If it throws, that is nothing.
    package typealias Address = @Sendable () async throws -> String

    private static let interval = Duration.milliseconds(Instances.silenceMillisecondsMax / 3)

    private let instances: Instances
    private let instance: Instance
    private let address: Address
    private let readiness: Readiness
    private let logger: Logger

    package init(
        _ identity: ServiceIdentity, address: @escaping Address, door: Instance.Door? = nil,
        redis: RedisClient,
        readiness: Readiness, logger: Logger
    ) {
        var instance = Instance(
            name: identity.instance, role: identity.role, address: "",
            sinceMilliseconds: wallClockMilliseconds(), host: ServiceIdentity.host)
        instance.door = door
        self.instance = instance
        self.address = address
        self.instances = Instances(redis: redis)
        self.readiness = readiness
        self.logger = logger
        readiness.set("redis", missing: "not connected yet")
    }

    package func run() async {
        await cancelWhenGracefulShutdown {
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
        do { try await instances.withdraw(instance.name) } catch {
            logger.debug("Presence not withdrawn", metadata: ["error": "\(error)"])
        }
    }

    /// Announces the instance now, because its address has changed.
    package func announce() async throws(RedisError) {
        var instance = instance
        instance.address = (try? await address()) ?? ""
        try await instances.announce(instance, logger: logger)
    }
}

extension Instance {
    /// A storage worker announces the zones whose servers it reaches.
    package static func workerAddress(_ zones: Set<Zone>) -> String {
        zones.map(\.name).sorted().joined(separator: ",")
    }

    /// The zones whose servers a storage worker reaches.
    package var zones: Set<Zone> {
        Set(address.split(separator: ",").compactMap { Zone(String($0)) })
    }

    /// A bridge announces two addresses: one for WebSockets, and one where sync-batchers publish.
    package static func bridgeAddress(live: String, changes: String) -> String {
        "\(live) \(changes)"
    }

    /// What the ids of a bridge's Socket.IO sessions begin with. It needs no escaping in a URL.
    package static func sessionPrefix(_ name: String) -> String {
        name.filter { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") } + "."
    }

    /// The WebSocket URL of a bridge: `ws://host:port/v1/live`. Nil for other programs.
    package var liveURL: String? { bridgeWords?.first.map(String.init) }
    /// The ZeroMQ endpoint of a bridge, where sync-batchers publish. Nil for other programs.
    package var changesEndpoint: String? { bridgeWords?.last.map(String.init) }

    private var bridgeWords: [Substring]? {
        let words = address.split(separator: " ")
        return role == "bridge" && words.count == 2 ? words : nil
    }
}
