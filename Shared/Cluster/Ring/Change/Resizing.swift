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

    /// The same placement for a restore onto these servers. The shards of a server that is not among
    /// them go to another of its zone. A zone without any goes to the one that has the fewest shards.
    package func fitted(to servers: [ServerID]) -> PlacementTable {
        var places: [ServerID: ServerID] = [:]
        var zones: [Zone: Zone] = [:]
        func load(_ isThere: (ServerID) -> Bool) -> Int {
            shards.count { isThere(places[$0.server] ?? $0.server) }
        }
        for old in shards.map(\.server) where !servers.contains(old) && places[old] == nil {
            let all = servers.map(\.zone)
            let emptiest = all.min { one, other in
                load { $0.zone == one } < load { $0.zone == other }
            }
            let zone = all.contains(old.zone) ? old.zone : zones[old.zone] ?? emptiest
            zones[old.zone] = zone
            places[old] = servers.filter { $0.zone == zone }.min { one, other in
                load { $0 == one } < load { $0 == other }
            }
        }
        let moved = shards.map { Shard(id: $0.id, server: places[$0.server] ?? $0.server) }
        var table = PlacementTable(epoch: epoch, shards: moved, replicas: replicas, slots: slots)
        (table.retiredNumber, table.change) = (retiredNumber, change)
        return table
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
