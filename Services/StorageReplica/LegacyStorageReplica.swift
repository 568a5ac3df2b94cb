import ArgumentParser
import Logging
import Observability

/// The storage-replica's options of version 0.1.0.
struct LegacyStorageOptions: ParsableArguments {
    private static let shardOption = LegacyOption(
        "--shard", variable: "LARDER_SHARD", reason: "all workers share the shards evenly")

    @Option(help: LegacyStorageOptions.shardOption.help) var shard: String?

    func warn(_ logger: Logger) { Self.shardOption.warn(ifGiven: shard, logger) }
}
