import ArgumentParser
import Bus
import Redis
import ReplicaStore
import Ring

/// What the commands that change the ring share: they hand a request to the ring-routers, and follow
/// what comes of it.
struct ChangeOptions: ParsableArguments {
    private static let requestSeconds = 30
    private static let pause = Duration.milliseconds(200)

    @OptionGroup var redis: RedisOptions
    @OptionGroup var report: ReportOptions
    @Option(
        help: ArgumentHelp(
            "Show the progress until the change has ended, at most this long.", valueName: "seconds"
        ))
    var wait = 0

    func validate() throws {
        guard (0...31_536_000).contains(wait) else {
            throw ValidationError("--wait must be from 0 to 31536000.")
        }
    }

    /// Returns the first table that is seen to fulfil the request.
    func ask(
        for request: ChangeRequest, _ client: RedisClient, isFulfilled: (PlacementTable) -> Bool
    )
        async throws -> PlacementTable
    {
        let deadline = ContinuousClock.now + .seconds(Self.requestSeconds)
        while .now < deadline {
            if let table = try await RingView(redis: client).placement() {
                if isFulfilled(table) { return table }
                guard request.applied(to: table) != nil else {
                    throw DeviceError.refused(
                        "overtaken",
                        "The ring has changed otherwise meanwhile: see larder ring status.")
                }
            }
            try await ChangeBoard(redis: client).post(request)
            try await Task.sleep(for: Self.pause)
        }
        let awaited = try await ChangeBoard(redis: client).awaited()
        let reason = awaited.map { "It waits for \($0.isEmpty ? "shards" : $0.map(\.name).listed)" }
        throw DeviceError.tryAgain(
            "undecided",
            "Nothing was decided within \(Self.requestSeconds) s. \(reason ?? "No ring-router has taken it up, or a backup is being made"). See larder ring status before you try again."
        )
    }

    /// Prints how the change stands after `--wait`. Throws if it was to end by then and has not.
    func follow(_ table: PlacementTable, _ client: RedisClient) async throws {
        let (bar, deadline) = (
            ProgressBar(silent: report.json), ContinuousClock.now + .seconds(wait)
        )
        var progress = ChangeProgress(table, awaited: [])
        let wasCancelled = table.change?.isCancelled == true
        var isCancelled = wasCancelled
        var stall = ChangeStall()
        while .now < deadline, progress.state != .ended {
            bar.show("moved", progress.moved, of: progress.moves, unit: "partition copies")
            try await Task.sleep(for: Self.pause)
            // The change goes on after Redis has restarted or lost its data.
            guard let latest = try? await RingView(redis: client).placement(),
                let seen = try? await ChangeProgress(latest, client), seen.epoch >= progress.epoch
            else { continue }
            progress = seen
            if let words = stall.news(seen.awaited, in: latest), !report.json {
                bar.end()
                Terminal.err(TerminalText(words))
            }
            isCancelled = isCancelled || latest.change?.isCancelled == true
        }
        bar.end()
        guard progress.state == .ended else {
            try report.write(progress, TerminalText(progress.words))
            if wait > 0 { throw ExitCode(ExitStatus.tryAgain) }
            return
        }
        try report.write(
            progress, isCancelled ? "The change was taken back." : "The change has ended.")
        if isCancelled, !wasCancelled { throw ExitCode(ExitStatus.refused) }
    }
}
