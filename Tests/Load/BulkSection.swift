internal import Foundation
internal import TestStack
internal import TestSupport

/// Measures large syncs, and what others notice of them.
struct BulkSection: Section {
    static let name = "bulk"
    static let title = "Large syncs"
    private static let editsPerSecond = 20.0

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        var copy = report
        defer { report = copy }
        try await comeBack(bench, &copy)
        guard let baskets = bench.baskets else {
            return copy.note(section: title, "Imports were left out: `--baskets` names no file.")
        }
        let sending = try await idle(baskets, bench, &copy)
        try await beside(baskets, idle: sending, bench, &copy)
    }

    // MARK: Imports

    private static func beside(_ file: String, idle: Double, _ bench: Bench, _ report: inout Report)
        async throws
    {
        var (alone, beside, seconds) = ([Double](), [Double](), [Double]())
        try await Stack.loaded { stack, fleet in
            for round in 1...bench.rounds {
                bench.progress("edits beside an import, round \(round)")
                let work = try await Import(file, at: stack)
                let calm = try await fleet.push(
                    connections: 1, perSecond: editsPerSecond, measured: bench.duration(seconds: 15)
                )
                alone.append(calm.result.latencies.quantile(0.95))
                let (times, took) = try await edits(by: fleet, during: work)
                beside.append(times.quantile(0.95))
                seconds.append(took)
            }
        }
        report.add(
            section: title, label: "p95 of a person's edits beside an import", value: beside.median,
            unit: "ms", peer: Peer("alone", alone.median), goal: .atMostOfPeer(2))
        report.add(
            section: title, label: "sending that import", value: seconds.median, unit: "s",
            peer: Peer("on an idle server", idle), goal: .atMostOfPeer(2))
    }

    private static func edits(by fleet: Fleet, during work: Import) async throws -> (
        Distribution, seconds: Double
    ) {
        let editing = Task {
            var times = Distribution()
            while !Task.isCancelled {
                let run = try await fleet.push(
                    connections: 1, perSecond: editsPerSecond, warmUp: .zero, measured: .seconds(1))
                try run.requireNoFailures()
                times.merge(run.result.latencies)
            }
            return times
        }
        defer { editing.cancel() }
        let seconds = try await work.send()
        editing.cancel()
        return (try await editing.value, seconds)
    }

    /// Returns the seconds of sending.
    private static func idle(_ file: String, _ bench: Bench, _ report: inout Report) async throws
        -> Double
    {
        var layouts = [Stack.Layout.measured]
        if let release = bench.release { layouts.append(.measured(release: release)) }
        var times = layouts.map { _ in (whole: [Double](), sending: [Double](), first: [Double]()) }
        for round in 1...bench.rounds {
            bench.progress("an import on an idle server, round \(round)")
            for (index, layout) in layouts.enumerated() {
                try await Stack.run(layout) { stack in
                    let work = try await Import(file, at: stack)
                    let sending = try await work.send()
                    times[index].whole.append(work.savingSeconds + sending)
                    times[index].sending.append(sending)
                    times[index].first.append(try await work.firstSync())
                }
            }
        }
        for (label, values, most) in [
            ("an import on an idle server", times.map(\.whole.median), 0.4),
            ("its sending alone", times.map(\.sending.median), 1.1),
            ("a first sync of it", times.map(\.first.median), 0.4),
        ] {
            let peers = values.dropFirst().map { Peer("the release", $0) }
            report.add(
                section: title,
                Figure(
                    label: label, value: values[0], unit: "s", peers: peers,
                    goals: peers.isEmpty ? [] : [.atMostOfPeer(most)]))
        }
        return times[0].sending.median
    }

    // MARK: Devices that were away

    private static func comeBack(_ bench: Bench, _ report: inout Report) async throws {
        let devices = bench.quick ? 200 : 1_000
        for isKilled in [false, true] {
            let label =
                "\(devices) devices come back with 100 edits each"
                + (isKilled ? ", and the sync-batcher is killed" : "")
            bench.progress(label)
            try await Stack.loaded { stack, fleet in
                let killing = Task { if isKilled { try await killBatcher(of: stack) } }
                defer { killing.cancel() }
                let (seconds, missing) = try await fleet.comeBack(devices: devices, items: 100)
                try await killing.value
                report.add(section: title, label: label, value: seconds, unit: "s")
                report.add(
                    section: title, label: "of these edits, missing afterwards",
                    value: Double(missing), unit: "edits", goal: .atMost(0))
                report.addPeakMemory(of: stack, section: title)
            }
        }
    }

    /// Kills it while it has jobs in hand, and starts another.
    private static func killBatcher(of stack: Stack) async throws {
        try await eventually(within: .seconds(120), every: .milliseconds(100), "it has jobs") {
            try await stack.askRedis("LLEN", "bull:bulk:active") != "0"
        }
        try await stack.end("sync-batcher", SIGKILL)
        try stack.start("sync-batcher")
    }
}
