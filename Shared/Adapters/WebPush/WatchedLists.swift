internal import Bus
package import ListCRDT
package import Redis

/// The lists of whose edits somebody wants to be told, so that no other edit costs a job or a read.
/// Redis may lose them: subscriptions renew their lists every hour.
package struct WatchedLists: Sendable {
    private static let lifetimeMilliseconds: UInt64 = 3 * 3_600_000
    private static let key = RedisArgument.string(Keys.watchedLists)

    private let redis: RedisClient

    package init(redis: RedisClient) { self.redis = redis }

    package func renew(for subscription: Subscription, now: UInt64) async throws(RedisError) {
        let lists = subscription.lists(wanting: .added, .assigned, .due)
        if lists.isEmpty { return }
        let members = lists.flatMap { [RedisArgument.int(Int64(clamping: now)), .string($0.hex)] }
        _ = try await redis.send(RedisCommand("ZADD", arguments: [Self.key] + members))
    }

    package func among(_ lists: [DocumentID]) async throws(RedisError) -> [DocumentID] {
        if lists.isEmpty { return [] }
        let scores = try await redis.send(
            RedisCommand("ZMSCORE", arguments: [Self.key] + lists.map { .string($0.hex) }))
        return zip(lists, scores.array ?? []).filter { !$1.isNull }.map(\.0)
    }

    /// Forgets those that nobody has renewed.
    package func prune(now: UInt64) async throws(RedisError) {
        let oldest = Int64(clamping: now) - Int64(Self.lifetimeMilliseconds)
        _ = try await redis.send(RedisCommand("ZREMRANGEBYSCORE", Self.key, 0, .int(oldest)))
    }
}
