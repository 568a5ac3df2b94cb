internal import Bus
internal import Foundation
internal import JobQueue
internal import ListCRDT
internal import Observability
internal import Redis
internal import Ring

/// The scheduled jobs of the queue `upkeep`. One gateway carries out each.
struct Upkeep: Sendable {
    static let queue = "upkeep"

    private enum Chore: String, CaseIterable {
        case history, trash, sessions

        /// Each begins at another minute.
        var rule: JobSchedule.Rule {
            let (minute, hour): (UInt64, UInt64) = (60_000, 3_600_000)
            return switch self {
            case .history: .every(hour, offset: 10 * minute)
            case .trash: .every(24 * hour, offset: 3 * hour + 25 * minute)
            case .sessions: .every(hour, offset: 40 * minute)
            }
        }
    }

    private struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    private static let options = JobOptions(
        attempts: 4, backoff: Backoff(.exponential, milliseconds: 120_000),
        removeOnComplete: .newest(100), removeOnFail: .newest(100))
    static let schedules = Chore.allCases.map {
        JobSchedule(id: $0.rawValue, $0.rule, name: $0.rawValue, options: options)
    }
    /// A shard may be busy with a survey first.
    private static let patienceMilliseconds: UInt64 = 20_000
    /// For so many times as long as a step took, the shard is left alone, so that people hardly
    /// notice.
    private static let restFactor = 8

    let requests: RequestClient
    let ring: RingView
    let trash: TrashKeeper
    let sessions: SessionSweeper

    func work(_ job: Job) async -> JobOutcome {
        guard let chore = Chore(rawValue: job.name) else {
            return .failed(reason: "there is no upkeep of this name")
        }
        do {
            let (what, count) =
                switch chore {
                case .history: ("operations", try await onEachShard(prune))
                case .trash: ("lists", try await noteTrash())
                case .sessions: ("sessions", try await sessions.sweep())
                }
            return .completed(result: #"{"\#(what)":\#(count)}"#)
        } catch { return .retry(reason: "\(error)") }
    }

    /// Returns the sum of the results. A shard that fails keeps no other from its turn.
    private func onEachShard(_ work: @escaping @Sendable (ShardID) async throws -> Int) async throws
        -> Int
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

    private func prune(_ shard: ShardID) async throws -> Int {
        var removed = 0
        while case .pruned(let count, let isEnd) = try await step(.prune, at: shard) {
            removed += count
            if isEnd { break }
        }
        return removed
    }

    /// Plans the deletion of all lists in the trash, and returns how many copies of such there are.
    private func noteTrash() async throws -> Int {
        try await onEachShard { shard in
            var (count, next): (Int, DocumentID?) = (0, .zero)
            while let after = next,
                case .trash(let lists, let last) = try await step(
                    .findTrash(after: after), at: shard)
            {
                for list in lists { try await trash.look(at: list) }
                (count, next) = (count + lists.count, last)
            }
            return count
        }
    }

    private func step(_ content: UpkeepMessage.Content, at shard: ShardID) async throws
        -> UpkeepMessage.Content
    {
        let began = ContinuousClock.now
        let message = UpkeepMessage(shard: shard, asker: requests.instance, content)
        // This wait can be cancelled, so that a silent shard does not keep the gateway from stopping.
        let arrival = OneShot<[UInt8]?>()
        requests.ask(
            .tend, .zero, message.encoded, trace: 0,
            deadlineMilliseconds: BusClock.now + Self.patienceMilliseconds
        ) { arrival.settle(.success($0)) }
        guard let answer = try await arrival.value() else {
            throw Failure(description: "the shard \(shard) did not answer")
        }
        try await ServiceThread.shared.sleep(for: began.duration(to: .now) * Self.restFactor)
        return try UpkeepMessage(decoding: answer).content
    }
}
