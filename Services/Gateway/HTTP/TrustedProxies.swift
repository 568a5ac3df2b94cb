package import Observability

/// The proxies in front of the gateway. Only their `X-Forwarded-…` headers are believed.
package struct TrustedProxies: Sendable {
    private let networks: [IPNetwork]

    package init(_ networks: [IPNetwork]) { self.networks = networks }

    func trusts(_ connection: String?) -> Bool {
        connection.flatMap { IPAddress($0) }.map(trusts(address:)) ?? false
    }

    private func trusts(address: IPAddress) -> Bool { networks.contains { $0.contains(address) } }

    /// The address that a request really comes from.
    ///
    /// That is the connection's own address, unless it belongs to a trusted proxy. Then it is the
    /// last address in `X-Forwarded-For` that is not a trusted proxy: anybody could have written
    /// what stands before it. Nil if the connection has no address.
    ///
    /// - Parameter forwarded: the values of all `X-Forwarded-For` headers of the request.
    package func client(of connection: String?, forwarded: [String]) -> IPAddress? {
        guard var client = connection.flatMap({ IPAddress($0) }) else { return nil }
        var told = forwarded.joined(separator: ",").split(separator: ",")
        while trusts(address: client), let last = told.popLast() {
            guard let address = IPAddress(last.filter { $0 != " " }) else { break }
            client = address
        }
        return client
    }
}
