/// Finds out which machine lacks which part, where each of several machines runs all services. Pure.
package struct MachineChecks: Sendable {
    package typealias Trouble = (what: String, todo: String)

    /// Empty on a single machine.
    package let machines: [String]
    private let instances: [(instance: Instance, facts: InstanceFacts)]

    package init(_ instances: [Instance], _ facts: [String: InstanceFacts]) {
        self.instances = instances.map { ($0, facts[$0.name] ?? InstanceFacts()) }
        machines = Set(instances.flatMap { facts[$0.name]?.machines ?? [] }).sorted()
    }

    package var troubles: [Trouble] {
        machines.flatMap { machine in
            [missingServices(on: machine), postgres(on: machine), bridges(on: machine)]
                .compactMap(\.self)
        }
    }

    /// The machines whose sync-batchers cannot connect to a bridge on this one.
    package func cutOff(fromBridgesOn machine: String) -> [String] {
        hosts { $0.machinesWithUnreachedBridge?.contains(machine) == true }
    }

    private func missingServices(on machine: String) -> Trouble? {
        let running = instances.filter { $0.instance.host == machine }.map(\.instance.role)
        let missing = Instance.programs.map(\.role).filter { !running.contains($0) }
        if missing.isEmpty { return nil }
        if running.isEmpty {
            return (
                "No service of \(machine) is heard from.",
                "See that \(machine) is on and connected, and run there: compose/up"
            )
        }
        return (
            "On \(machine), no \(missing.joined(separator: " or ")) is heard from.",
            "Run on \(machine): compose/up"
        )
    }

    private func postgres(on machine: String) -> Trouble? {
        let own = instances.filter { $0.instance.host == machine }.map(\.facts)
        if let reason = own.flatMap(\.failingCommits.values).min() {
            return (
                "On \(machine), Postgres refuses commits: \(reason)",
                "Run on \(machine): compose/machine check"
            )
        }
        let servers = own.flatMap { $0.ownServers ?? [] }
        let cutOff = hosts { facts in servers.contains { facts.silentZones[$0] != nil } }
        if cutOff.isEmpty { return nil }
        if cutOff.contains(machine) {
            return ("On \(machine), Postgres cannot be used.", "Run on \(machine): compose/up")
        }
        return unreached("Postgres", on: machine, from: cutOff)
    }

    private func bridges(on machine: String) -> Trouble? {
        let cutOff = cutOff(fromBridgesOn: machine)
        return cutOff.isEmpty ? nil : unreached("bridge", on: machine, from: cutOff)
    }

    private func unreached(_ part: String, on machine: String, from others: [String]) -> Trouble {
        (
            "The \(part) on \(machine) runs, but \(others.listed) cannot connect to it.",
            "Run on \(others[0]): compose/machine check"
        )
    }

    private func hosts(where holds: (InstanceFacts) -> Bool) -> [String] {
        Set(instances.filter { holds($0.facts) }.map(\.instance.host)).sorted()
    }
}
