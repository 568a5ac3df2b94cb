internal import Bus
internal import Observability
internal import Redis
internal import Ring

/// Reads the `ServingState` when it is asked for, at most once a second, since anybody may ask.
actor ServingWatch {
    private static let lifetime = Duration.seconds(1)

    private let redis: RedisClient
    private let machine: String?
    private let readiness: Readiness
    private var table: PlacementTable?
    private var last: (began: ContinuousClock.Instant, reading: Task<ServingState, any Error>)?

    init(redis: RedisClient, machine: String?, readiness: Readiness) {
        self.redis = redis
        self.machine = machine
        self.readiness = readiness
    }

    func state() async throws -> ServingState {
        guard readiness.isReady else { return ServingState() }
        if let last, .now - last.began < Self.lifetime { return try await last.reading.value }
        let reading = Task { try await read() }
        last = (.now, reading)
        return try await reading.value
    }

    private func read() async throws -> ServingState {
        let ring = try await RingView(redis: redis).look(table)
        table = ring.table
        let instances = try await Instances(redis: redis).live()
        let facts = try await InstanceFacts.read(of: instances, redis)
        return ServingState(on: machine, instances, facts, table: ring.table, holders: ring.holders)
    }
}
