package import ArgumentParser
import Bus
import Observability
import Ring
import ShardStore

/// The service `storage-replica`: owns shards, which are schemas in Postgres. Other services read
/// and write a shard only through its owner.
package struct StorageReplicaCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "storage-replica",
        abstract: "Owns shards (Postgres schemas): applies operations and tells what they hold.",
        discussion: """
            All workers share the shards of the ring evenly, however many there are. A shard is held by a lease in Redis and by an owner \
            number in its schema: a worker that lost its lease cannot write, however late it wakes.
            """,
        version: Release.description)

    @OptionGroup var common: CommonOptions

    @Option(
        variable: "LARDER_POSTGRES_URLS",
        help:
            "Postgres servers, each a zone: zone=url,zone=url; without names: z1, z2, … Fewer than three share three zones. zone/name=url adds a server to a zone.",
        valueName: "urls")
    var postgresUrls = ZoneList(single: "postgresql://127.0.0.1:5432/larder")

    @Option(
        variable: "LARDER_OWN_SERVERS",
        help:
            "Serve only the shards of these servers, such as z2: those on this machine. If empty, any.",
        valueName: "names")
    var ownServers = CommaList<String>([])

    @Option(
        variable: "LARDER_RING_SHARDS",
        help: "Shards s1, s2, … that the ring is founded with; the zones take turns.",
        valueName: "number")
    var ringShards = 6

    @Option(
        variable: "LARDER_CACHE_MEGABYTES",
        help: "Memory for the latest rows of all shards that a worker serves.",
        valueName: "number")
    var cacheMegabytes = 128

    @Option(
        variable: "LARDER_HISTORY_DAYS",
        help: "How long the history of lists is kept.",
        valueName: "number")
    var historyDays = 90

    @Option(
        variable: "LARDER_BACKUPS",
        help: "0 if automatic backups are turned off: checks and metrics then do not miss them.",
        valueName: "0|1")
    var backups = 1

    package init() {}

    package func validate() throws {
        guard Set(ownServers.values).isSubset(of: postgresUrls.servers.map(\.name)) else {
            throw ValidationError("--own-servers must name some of \(postgresUrls).")
        }
        guard (3...255).contains(ringShards) else {
            throw ValidationError("--ring-shards must be from 3 to 255.")
        }
        guard (1...65_536).contains(cacheMegabytes) else {
            throw ValidationError("--cache-megabytes must be from 1 to 65536.")
        }
        guard (1...36_500).contains(historyDays) else {
            throw ValidationError("--history-days must be from 1 to 36500.")
        }
    }

    package func run() async throws {
        try await ServiceRuntime.run(role: "storage-replica", options: common) { context in
            let bus = try BusServices(context)
            bus.facts.note { $0.areBackupsOff = backups == 0 }
            let servers = try ShardServers(
                postgresUrls, own: ownServers.values.compactMap { ServerID($0) },
                logger: context.logger)
            let presence = bus.presence { Instance.workerAddress(servers.reached) }
            let keeper = PlacementKeeper(
                redis: bus.redis, founding: founding, sender: bus.sender, logger: context.logger)
            let shards = OwnedShards()
            let scrubber = Scrubber(zones: postgresUrls, facts: bus.facts, logger: context.logger)
            let worker = ShardWorker(
                founding: founding,
                around: .init(
                    redis: bus.redis, sender: bus.sender, facts: bus.facts, zones: postgresUrls,
                    servers: servers,
                    keeper: keeper, historyDays: historyDays, logger: context.logger),
                cacheBytesMax: cacheMegabytes << 20,
                shards: shards, scrubber: scrubber,
                presence: presence, readiness: context.readiness)
            return bus.named(presence) + [
                NamedService("shards", shards), NamedService("worker", worker),
                NamedService("scrub", scrubber),
            ]
        }
    }

    /// The shards that the ring is founded with, each with its Postgres server.
    private var founding: [Shard] {
        (1...ringShards).compactMap { number in
            ShardID("s\(number)").map {
                Shard(id: $0, server: postgresUrls.server(ofShard: number))
            }
        }
    }
}

extension ZoneList: OptionValue {}
