import Bus
import JobQueue
import Redis
import ReplicaStore

/// What operators are told about all queues.
struct QueuesReport: Encodable {
    struct Queue: Encodable {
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

    private(set) var queues: [Queue] = []
    private(set) var schedules: [ScheduleReport] = []

    init(_ redis: RedisClient) async throws {
        for name in JobsCommand.queues {
            let queue = try JobsCommand.queue(name, redis)
            queues.append(
                Queue(name, try await queue.counts(), isPaused: try await queue.isPaused()))
            schedules += try await queue.plain.schedules().map {
                ScheduleReport($0, queue: name, now: wallClockMilliseconds())
            }
        }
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
