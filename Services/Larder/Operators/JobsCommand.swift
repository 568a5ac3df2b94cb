import ArgumentParser
import Bus
import JobQueue
import Redis
import ReplicaStore
import WebPush

/// `larder jobs`: shows the job queues and what is in them, and changes it.
struct JobsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "jobs", abstract: "The job queues (operators).",
        subcommands: [
            JobsListCommand.self, JobsFindCommand.self, JobsShowCommand.self,
            JobsRetryCommand.self, JobsPromoteCommand.self, JobsRemoveCommand.self,
            JobsCleanCommand.self, JobsPauseCommand.self, JobsResumeCommand.self,
        ],
        defaultSubcommand: JobsListCommand.self)

    static let queues = [
        SyncJob.queue, "membership", "trash", BulkJob.queue, "upkeep", NotificationJob.queue,
    ]

    static func queue(_ name: String, _ redis: RedisClient) throws(JobQueueError) -> PartedQueue {
        try PartedQueue(
            redis: redis, name: name, hasParts: name == SyncJob.queue || name == BulkJob.queue)
    }
}

extension RedisOptions {
    /// Runs `body` with one of the queues.
    func withQueue<Result: Sendable>(
        _ name: String, _ body: @escaping @Sendable (PartedQueue) async throws -> Result
    ) async throws -> Result {
        // Other programs may have queues in the same Redis, so the name is not refused.
        if !JobsCommand.queues.contains(name) {
            Terminal.err("larder: \(name) is none of Larder's queues: \(JobsCommand.queues.listed)")
        }
        return try await withRedis { try await body(JobsCommand.queue(name, $0)) }
    }
}

struct JobsListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "How many jobs are in which state, and what is scheduled.")

    @OptionGroup var redis: RedisOptions
    @OptionGroup var report: ReportOptions

    func run() async throws {
        let found = try await redis.withRedis { try await QueuesReport($0) }
        var lines = TextTable.lines([QueuesReport.Queue.heads] + found.queues.map(\.cells))
        if !found.schedules.isEmpty {
            let heads = ["SCHEDULE", "QUEUE", "JOB", "NEXT", "RULE", "RAN"]
            lines += [""] + TextTable.lines([heads] + found.schedules.map(\.cells))
        }
        try report.write(found, lines.joined(separator: "\n"))
    }
}
