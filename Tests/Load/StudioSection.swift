internal import Foundation
internal import ListCRDT
internal import TestStack
internal import TestSupport

/// Measures what `larder studio` costs: a page of data as shards grow, and an open page beside a load.
struct StudioSection: Section {
    static let name = "studio"
    private static let title = "The studio"
    private static let fewDocuments = 10_000

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        var copy = report
        defer { report = copy }
        try await Stack.loaded { stack, fleet in try await watch(stack, fleet, bench, &copy) }
        let many = bench.quick ? 100_000 : 1_000_000
        try await Stack.run(.measured) { small in
            try await Stack.run(.measured) { large in
                bench.progress("\(many) lists")
                try await StoredRows.lists(fewDocuments, areEmpty: false).store(in: small)
                try await StoredRows.lists(many, areEmpty: false).store(in: large)
                try await pages(small, large, many, &copy)
            }
        }
    }

    private static func pages(_ small: Stack, _ large: Stack, _ many: Int, _ report: inout Report)
        async throws
    {
        let sides = [
            (try await RunningStudio(small), fewDocuments), (try await RunningStudio(large), many),
        ]
        defer { for (studio, _) in sides { studio.stop() } }
        let pages: [(label: String, path: (_ id: String) -> String)] = [
            ("documents", { "rows?shard=s1&table=document&after=\($0)" }),
            ("entries", { "rows?shard=s1&table=entry&after=\($0).1.\($0)" }),
            ("operations", { "rows?shard=s1&table=operation&after=\($0).\($0.prefix(16)).1" }),
            (
                "entries with a rare text",
                { "rows?shard=s1&table=entry&text=rare&after=\($0).1.\($0)" }
            ),
            ("three copies", { "copies?document=\($0)" }),
        ]
        for (label, path) in pages {
            var times = sides.map { _ in [Double]() }
            for round in 1...31 {
                // Each page is at another place, as when somebody looks around.
                for (index, (studio, count)) in sides.enumerated() {
                    let id = DocumentID(high: UInt64(count * round / 40), low: 1)
                    let time = try await ContinuousClock().measure {
                        _ = try await studio.get(path(id.hex))
                    }
                    times[index].append(time / .milliseconds(1))
                }
            }
            report.add(
                section: title, label: "a page of \(label) among \(Double(many).readable) lists",
                value: times[1].median, unit: "ms", peer: Peer("among 10,000", times[0].median),
                goal: .atMostOfPeer(2))
        }
    }

    private static func watch(
        _ stack: Stack, _ fleet: Fleet, _ bench: Bench, _ report: inout Report
    )
        async throws
    {
        let studio = try await RunningStudio(stack)
        defer { studio.stop() }
        func rate(isWatched: Bool, seconds: Int = 4) async throws -> Double {
            let watching = Task { if isWatched { try await studio.watch() } }
            defer { watching.cancel() }
            let run = try await fleet.push(
                connections: 64, warmUp: .milliseconds(500),
                measured: bench.duration(seconds: seconds))
            try run.requireNoFailures()
            watching.cancel()
            try await watching.value
            return run.pushesPerSecond
        }
        _ = try await rate(isWatched: true)
        var (open, closed) = ([Double](), [Double]())
        for round in 1...4 * bench.rounds {
            bench.progress("64 connections beside an open studio, round \(round)")
            // They take turns at being first, since the machine's speed drifts.
            for isWatched in round.isMultiple(of: 2) ? [true, false] : [false, true] {
                let value = try await rate(isWatched: isWatched)
                if isWatched { open.append(value) } else { closed.append(value) }
            }
        }
        report.add(
            section: title, label: "pushes beside an open studio, 64 connections",
            value: open.median, unit: "pushes/s", peer: Peer("closed", closed.median),
            goal: .atLeastOfPeer(0.95))

        let (before, began) = (studio.use, ContinuousClock.now)
        _ = try await rate(isWatched: true, seconds: 60)
        report.add(
            section: title, label: "its CPU meanwhile",
            value: (studio.use.cpuSeconds - before.cpuSeconds) * 1_000
                / ((.now - began) / .seconds(1)),
            unit: "ms a second")
        report.add(
            section: title, label: "its peak memory after as long again",
            value: studio.use.peakBytes / 1e6, unit: "MB",
            peer: Peer("before", before.peakBytes / 1e6), goal: .atMostOfPeer(1.1))
    }
}

extension RunningStudio {
    /// Asks as two open pages do, until cancelled: the overview, and the tail of all streams.
    fileprivate func watch() async throws {
        var seen = ""
        let regular = [(2, ["pulse", "pulse", "ring", "streams"]), (4, ["servers", "queues"])]
        for second in 0... {
            let paths = regular.filter { second % $0.0 == 0 }.flatMap(\.1)
            // A task of its own is not cancelled in the middle of a request.
            seen =
                try await Task { [seen] in
                    for path in paths { _ = try await get(path) }
                    return try await get("tail?seen=\(seen)").json["seen"] as? String
                }.value?.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
            if (try? await Task.sleep(for: .seconds(1))) == nil { return }
        }
    }
}
