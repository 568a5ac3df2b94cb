internal import GatewayDocuments
internal import GatewayLists
internal import JobQueue
internal import ListCRDT
internal import Ring

/// The scheduled jobs of the queue `upkeep`. One gateway carries out each.
struct Upkeep: Sendable {
    static let queue = "upkeep"
    /// Releases up to 0.6.0 left this schedule in Redis. Its next job ends it.
    private static let retiredSchedule = "sessions"
    /// After compacting a list, it rests so many times as long as that took.
    private static let restFactor = 4

    private enum Chore: String, CaseIterable {
        case history, trash, duties, photos, provider, compaction

        /// Each begins at another minute.
        var rule: JobSchedule.Rule {
            let (minute, hour): (UInt64, UInt64) = (60_000, 3_600_000)
            return switch self {
            case .history: .every(hour, offset: 10 * minute)
            case .trash: .every(24 * hour, offset: 3 * hour + 25 * minute)
            case .photos: .every(24 * hour, offset: 2 * hour + 50 * minute)
            case .compaction: .every(24 * hour, offset: 3 * hour + 55 * minute)
            case .provider: .every(hour, offset: 20 * minute)
            case .duties: .every(10 * minute, offset: 4 * minute)
            }
        }
    }

    private static let options = JobOptions(
        attempts: 4, backoff: Backoff(.exponential, milliseconds: 120_000),
        removeOnComplete: .newest(100), removeOnFail: .newest(100))
    static let schedules = Chore.allCases.map {
        JobSchedule(id: $0.rawValue, $0.rule, name: $0.rawValue, options: options)
    }

    let shards: ShardSteps
    let gateway: GatewayAPI
    let jobs: JobQueue
    let redis: RedisPruner

    func work(_ job: Job) async -> JobOutcome {
        if job.name == Self.retiredSchedule { return await endRetiredSchedule() }
        guard let chore = Chore(rawValue: job.name) else {
            return .failed(reason: "there is no upkeep of this name")
        }
        do {
            let (what, count) =
                switch chore {
                case .history: ("operations", try await pruneHistory())
                case .trash: ("lists", try await noteTrash())
                case .photos: ("photos", try await gateway.sweepPhotos())
                case .compaction: ("entries", try await compactLists())
                case .provider: ("accounts", try await gateway.checkWithProvider())
                case .duties: ("jobs", try await gateway.redoDuties())
                }
            return .completed(result: #"{"\#(what)":\#(count)}"#)
        } catch { return .retry(reason: "\(error)") }
    }

    private func endRetiredSchedule() async -> JobOutcome {
        do {
            try await jobs.endSchedule(Self.retiredSchedule)
            return .completed
        } catch {
            return .retry(reason: "\(error)")
        }
    }

    /// Returns how many operations the shards have removed. A failure of Redis' part or of theirs does not
    /// hold up the other.
    private func pruneHistory() async throws -> Int {
        let count: Int
        do { count = try await shards.onEachShard(prune) } catch {
            try await redis.prune()
            throw error
        }
        try await redis.prune()
        return count
    }

    private func prune(_ shard: ShardID) async throws -> Int {
        var removed = 0
        while case .pruned(let count, let isEnd) = try await shards.step(.prune, at: shard) {
            removed += count
            if isEnd { break }
        }
        return removed
    }

    /// Returns how many entries were deleted. A list that fails keeps no other from its turn.
    private func compactLists() async throws -> Int {
        let due = gateway.compactor.dueMilliseconds
        return try await shards.onEachShard { shard in
            var (count, after): (Int, DocumentID) = (0, .zero)
            var failure: (any Error)?
            while case .unlisted(let lists) = try await shards.step(
                .findUnlisted(beforeMilliseconds: due, after: after), at: shard),
                let last = lists.last
            {
                for list in lists {
                    let start = ContinuousClock.now
                    do { count += try await gateway.compactor.compact(list) } catch {
                        failure = error
                    }
                    try await Task.sleep(for: (.now - start) * Self.restFactor)
                }
                after = last
            }
            if let failure { throw failure }
            return count
        }
    }

    /// Plans the deletion of all lists in the trash, and returns how many copies of such there are.
    private func noteTrash() async throws -> Int {
        try await shards.onEachShard { shard in
            var (count, next): (Int, DocumentID?) = (0, .zero)
            while let after = next,
                case .trash(let lists, let last) = try await shards.step(
                    .findTrash(after: after), at: shard)
            {
                for list in lists { try await gateway.trash.look(at: list) }
                (count, next) = (count + lists.count, last)
            }
            return count
        }
    }
}
