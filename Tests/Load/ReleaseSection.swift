internal import TestStack
internal import TestSupport

/// Compares the rate of pushes, and the processor time of an edit, with those of a release.
struct ReleaseSection: Section {
    static let name = "release"
    static let title = "Beside a release"

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        guard let release = bench.release else {
            return report.note(section: title, "Left out: `--release` names no programs.")
        }
        var (ours, theirs) = ([[String: Double]](), [[String: Double]]())
        var rates: [Figure] = []
        // Both run as `larderd`, whose processes share their code in the processor's caches.
        try await Stack.loaded(.measured(release: Programs.path(""))) { stack, fleet in
            try await Stack.loaded(.measured(release: release)) { oldStack, oldFleet in
                for round in 1...2 * bench.rounds - 1 {
                    bench.progress("64 connections, round \(round)")
                    ours.append(try await cost(stack, fleet, bench))
                    theirs.append(try await cost(oldStack, oldFleet, bench))
                }
                for connections in ThroughputSection.connections {
                    rates.append(try await rate(connections, fleet, beside: oldFleet, bench))
                }
            }
        }
        for figure in rates { report.add(section: title, figure) }
        for name in ours[0].keys.sorted() {
            report.add(
                section: title,
                Figure(
                    label: "CPU of \(name)", value: ours.compactMap { $0[name] }.median,
                    unit: "µs an edit",
                    peers: [Peer("the release", theirs.compactMap { $0[name] }.median)],
                    goals: name == "all" ? [.atMostOfPeer(0.67)] : []))
        }
    }

    /// A VM's speed changes within seconds. So rounds are many and short, and each side begins half of them.
    private static func rate(_ connections: Int, _ fleet: Fleet, beside old: Fleet, _ bench: Bench)
        async throws -> Figure
    {
        bench.progress("the rate over \(connections) connections")
        let fleets = [fleet, old]
        var rates: [[Double]] = [[], []]
        for round in 1...8 * bench.rounds {
            for index in round.isMultiple(of: 2) ? [1, 0] : [0, 1] {
                let run = try await fleets[index].push(
                    connections: connections, warmUp: .milliseconds(300), measured: .seconds(1))
                try run.requireNoFailures()
                rates[index].append(run.pushesPerSecond)
            }
        }
        return Figure(
            label: ThroughputSection.label(connections), value: rates[0].median, unit: "pushes/s",
            peers: [Peer("the release", rates[1].median)], goals: [])
    }

    /// Microseconds an edit, by program and in all.
    private static func cost(_ stack: Stack, _ fleet: Fleet, _ bench: Bench) async throws
        -> [String: Double]
    {
        _ = try await fleet.push(connections: 64, warmUp: .zero, measured: .seconds(1))
        let before = ProcessUse.all(of: stack)
        let run = try await fleet.push(
            connections: 64, warmUp: .zero, measured: bench.duration(seconds: 5))
        try run.requireNoFailures()
        var costs: [String: Double] = [:]
        for (old, new) in zip(before, ProcessUse.all(of: stack)) {
            let used = (new.use.cpuSeconds - old.use.cpuSeconds) * 1e6 / Double(run.result.edits)
            costs[new.name.replacing(/[ -]\d+$/, with: ""), default: 0] += used
            costs["all", default: 0] += used
        }
        return costs
    }
}
