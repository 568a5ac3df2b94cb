/// Where one server listens.
package struct RedisEndpoint: Sendable, Hashable, CustomStringConvertible {
    package let host: String
    package let port: Int

    package init(host: String, port: Int) { (self.host, self.port) = (host, port) }

    /// As a node of a cluster names another. Without a host it means its own.
    init?(host: String?, port: Int?, toldBy teller: RedisEndpoint) {
        guard let port, port > 0, host != "?" else { return nil }
        self.init(host: host.flatMap { $0.isEmpty ? nil : $0 } ?? teller.host, port: port)
    }

    package var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
}

/// How the servers that hold the data are found.
package enum RedisTopology: Sendable, Equatable {
    case single
    /// The sentinels tell which server is the primary of that name.
    case sentinel([RedisEndpoint], name: String, user: String?, password: String?)
    /// Any of these nodes tells which one serves each slot.
    case cluster([RedisEndpoint])
}
