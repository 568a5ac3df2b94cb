import Bus
import Ring

/// What the present set-up cannot promise, although nothing is wrong.
package enum RingLimit {
    /// One sentence for each limit, the most important first.
    package static func all(in facts: RingFacts) -> [String] {
        [
            fewServers(facts), oneMachine(facts), fewWorkers(facts),
            single(["gateway", "ring-router", "storage-replica"], facts, "nothing syncs"),
            single(["sync-batcher", "bridge"], facts, "nobody sees changes as they happen"),
        ].compactMap(\.self)
    }

    /// If the servers are not known, each name counts as one.
    private static func fewServers(_ facts: RingFacts) -> String? {
        switch Set(facts.table.shards.map { facts.servers[$0.server] ?? $0.server.name }).count {
        case 1: "One Postgres server has all copies. If its data is lost, so is every list."
        case 2: "There are two Postgres servers: the loss of one can take two of a list's copies."
        default: nil
        }
    }

    private static func oneMachine(_ facts: RingFacts) -> String? {
        let servers = Set(facts.servers.values)
        let machines = Set(
            servers.map { $0.split(separator: ":").dropLast().joined(separator: ":") })
        if servers.count > 1, machines.count == 1, let machine = machines.first {
            return "All Postgres servers are on \(machine). If that is lost, so is every list."
        }
        let hosts = Set(facts.instances.map(\.host))
        guard facts.instances.count > 1, hosts.count == 1, let host = hosts.first, !host.isEmpty
        else { return nil }
        return "All programs run on \(host). If that fails, nobody reaches the server."
    }

    /// With a single worker, its restart is the limit, see `single`.
    private static func fewWorkers(_ facts: RingFacts) -> String? {
        let (workers, zones) = (facts.workers.count, facts.zones.count)
        guard workers > 1, workers < zones else { return nil }
        return
            "\(workers) storage-replicas serve \(zones) zones: when one dies, lists wait some 7 s."
    }

    /// Names the programs of which there is only one copy, and what is missing while it restarts.
    private static func single(_ roles: [String], _ facts: RingFacts, _ loss: String) -> String? {
        let single = roles.filter { facts.instances(of: $0).count == 1 }
        guard !single.isEmpty else { return nil }
        let which = single.count == 1 ? "it" : "one"
        return "One \(single.listed): while \(which) restarts, \(loss)."
    }
}
