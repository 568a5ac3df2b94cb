package import Redis

/// The names of Larder's keys in a Redis cluster, where a script or command reaches only the keys
/// of one slot. Keys that are used together get a common hash tag: `larder:{ring}:placement`.
/// `compose/servers/larder-redis-users` admits each key under its tag.
extension Keys {
    private static let prefix = "larder:"
    /// These are used one at a time, and spread over the nodes.
    private static let spread = [ring, changes, deliveries, access, events, dead]
    private static let spreadPrefixes = ["ring:", "shard:", "reply:", "claim:"]
    private static let tags = [
        ("session", "sessions"), ("limit:", "limits"), ("open:", "presence"),
        ("presence", "presence"),
    ]

    /// What is not listed above stands with the placement table, the leases and the instances.
    @Sendable package static func inCluster(_ key: String) -> String {
        guard key.utf8.starts(with: prefix.utf8) else { return key }
        let rest = key.utf8.dropFirst(prefix.utf8.count)
        if spreadPrefixes.contains(where: { rest.starts(with: $0.utf8) }) || spread.contains(key)
            || rest.first == UInt8(ascii: "{")
        {
            return key
        }
        let tag = tags.first { rest.starts(with: $0.0.utf8) }?.1 ?? "ring"
        return "\(prefix){\(tag)}:\(String(decoding: rest, as: UTF8.self))"
    }

    /// Whether an instance's replies would avoid the third of the slots that has `larder:changes`.
    /// That stream stays in one piece for its readers, so its primary is the busiest.
    package static func avoidsChanges(_ instance: String) -> Bool {
        func third(_ key: String) -> Int { RedisSlot.of(Array(key.utf8)) * 3 / RedisSlot.count }
        return third(reply(instance)) != third(changes)
    }

    /// The reverse of `inCluster`.
    package static func plain(_ stored: String) -> String {
        guard stored.hasPrefix(prefix + "{"), let end = stored.firstIndex(of: "}") else {
            return stored
        }
        return prefix + stored[end...].dropFirst(2)
    }
}

extension RedisClient {
    /// The streams from which routers read requests.
    package var ringStreams: [String] { [Keys.ring] + (isCluster ? Keys.ringParts : []) }
}

extension RedisConfiguration {
    /// For a client that uses Larder's keys.
    package static func ofLarder(url: String) throws(RedisConfigurationError) -> Self {
        var configuration = try RedisConfiguration(url: url)
        configuration.nameInCluster = Keys.inCluster
        return configuration
    }
}
