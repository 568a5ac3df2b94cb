/// The placements that operators ask for.
extension PlacementTable {
    /// The placement with so many more shards, each on the server that has the fewest so far.
    package func grown(by count: Int, on servers: [ServerID]) throws(ResizingError)
        -> PlacementTable
    {
        guard count <= Balancer.shardsMax - shards.count else {
            throw .balancer(.tooManyShards(have: shards.count + count, limit: Balancer.shardsMax))
        }
        var all = shards
        for number in 0..<max(count, 0) {
            let loads = servers.map { server in
                (all.count { $0.server == server }, all.count { $0.zone == server.zone }, server)
            }
            guard let server = loads.min(by: <)?.2,
                let id = ShardID("s\(highestNumber + number + 1)")
            else { break }
            all.append(Shard(id: id, server: server))
        }
        return try rebalanced(to: all)
    }

    /// The placement without the shards of these servers.
    package func drained(of servers: [ServerID]) throws(ResizingError) -> PlacementTable {
        if let idle = servers.first(where: { server in !shards.contains { $0.server == server } }) {
            throw .noShards(idle)
        }
        let staying = shards.filter { !servers.contains($0.server) }
        let zones = Set(staying.map(\.zone))
        guard zones.count >= replicas else {
            throw .tooFewZones(emptied: Set(shards.map(\.zone)).subtracting(zones).sorted())
        }
        return try rebalanced(to: staying)
    }

    private func rebalanced(to shards: [Shard]) throws(ResizingError) -> PlacementTable {
        guard change == nil else { throw .changing }
        do { return try Balancer.rebalanced(self, to: shards) } catch { throw .balancer(error) }
    }
}

/// Why the ring cannot be changed so. Nothing was changed.
package enum ResizingError: Error, Hashable, Sendable, CustomStringConvertible {
    case changing
    case noShards(ServerID)
    case tooFewZones(emptied: [Zone])
    case balancer(BalancerError)

    package var description: String {
        switch self {
        case .changing: "another change is under way"
        case .noShards(let server): "the ring has no shard on a server named \(server)"
        case .tooFewZones(let emptied):
            "a list's three copies need three zones, and no shard would be left in "
                + emptied.map(\.name).joined(separator: ", ")
                + ". Add another server and grow the ring onto it first"
        case .balancer(let error): error.description
        }
    }
}
