package import Postgres

/// The migrations of a shard's schema, oldest first. `larder shards new-migration NAME` adds one.
/// Never change a migration that was released.
package enum ShardMigrations {
    package static let all: [Migration] = [
        m0001Documents, m0002Hold, m0003Weight, m0004ExpectRows,
        m0005Batches, m0006Returns, m0007Horizon, m0008Vote, m0009Unlisted,
    ]
}
