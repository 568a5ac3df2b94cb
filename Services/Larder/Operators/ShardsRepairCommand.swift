import ArgumentParser
import Bus
import ReplicaStore
import Ring

/// Has the copies of all documents compared and made equal now. Routers do that every few seconds
/// anyway; this command ends their pause, and shows how far they are.
struct ShardsRepairCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "repair",
        abstract: "Makes all copies of every document equal now, and shows the progress.",
        discussion: """
            This also happens every few seconds by itself. Exit status 1 when copies are still missing after the \
            time given with --wait, for example because a shard has no owner; 75 when nobody compares them.
            """)

    @OptionGroup var redis: RedisOptions
    @OptionGroup var report: ReportOptions
    @Option(help: "Give up after so many seconds.") var wait = 600

    func run() async throws {
        let bar = ProgressBar(silent: report.json)
        let copies = try await redis.withRedis { client in
            _ = try await redis.placement(client)
            return try await SurveyBoard(redis: client).repair(wait: wait) { done, total in
                bar.show("compared", done, of: total, unit: "partitions")
            }
        }
        bar.end()
        try report.write(copies, copies.lines.joined(separator: "\n"))
        if !copies.isWhole { throw ExitCode(ExitStatus.refused) }
    }
}

extension SurveyBoard {
    /// Returns what the first whole survey has found that began after this call, or the last one
    /// when the time is over.
    func repair(wait: Int, progress: (_ done: Int, _ total: Int) -> Void) async throws -> RingCopies
    {
        let deadline = ContinuousClock.now + .seconds(wait)
        var (seen, total) = (try await self.latest(), 0)
        // The first survey to end may have begun before this call, and looked too early.
        var isFresh = false
        try await self.hurry()
        while .now < deadline {
            try await Task.sleep(for: .milliseconds(200))
            guard let latest = try await self.latest(), latest.at != seen?.at else { continue }
            seen = latest
            total = max(total, latest.report.partitionsLeft)
            progress(total - latest.report.partitionsLeft, total)
            guard latest.report.isOver else { continue }
            if isFresh, latest.report.isWhole { break }
            isFresh = true
            try await self.hurry()
        }
        guard isFresh else {
            throw DeviceError.tryAgain(
                "no_survey", "Nobody compared the copies within \(wait) s: does a ring-router run?")
        }
        return RingCopies(seen, now: wallClockMilliseconds())
    }
}
