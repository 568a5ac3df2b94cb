package import Observability
package import Redis
internal import ServiceLifecycle

/// What every service needs to talk to others: the Redis client, the sender, and the announcement
/// of this instance.
package struct BusServices: Sendable {
    package let redis: RedisClient
    package let sender: BusSender
    package let facts = OwnFacts()
    private let context: ServiceContext

    package init(_ context: ServiceContext) throws {
        let options = context.options
        StreamBounds.fit(toMegabytes: options.redisMegabytes)
        var configuration = try RedisConfiguration.ofLarder(url: options.redisURL.text)
        configuration.limits.distantFrom = .milliseconds(options.redisDistantMilliseconds)
        redis = RedisClient(configuration, name: context.identity.instance, logger: context.logger)
        sender = BusSender(
            redis: redis, instance: context.identity.instance, logger: context.logger)
        self.context = context
    }

    /// Returns the services in the order in which to start them. Redis comes first, so it is
    /// stopped last, after everything has been sent.
    ///
    /// - Parameter address: what others need to know of this instance, if anything.
    package func named(address: String = "") -> [NamedService] {
        named(presence { address })
    }

    /// The same for an instance whose address may change while it runs.
    package func named(_ presence: Presence) -> [NamedService] {
        [
            NamedService("redis", redis), NamedService("sender", sender),
            NamedService("presence", presence),
        ]
    }

    package func presence(door: Instance.Door? = nil, address: @escaping Presence.Address)
        -> Presence
    {
        Presence(
            context.identity, address: address, door: door, facts: facts, redis: redis,
            readiness: context.readiness, logger: context.logger, onFull: makeRoom)
    }

    /// A small Redis may be full of old changes, which only new ones would push out.
    @Sendable private func makeRoom() {
        guard StreamBounds.isFitted, context.identity.role == "sync-batcher" else { return }
        sender.post(
            [Keys.changes, Keys.access].map { RedisCommand("XTRIM", .string($0), "MAXLEN", 0) })
    }
}
