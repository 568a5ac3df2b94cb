internal import Bus
internal import GatewayDocuments
internal import GatewayHTTP
internal import ListCRDT
internal import Observability
internal import Redis
internal import Ring

/// Has single shards do something, by `UpkeepMessage`.
struct ShardSteps: Sendable {
    struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    /// A shard may be busy with a survey first.
    private static let patienceMilliseconds: UInt64 = 20_000
    /// Somebody waits for the answer.
    private static let briefMilliseconds: UInt64 = 4_000
    /// For so many times as long as a step took, the shard is left alone, so that people hardly
    /// notice.
    private static let restFactor = 8

    let requests: RequestClient
    let ring: RingView

    /// Returns the sum of the results. A shard that fails keeps no other from its turn.
    func onEachShard(_ work: @escaping @Sendable (ShardID) async throws -> Int) async throws -> Int
    {
        guard let table = try await ring.placement() else {
            throw Failure(description: "the ring has no placement table")
        }
        let results = await table.shards.map(\.id).concurrentMap(atOnce: table.shards.count) {
            shard -> Result<Int, any Error> in
            do { return .success(try await work(shard)) } catch { return .failure(error) }
        }
        return try results.reduce(0) { $0 + (try $1.get()) }
    }

    func step(_ content: UpkeepMessage.Content, at shard: ShardID) async throws
        -> UpkeepMessage.Content
    {
        let began = ContinuousClock.now
        guard let answer = try await ask(content, shard, within: Self.patienceMilliseconds) else {
            throw Failure(description: "the shard \(shard) did not answer")
        }
        try await ServiceThread.shared.sleep(for: began.duration(to: .now) * Self.restFactor)
        return answer
    }

    /// Has the shards take returns from devices. Throws unless a quorum of every partition does.
    func takeReturns() async throws {
        guard let table = try await ring.placement() else { throw APIError.notConfirmed }
        let shards = table.shards.map(\.id)
        let answers = try await shards.concurrentTryMap(atOnce: shards.count) {
            try await ask(.takeReturns, $0, within: Self.briefMilliseconds)
        }
        let taking = Set(zip(shards, answers).filter { $1 == .takesReturns }.map(\.0))
        let isEnough = Partition.all.allSatisfy {
            table.home(of: $0).count(where: taking.contains) >= QuorumConfiguration.standard.writes
        }
        guard isEnough else { throw APIError.notConfirmed }
    }

    private func ask(
        _ content: UpkeepMessage.Content, _ shard: ShardID, within milliseconds: UInt64
    )
        async throws -> UpkeepMessage.Content?
    {
        let message = UpkeepMessage(shard: shard, asker: requests.instance, content)
        // This wait can be cancelled, so that a silent shard does not keep the gateway from stopping.
        let arrival = OneShot<[UInt8]?>()
        requests.ask(
            .tend, .zero, message.encoded, trace: 0,
            deadlineMilliseconds: BusClock.now + milliseconds
        ) { arrival.settle(.success($0)) }
        return try await arrival.value().map { try UpkeepMessage(decoding: $0).content }
    }
}
