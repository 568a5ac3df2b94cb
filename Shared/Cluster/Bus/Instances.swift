package import Observability
package import Redis
package import Ring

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

    /// Where gateways reach a bridge. It is announced in a key of its own.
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

        var text: String { "\(address) \(isUsual ? "usual" : "spare")" }
    }

    var doorKey: String { Keys.alive("\(name):door") }
    var factsKey: String { Keys.alive("\(name):facts") }
    /// Its value in the hash `larder:instances`.
    var listing: String { "\(role) \(sinceMilliseconds) \(address)" }

    /// - Parameter row: its name, listing, host and door.
    fileprivate init?(row: [RedisValue]) {
        guard row.count == 4, let name = row[0].string, let listing = row[1].string else {
            return nil
        }
        let words = listing.split(separator: " ", maxSplits: 2, omittingEmptySubsequences: false)
        guard words.count == 3, let since = UInt64(words[1]) else { return nil }
        self.init(
            name: name, role: String(words[0]), address: String(words[2]), sinceMilliseconds: since,
            host: row[2].string ?? "")
        door = row[3].string.flatMap(Door.init(text:))
    }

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
        let keys = [Keys.instances, Keys.alive("")]
        let rows = try await redis.poll(lua: Self.listing, keys: keys).array ?? []
        return rows.compactMap { Instance(row: $0.array ?? []) }.sorted { $0.name < $1.name }
    }

    package func live(role: String) async throws(RedisError) -> [Instance] {
        try await live().filter { $0.role == role }
    }

    /// The second key is how the instances' own keys begin, which share its slot.
    private static let listing = """
        local all, rows = redis.call('HGETALL', KEYS[1]), {}
        for place = 1, #all, 2 do
            local alive = KEYS[2] .. all[place]
            local marks = redis.call('MGET', alive, alive .. ':door')
            if marks[1] then
                rows[#rows + 1] = {all[place], all[place + 1], marks[1], marks[2]}
            else
                redis.pcall('HDEL', KEYS[1], all[place])
            end
        end
        return rows
        """
}

extension Instance {
    /// The programs of which at least one must run, and what happens without it.
    package static let programs: [(role: String, without: String)] = [
        ("storage-replica", "no list can be read or saved"),
        ("ring-router", "no list can be read or saved"),
        ("gateway", "nobody reaches their lists"),
        ("sync-batcher", "nobody sees changes as they happen"),
        ("bridge", "nobody sees changes as they happen"),
    ]
    package static let programAdvice = "Start one. If it ends again, its log says why."

    /// A storage worker announces the Postgres servers that it reaches.
    package static func workerAddress(_ servers: Set<ServerID>) -> String {
        servers.map(\.name).sorted().joined(separator: ",")
    }

    /// The Postgres servers that a storage worker reaches.
    package var servers: Set<ServerID> {
        Set(address.split(separator: ",").compactMap { ServerID(String($0)) })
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
