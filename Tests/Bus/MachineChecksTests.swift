import Bus
import Testing

@Suite("Checks of several machines")
struct MachineChecksTests {
    private struct Deployment {
        var instances: [Instance] = []
        var facts: [String: InstanceFacts] = [:]

        init() {
            let machines = ["a", "b", "c"]
            for machine in machines {
                for role in Instance.programs.map(\.role) {
                    let name = "\(role)-\(machine)"
                    instances.append(
                        Instance(
                            name: name, role: role, address: "", sinceMilliseconds: 0, host: machine
                        ))
                    facts[name, default: InstanceFacts()].machines = machines
                }
                facts["storage-replica-\(machine)"]?.ownServers = ["z\(machine)"]
            }
        }

        var findings: [String] { MachineChecks(instances, facts).troubles.map(\.what) }

        func hasLiveUpdates(on machine: String) -> Bool {
            ServingState(on: machine, instances, facts, table: nil, holders: [:]).hasLiveUpdates
        }
    }

    @Test("A missing part is named with its machine, whose gateway alone has no live updates")
    func missing() {
        var deployment = Deployment()
        #expect(deployment.findings.isEmpty)
        deployment.instances.removeAll { $0.name == "bridge-b" || $0.host == "c" }
        #expect(
            deployment.findings == [
                "On b, no bridge is heard from.", "No service of c is heard from.",
            ])
        #expect(deployment.hasLiveUpdates(on: "a") && !deployment.hasLiveUpdates(on: "b"))
    }

    @Test("A server that its own machine reaches is not said to be down")
    func cutOff() {
        var deployment = Deployment()
        deployment.facts["storage-replica-a"]?.silentZones = ["zb": "timeout"]
        #expect(deployment.findings == ["The Postgres on b runs, but a cannot connect to it."])
        deployment.facts["storage-replica-b"]?.silentZones = ["zb": "refused"]
        #expect(deployment.findings == ["On b, Postgres cannot be used."])
    }

    @Test("A bridge that one sync-batcher cannot reach does not count as working")
    func unreachedBridge() {
        var deployment = Deployment()
        deployment.facts["sync-batcher-c"]?.machinesWithUnreachedBridge = ["a"]
        #expect(deployment.findings == ["The bridge on a runs, but c cannot connect to it."])
        #expect(!deployment.hasLiveUpdates(on: "a") && deployment.hasLiveUpdates(on: "b"))
    }
}
