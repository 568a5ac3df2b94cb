internal import NIOCore
internal import NIOSSL

/// The address of a Redis server, the credentials for it, and the limits of a connection to it.
package struct RedisConfiguration: Sendable {
    package var host: String
    package var port: Int
    package var user: String?
    package var password: String?
    package var database = 0
    package var limits = RedisLimits()
    /// With sentinels or a cluster, `host` and `port` are those of the first that is named.
    package var topology = RedisTopology.single
    /// The name under which a cluster stores a key. Keys that are used together need a common hash
    /// tag there. It must return a name unchanged that it has returned before.
    package var nameInCluster: @Sendable (String) -> String = { $0 }
    /// Whether a connection is given up unless its server calls itself a primary.
    private var wantsPrimary = false
    private var tls: NIOSSLContext?
    /// The first host name in the address. Sentinels and clusters tell of servers by IP address,
    /// which few certificates have, so such a server may show one for this name instead.
    private var groupName: String?

    package init(host: String = "127.0.0.1", port: Int = 6379) {
        self.host = host
        self.port = port
    }

    /// Reads `redis://[[user]:password@]host[:port][/database]`,
    /// `redis+sentinel://[[user]:password@]host[:port],…/name[/database]` or
    /// `redis+cluster://[[user]:password@]host[:port],…`, each with `rediss` for TLS. Then
    /// `?ca=FILE` names a PEM file of certificate authorities to trust instead of the system's.
    package init(url text: String) throws(RedisConfigurationError) {
        let url = try RedisURL(text)
        self.init(host: url.endpoints[0].host, port: url.endpoints[0].port)
        (user, password, database) = (url.user, url.password, url.database)
        topology =
            switch url.kind {
            case .single: .single
            case .cluster: .cluster(url.endpoints)
            case .sentinel:
                .sentinel(
                    url.endpoints, name: url.name, user: url["sentinel_username"],
                    password: url["sentinel_password"])
            }
        if url.isSecure {
            try useTLS(authorities: url["ca"] == "system" ? nil : url["ca"])
        } else if url["ca"] != nil {
            throw RedisConfigurationError(
                "a Redis address with ca= begins with rediss, since redis connects without TLS")
        }
    }

    /// `authorities` names a PEM file of certificate authorities to trust; nil means the system's.
    package mutating func useTLS(authorities: String? = nil) throws(RedisConfigurationError) {
        var configuration = TLSConfiguration.makeClientConfiguration()
        if let authorities { configuration.trustRoots = .file(authorities) }
        do {
            tls = try NIOSSLContext(configuration: configuration)
        } catch {
            throw RedisConfigurationError("TLS to Redis cannot be set up: \(error)")
        }
    }

    /// For messages and logs. It never contains the password.
    package var address: String { "\(host):\(port)/\(database)" }
}

package struct RedisConfigurationError: Error, Sendable, CustomStringConvertible {
    package let description: String

    init(_ description: String) {
        self.description = description
    }
}

extension RedisConfiguration {
    var isCluster: Bool { if case .cluster = topology { true } else { false } }

    /// The servers that the address names.
    var seeds: [RedisEndpoint] {
        switch topology {
        case .single: [RedisEndpoint(host: host, port: port)]
        case .sentinel(let seeds, _, _, _), .cluster(let seeds): seeds
        }
    }

    /// For a connection to one of the servers that hold the data.
    func forPrimary(_ endpoint: RedisEndpoint) -> RedisConfiguration {
        var one = self
        one.groupName =
            seeds.first { (try? SocketAddress(ipAddress: $0.host, port: $0.port)) == nil }?.host
        (one.host, one.port, one.topology) = (endpoint.host, endpoint.port, .single)
        if case .sentinel = topology { one.wantsPrimary = true }
        return one
    }

    /// For a connection on which a sentinel or a node is asked where the primaries are.
    func forAsking(_ endpoint: RedisEndpoint) -> RedisConfiguration {
        var one = forPrimary(endpoint)
        if case .sentinel(_, _, let user, let password) = topology {
            (one.user, one.password, one.database, one.wantsPrimary) = (user, password, 0, false)
        }
        return one
    }

    /// The commands that log in on each new connection. The final PING fails while the server is
    /// still loading its data, so such a server is not used yet.
    func greeting(name: String) -> [RedisCommand] {
        var commands: [RedisCommand] = []
        if let password {
            commands.append(
                RedisCommand(
                    "AUTH", arguments: [user, password].compactMap { $0.map(RedisArgument.string) })
            )
        }
        if database != 0 { commands.append(RedisCommand("SELECT", .int(Int64(database)))) }
        let plain = String(name.map { $0.isASCII && ("!"..."~").contains($0) ? $0 : "_" })
        if !name.isEmpty { commands.append(RedisCommand("CLIENT", "SETNAME", .string(plain))) }
        if wantsPrimary { commands.append(RedisCommand("ROLE")) }
        return commands + [RedisCommand("PING")]
    }

    func makeTLSHandler() throws -> NIOSSLClientHandler? {
        guard let tls else { return nil }
        return try NIOSSLClientHandler(
            context: tls, serverHostname: socketAddress == nil ? host : groupName)
    }

    /// Nil when the host is a name, which has to be resolved first.
    var socketAddress: SocketAddress? { try? SocketAddress(ipAddress: host, port: port) }
}
