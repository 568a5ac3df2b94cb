import ArgumentParser
import Bus
import JobQueue
import ReplicaStore

extension JobState: ExpressibleByArgument {}

/// What operators are told about a job.
struct JobReport: Encodable {
    let id, name: String
    let state: String
    /// JSON texts.
    var data: String
    let result, progress: String?
    let attempts, attemptsMade: Int
    let priority: UInt64
    /// In milliseconds since 1970.
    let added: UInt64
    let taken, finished: UInt64?
    let worker, reason: String?
    /// One for each attempt that failed, the newest last.
    let failures: [String]
    /// Only for a single job.
    var log: [String]?

    init(_ job: Job, _ state: JobState) {
        (id, name, data) = (job.id, job.name, job.data)
        self.state = state.rawValue
        (result, progress) = (job.returnValue, job.progress)
        (attempts, attemptsMade) = (job.options.attempts, job.attemptsMade)
        priority = job.priority
        added = job.timestampMilliseconds
        (taken, finished) = (job.processedMilliseconds, job.finishedMilliseconds)
        (worker, reason, failures) = (job.worker, job.failedReason, job.stackTrace)
    }

    /// One job with its log. Throws if there is none.
    init(_ id: String, in queue: PartedQueue) async throws {
        guard let found = try await queue.find(id) else {
            throw DeviceError.refused("no_job", "There is no job \(id), or it was not kept.")
        }
        self.init(found.job, found.state)
        log = found.log
    }

    var line: TerminalText {
        let why: TerminalText = reason.map { ": \($0)" } ?? ""
        return "\(id)  \(name)  added \(Terminal.date(added)), \(attemptsMade) attempts\(why)"
    }

    var page: TerminalText {
        let facts: [(TerminalText, String?)] = [
            ("state", state), ("added", Terminal.date(added)), ("taken", taken.map(Terminal.date)),
            ("by", worker), ("finished", finished.map(Terminal.date)),
            ("attempts", "\(attemptsMade) of \(attempts)"),
            ("priority", priority > 0 ? "\(priority)" : nil), ("progress", progress),
            ("data", data), ("result", result), ("reason", reason),
        ]
        let lines = facts.compactMap { name, fact in fact.map { "\(name): \($0)" as TerminalText } }
        return
            ([Terminal.bold("\(id) \(name)")] + lines
            + Self.list("Failed attempts", failures) + Self.list("Log", log ?? []))
            .joined(separator: "\n")
    }

    private static func list(_ title: String, _ lines: [String]) -> [TerminalText] {
        lines.isEmpty
            ? [] : ["", Terminal.bold(title)] + lines.map { TerminalText(lines: $0) }
    }
}

struct JobsFindCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "find",
        abstract: "The jobs in one state: those that failed, if no other is given.",
        discussion: """
            Of finished jobs the newest come first, of others those whose turn is next. In a Redis \
            cluster these come part by part.
            """,
        aliases: ["failed"])

    @OptionGroup var redis: RedisOptions
    @OptionGroup var report: ReportOptions
    @Argument(help: "The queue.") var queue = SyncJob.queue
    @Option(help: "Their state.") var state = JobState.failed
    @Option(help: "At most so many.") var limit = 20
    @Option(help: "Leave out so many.") var offset = 0

    func run() async throws {
        let (state, limit, offset) = (state, limit, offset)
        let jobs = try await redis.withQueue(queue) { queue in
            try await queue.jobs(state, limit: limit, offset: offset).map { JobReport($0, state) }
        }
        try report.write(
            ["jobs": jobs],
            jobs.isEmpty ? "No job is in this state." : jobs.map(\.line).joined(separator: "\n"))
    }
}

struct JobsShowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "All about one job, with its attempts and its log.")

    @OptionGroup var redis: RedisOptions
    @OptionGroup var report: ReportOptions
    @Argument(help: "The queue.") var queue: String
    @Argument(help: "The job's id.") var job: String

    func run() async throws {
        let id = job
        let found = try await redis.withQueue(queue) { try await JobReport(id, in: $0) }
        try report.write(found, found.page)
    }
}
