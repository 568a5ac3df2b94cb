import Bus
import JobQueue
import Redis
import Ring

extension RingFacts {
    static func read(_ table: PlacementTable, _ redis: RedisClient) async throws -> RingFacts {
        var facts = RingFacts(table, now: wallClockMilliseconds())
        let shards = table.listedShards.map(\.id)
        let holders = try await RingView(redis: redis).holders(of: shards)
        let reports = try await ShardReport.read(shards, redis)
        let waiting = try await backlogs(of: shards.map(Keys.shard) + redis.ringStreams, redis)
        for (index, shard) in shards.enumerated() {
            facts.shards[index].owner = holders[shard]
            facts.shards[index].backlog = waiting[index]
            // The last report may come from an earlier owner.
            if let report = reports[index], report.owner == holders[shard] {
                facts.shards[index].sinceMilliseconds = report.sinceMilliseconds
                facts.shards[index].partitionsBehind = report.partitionsBehind
            }
        }
        facts.requestsWaiting = waiting.dropFirst(shards.count).reduce(0, +)
        facts.instances = try await Instances(redis: redis).live()
        let ofInstances = try await InstanceFacts.read(of: facts.instances, redis)
        facts.machineTroubles = MachineChecks(facts.instances, ofInstances).troubles
        facts.refusedConnections = ofInstances.compactMapValues(\.refusedConnections)
        for told in ofInstances.values {
            facts.failingCommits.merge(told.failingCommits) { $1 }
            facts.damagedShards.merge(told.damagedShards ?? [:]) { $1 }
        }
        facts.survey = try await SurveyBoard(redis: redis).latest()
        if table.change != nil {
            facts.awaited = try await ChangeBoard(redis: redis).awaited() ?? []
        }
        facts.redis = try await RedisMemory.read(redis)
        let changes = try JobsCommand.queue(SyncJob.queue, redis)
        let counts = try await changes.counts()
        facts.jobsWaiting = counts.waiting + counts.paused
        facts.isSyncPaused = try await changes.isPaused()
        return facts
    }

    /// How many entries of each stream nobody has read or acknowledged. 0 for a stream that does not
    /// exist yet.
    static func backlogs(of streams: [String], _ redis: RedisClient) async throws -> [Int64] {
        try await StreamGroup.of(streams, redis).map { groups in
            groups.first.map { $0.pending + ($0.lag ?? 0) } ?? 0
        }
    }
}
