package import Ring

/// Whether edits and live updates can pass through one gateway, by what the services tell. Pure.
package struct ServingState: Equatable, Sendable {
    package enum Lists: Sendable { case all, some, none }

    /// Which lists can be read and saved.
    package let writable: Lists
    package let hasLiveUpdates: Bool

    /// That of a gateway which cannot write to Redis.
    package init() {
        writable = .none
        hasLiveUpdates = false
    }

    /// - Parameter machine: the gateway's, if it is one of several.
    package init(
        on machine: String?, _ instances: [Instance], _ facts: [String: InstanceFacts],
        table: PlacementTable?, holders: [ShardID: String]
    ) {
        let working = (table?.shards ?? []).filter { shard in
            guard let holder = holders[shard.id] else { return false }
            return facts[holder]?.refusedConnections == nil
                && facts[holder]?.failingCommits[shard.id.name] == nil
                && facts[holder]?.silentZones[shard.server.name] == nil
        }
        let connected = instances.filter { facts[$0.name]?.refusedConnections == nil }
        let roles = Set(connected.map(\.role))
        let usable = table?.partitionsWithQuorum(among: Set(working.map(\.id))) ?? 0
        if usable == 0 || !roles.contains("ring-router") {
            writable = .none
        } else {
            writable = usable == Partition.count ? .all : .some
        }

        let cutOff = machine.map(MachineChecks(instances, facts).cutOff) ?? []
        let hasBridge = connected.contains { $0.isBridge(for: machine) }
        hasLiveUpdates = hasBridge && roles.contains("sync-batcher") && cutOff.isEmpty
    }
}

extension PlacementTable {
    /// How many partitions have two of their three copies on these shards.
    package func partitionsWithQuorum(among shards: Set<ShardID>) -> Int {
        Partition.all.count { home(of: $0).count(where: shards.contains) >= min(2, replicas) }
    }
}

extension Instance {
    /// On several machines, a gateway uses only the bridges of its own: that connection is not encrypted.
    package func isBridge(for machine: String?) -> Bool {
        role == "bridge" && (machine == nil || host == machine)
    }
}
