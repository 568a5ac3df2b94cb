import ArgumentParser
import Bus
import Observability
import Redis
import Ring
import RingRouter

/// `broken-router`: a router that loses edits on purpose. It acknowledges after one commit, and
/// trusts a single shard when reading. It is never shipped, and exists to show that the checker
/// notices.
@main
struct BrokenRouterCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "broken-router",
        abstract: "Loses edits: acknowledges after one commit of three.")

    @OptionGroup var common: CommonOptions

    func run() async throws {
        // This quorum would be sound for a single copy, but the ring keeps three.
        let quorum = try QuorumConfiguration(n: 1, w: 1, r: 1)
        try await ServiceRuntime.run(role: "ring-router", options: common) { context in
            let bus = try BusServices(context)
            let readiness = context.readiness
            readiness.set("placement", missing: "no placement table yet")
            let router = Router(
                redis: bus.redis, sender: bus.sender, configuration: quorum, logger: context.logger
            ) {
                readiness.set("placement", missing: $0 ? nil : "no placement table yet")
            }
            return bus.named() + [NamedService("router", router)]
        }
    }
}
