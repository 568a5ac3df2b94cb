package import ArgumentParser
import Bus
import Observability
import Redis
import Ring

/// The service `ring-router`: finds the shards that hold a document and runs quorums over them. It
/// keeps no state between requests, so any number of routers can share the stream `larder:ring`.
package struct RingRouterCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "ring-router",
        abstract: "Finds a document's shards, runs quorums, repairs on reading.",
        version: Release.description)

    @OptionGroup var common: CommonOptions

    @Option(variable: "LARDER_WRITES", help: "Commits that make a write durable (W), of three.")
    var writes = 2
    @Option(variable: "LARDER_READS", help: "Shards that vouch for a read (R), of three.")
    var reads = 2

    /// Every placement table has the same number of copies (N). Only how many of them a write (W)
    /// and a read (R) need can be configured.
    private var quorum: QuorumConfiguration {
        get throws {
            try QuorumConfiguration(n: QuorumConfiguration.standard.copies, w: writes, r: reads)
        }
    }

    package init() {}

    package func validate() throws {
        do { _ = try quorum } catch { throw ValidationError("\(error)") }
    }

    package func run() async throws {
        let quorum = try quorum
        try await ServiceRuntime.run(
            role: "ring-router", options: common, suits: Keys.avoidsChanges
        ) { context in
            let bus = try BusServices(context)
            let readiness = context.readiness
            readiness.set("placement", missing: "no placement table yet")
            let standby = RouterStandby(redis: bus.redis, facts: bus.facts, logger: context.logger)
            let router = Router(
                redis: bus.redis, sender: bus.sender, configuration: quorum, logger: context.logger,
                standsBy: { standby.isOn }
            ) {
                readiness.set("placement", missing: $0 ? nil : "no placement table yet")
            }
            let watch = RingWatch(redis: bus.redis, readiness: readiness, logger: context.logger)
            let hasOtherMachines = context.identity.machine != nil
            return bus.named() + (hasOtherMachines ? [NamedService("standby", standby)] : []) + [
                NamedService("ring", watch),
                NamedService(
                    "redis-memory",
                    RedisWatch(redis: bus.redis, facts: bus.facts, logger: context.logger)),
                NamedService("router", router),
            ]
        }
    }
}
