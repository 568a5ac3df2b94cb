/// Says which worker should serve which shard. All workers compute the same plan from the same
/// facts, and each carries out its own part.
///
/// The rules, the most important first:
///
/// 1. Every shard has a worker, if there is one that reaches its server.
/// 2. A worker serves shards of one zone. So losing it costs no document more than one of its
///    copies. Only if there are fewer workers than zones does a worker serve several.
/// 3. The more shards a zone has, the more workers it gets, and they share its shards evenly.
/// 4. Whoever serves a shard already keeps it.
package struct LeasePlan: Sendable {
    package struct Worker: Hashable, Sendable {
        package var name: String
        /// The servers that it reaches. None if it is about to stop.
        package var servers: Set<ServerID>

        package init(_ name: String, servers: Set<ServerID>) {
            (self.name, self.servers) = (name, servers)
        }

        /// A worker that reaches the first server of these zones.
        package init(_ name: String, zones: Set<Zone>) {
            self.init(name, servers: Set(zones.map(ServerID.init)))
        }

        package var zones: Set<Zone> { Set(servers.map(\.zone)) }
    }

    /// Shards that no worker reaches are missing.
    package private(set) var workers: [ShardID: String] = [:]
    /// Shards that have to change hands, in this order. The plan stays the same meanwhile.
    package private(set) var moves: [ShardID] = []

    /// - Parameter holders: who serves each shard now. Shards that nobody serves are missing.
    package init(_ shards: [Shard], among workers: [Worker], holders: [ShardID: String]) {
        let zones = Dictionary(grouping: shards.sorted { $0.id < $1.id }, by: \.zone)
        let teams = Teams(zones.mapValues { $0.map(\.id) }, workers, holders)
        for (zone, shards) in zones {
            let team = workers.filter { teams.members[zone]?.contains($0.name) ?? false }
            share(shards, among: team, holders)
        }
        // What is left lies in zones without a worker of their own, or on servers that those do not
        // reach.
        for shard in shards.sorted(by: { $0.id < $1.id }) where self.workers[shard.id] == nil {
            let able = workers.filter { $0.servers.contains(shard.server) }.map(\.name)
            let loads = self.workers.values.reduce(into: [:]) { $0[$1, default: 0] += 1 }
            self.workers[shard.id] = able.min { left, right in
                let (one, other) = (loads[left] ?? 0, loads[right] ?? 0)
                if one != other { return one < other }
                let holder = holders[shard.id]
                return left == holder || right != holder && left < right
            }
        }
        let moving = shards.filter { shard in
            holders[shard.id].map { $0 != self.workers[shard.id] } ?? false
        }
        // A worker gives up other zones before it shares its own. Otherwise it could seem to belong
        // to another zone halfway.
        let isOfTeam = { (shard: Shard) in
            teams.members[shard.zone]?.contains(holders[shard.id] ?? "") ?? false
        }
        moves =
            moving.filter { !isOfTeam($0) }.map(\.id).sorted()
            + moving.filter(isOfTeam).map(\.id).sorted()
    }

    /// Gives each worker of a zone equally many of its shards, and first those that it has.
    private mutating func share(
        _ shards: [Shard], among team: [Worker], _ holders: [ShardID: String]
    ) {
        let held = { (worker: Worker) in
            shards.filter { holders[$0.id] == worker.name && worker.servers.contains($0.server) }
        }
        // Where it does not come out even, those who have more keep more.
        let team = team.sorted { left, right in
            let (one, other) = (held(left).count, held(right).count)
            return one == other ? left.name < right.name : one > other
        }
        var room: [String: Int] = [:]
        for (place, worker) in team.enumerated() {
            let quota = (shards.count + team.count - 1 - place) / team.count
            let kept = held(worker).prefix(quota)
            for shard in kept { workers[shard.id] = worker.name }
            room[worker.name] = quota - kept.count
        }
        for shard in shards where workers[shard.id] == nil {
            let able = team.filter { $0.servers.contains(shard.server) }.map(\.name)
            // One more than its share is better than a worker of another zone.
            let holder = able.first { $0 == holders[shard.id] }
            guard let next = able.first(where: { room[$0, default: 0] > 0 }) ?? holder ?? able.first
            else { continue }
            workers[shard.id] = next
            room[next, default: 0] -= 1
        }
    }
}

/// The workers of each zone.
private struct Teams {
    private(set) var members: [Zone: [String]] = [:]

    private struct Seat {
        var zone: Zone
        var worker: LeasePlan.Worker
        /// Shards for each worker that the zone has already.
        var load: Double
        /// Shards of the zone that the worker serves now.
        var heldCount: Int
    }

    /// Gives one worker after the other to the zone that needs it most.
    init(_ zones: [Zone: [ShardID]], _ workers: [LeasePlan.Worker], _ holders: [ShardID: String]) {
        var free = workers
        while let seat = next(zones, free, holders) {
            members[seat.zone, default: []].append(seat.worker.name)
            free.removeAll { $0 == seat.worker }
        }
    }

    private func next(
        _ zones: [Zone: [ShardID]], _ free: [LeasePlan.Worker], _ holders: [ShardID: String]
    ) -> Seat? {
        var best: Seat?
        for (zone, shards) in zones {
            let count = members[zone]?.count ?? 0
            guard count < shards.count else { continue }
            let load = count == 0 ? .infinity : Double(shards.count) / Double(count)
            for worker in free where worker.servers.contains(where: { $0.zone == zone }) {
                let heldCount = shards.count { holders[$0] == worker.name }
                let seat = Seat(zone: zone, worker: worker, load: load, heldCount: heldCount)
                if best.map({ Self.isBetter(seat, than: $0) }) ?? true { best = seat }
            }
        }
        return best
    }

    private static func isBetter(_ one: Seat, than other: Seat) -> Bool {
        if one.load != other.load { return one.load > other.load }
        if one.heldCount != other.heldCount { return one.heldCount > other.heldCount }
        // Who reaches fewer servers is harder to place.
        let (reach, otherReach) = (one.worker.servers.count, other.worker.servers.count)
        if reach != otherReach { return reach < otherReach }
        return one.zone == other.zone
            ? one.worker.name < other.worker.name : one.zone < other.zone
    }
}
