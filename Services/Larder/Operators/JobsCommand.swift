import ArgumentParser
import Bus
import JobQueue
import Redis
import ReplicaStore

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

    static let queues = [SyncJob.queue, "membership", "trash", BulkJob.queue, "upkeep"]
}

extension RedisOptions {
    /// Runs `body` with one of the queues.
    func withQueue<Result: Sendable>(
        _ name: String, _ body: @escaping @Sendable (JobQueue) async throws -> Result
    ) async throws -> Result {
        try await withRedis { client in
            do {
                return try await body(JobQueue(redis: client, name: name))
            } catch JobQueueError.redis(let error) { throw error }
        }
    }
}

struct JobsListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "How many jobs are in which state, and what is scheduled.")

    @OptionGroup var redis: RedisOptions
    @OptionGroup var report: ReportOptions

    private struct Queue: Encodable {
        static let heads = [
            "QUEUE", "WAITING", "PRIORITIZED", "ACTIVE", "DELAYED", "PARENTS", "COMPLETED",
            "FAILED", "PAUSED",
        ]

        var queue: String
        var waiting, prioritized, active, delayed, waitingChildren, completed, failed, paused: Int
        var isPaused: Bool

        init(_ queue: String, _ counts: JobCounts, isPaused: Bool) {
            self.queue = queue
            (waiting, prioritized) = (counts.waiting, counts.prioritized)
            (active, delayed, paused) = (counts.active, counts.delayed, counts.paused)
            waitingChildren = counts.waitingChildren
            (completed, failed) = (counts.completed, counts.failed)
            self.isPaused = isPaused
        }

        var cells: [String] {
            let counts = [
                waiting, prioritized, active, delayed, waitingChildren, completed, failed,
            ]
            return [queue] + counts.map(String.init) + [isPaused ? "\(paused)" : "no"]
        }
    }

    private struct Report: Encodable {
        var queues: [Queue] = []
        var schedules: [ScheduleReport] = []
    }

    func run() async throws {
        let found = try await redis.withRedis { client in
            var found = Report()
            for name in JobsCommand.queues {
                let queue = try JobQueue(redis: client, name: name)
                found.queues.append(
                    Queue(name, try await queue.counts(), isPaused: try await queue.isPaused()))
                found.schedules += try await queue.schedules().map {
                    ScheduleReport($0, queue: name, now: wallClockMilliseconds())
                }
            }
            return found
        }
        var lines = TextTable.lines([Queue.heads] + found.queues.map(\.cells))
        if !found.schedules.isEmpty {
            let heads = ["SCHEDULE", "QUEUE", "JOB", "NEXT", "RULE", "RAN"]
            lines += [""] + TextTable.lines([heads] + found.schedules.map(\.cells))
        }
        try report.write(found, lines.joined(separator: "\n"))
    }
}

/// What operators are told about a schedule.
struct ScheduleReport: Encodable {
    let schedule, queue, job: String
    /// When its next job is due, in milliseconds since 1970.
    let next: UInt64
    let rule: String
    /// How many of its jobs have been due.
    let ran: Int

    init(_ standing: StandingSchedule, queue: String, now: UInt64) {
        schedule = standing.schedule.id
        self.queue = queue
        job = standing.schedule.name
        next = standing.dueMilliseconds
        rule = Self.words(standing.schedule.rule)
        ran = standing.added - (next > now ? 1 : 0)
    }

    var cells: [String] { [schedule, queue, job, Terminal.date(next), rule, "\(ran)"] }

    private static func words(_ rule: JobSchedule.Rule) -> String {
        switch rule {
        case .pattern(let pattern, let zone): "\(pattern) \(zone ?? "UTC")"
        case .every(let step, _):
            [(86_400_000, "d"), (3_600_000, "h"), (60_000, "min"), (1_000, "s")].first {
                step % $0.0 == 0
            }.map { "every \(step / $0.0) \($0.1)" } ?? "every \(step) ms"
        }
    }
}
