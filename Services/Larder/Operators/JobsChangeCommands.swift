import ArgumentParser
import JobQueue
import ReplicaStore

/// The jobs to change, and how to tell what became of them.
struct ChosenJobs: ParsableArguments {
    @OptionGroup var redis: RedisOptions
    @OptionGroup var report: ReportOptions
    @Argument(help: "The queue.") var queue: String
    @Argument(help: "Ids of jobs.") var jobs: [String]

    func change(_ change: JobChange, _ done: TerminalText) async throws {
        let jobs = jobs
        let changed = try await redis.withQueue(queue) { try await change.apply(to: jobs, in: $0) }
        try report.write(
            ["jobs": changed],
            changed.isEmpty ? "no job was changed" : "\(done): \(changed.joined(separator: " "))")
        try change.require(jobs, changed: changed)
    }
}

/// What an operator can do with jobs.
enum JobChange: String {
    case retry, promote, remove

    /// Returns the ids of the jobs that it changed.
    func apply(to jobs: [String], in queue: PartedQueue) async throws -> [String] {
        try await queue.change(jobs) { queue, jobs in
            switch self {
            case .retry: try await queue.retryFailed(jobs)
            case .promote: try await queue.promote(jobs)
            case .remove: try await queue.remove(jobs)
            }
        }
    }

    /// Throws unless all jobs were changed.
    func require(_ jobs: [String], changed: [String]) throws {
        let others = Set(jobs).subtracting(changed).sorted()
        if others.isEmpty { return }
        let condition =
            switch self {
            case .retry: "failed"
            case .promote: "delayed"
            case .remove: "there, or not to be removed"
            }
        throw DeviceError.refused(
            "not_changed", "Not \(condition): \(others.joined(separator: " "))")
    }
}

struct JobsRetryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "retry", abstract: "Puts failed jobs back into their queue.")
    @OptionGroup var chosen: ChosenJobs

    func run() async throws {
        try await chosen.change(.retry, "waiting again")
    }
}

struct JobsPromoteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote", abstract: "Lets delayed jobs be taken now.")
    @OptionGroup var chosen: ChosenJobs

    func run() async throws {
        try await chosen.change(.promote, "waiting now")
    }
}

struct JobsRemoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove", abstract: "Removes jobs for good.",
        discussion: "A job that a worker has stays, and so does the next one of a schedule.")
    @OptionGroup var chosen: ChosenJobs

    func run() async throws {
        try await chosen.change(.remove, "removed")
    }
}

struct JobsCleanCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clean", abstract: "Removes jobs that failed, or were completed, long ago.")

    @OptionGroup var redis: RedisOptions
    @OptionGroup var report: ReportOptions
    @Argument(help: "The queue.") var queue: String
    @Option(help: "Their state: failed or completed.") var state = JobState.failed
    @Option(help: "Only those finished so many days ago.") var days: UInt64 = 7

    func validate() throws {
        guard state == .failed || state == .completed else {
            throw ValidationError("Only failed and completed jobs can be cleaned away.")
        }
    }

    func run() async throws {
        let (state, age) = (state, min(days, 100_000) * 86_400_000)
        let removed = try await redis.withQueue(queue) {
            try await $0.clean(state, olderThanMilliseconds: age)
        }
        try report.write(["removed": removed], "\(removed) jobs removed")
    }
}

struct JobsPauseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pause", abstract: "Lets no worker take jobs from a queue.",
        discussion: """
            Jobs that are worked on go on, and new ones are kept until `larder jobs resume`.
            """)

    @OptionGroup var redis: RedisOptions
    @OptionGroup var report: ReportOptions
    @Argument(help: "The queue.") var queue: String

    func run() async throws {
        try await redis.withQueue(queue) { try await $0.pause() }
        try report.write(
            ["isPaused": true], "\(queue) is paused. To let it go on: larder jobs resume \(queue)")
    }
}

struct JobsResumeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume", abstract: "Lets workers take jobs from a paused queue again.")

    @OptionGroup var redis: RedisOptions
    @OptionGroup var report: ReportOptions
    @Argument(help: "The queue.") var queue: String

    func run() async throws {
        try await redis.withQueue(queue) { try await $0.resume() }
        try report.write(["isPaused": false], "\(queue) goes on")
    }
}
