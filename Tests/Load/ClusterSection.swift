internal import Foundation
internal import TestStack
internal import TestSupport

/// Measures how evenly the three primaries of a Redis cluster share the work.
struct ClusterSection: Section {
    static let name = "cluster"
    private static let title = "A Redis cluster of three primaries"
    private static let loads = [64, 256]

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        var layout = Stack.Layout.measured
        (layout.redisGroup, layout.shards) = (.cluster, 6)
        var shares = loads.map { _ in [Double]() }
        var rates = shares
        // An instance's name decides where its reply stream lies, so each round has new ones.
        try await Stack.loaded(layout) { stack, fleet in
            for round in 1...2 * bench.rounds {
                for name in ["ring-router", "gateway"] {
                    try await stack.end(name, SIGTERM)
                    try stack.start(name)
                    try await stack.awaitReady(name)
                }
                for (place, connections) in loads.enumerated() {
                    _ = try await fleet.push(
                        connections: connections, warmUp: .zero, measured: .seconds(2))
                    let before = try await cpuSeconds(stack)
                    let run = try await fleet.push(
                        connections: connections, warmUp: .zero,
                        measured: bench.duration(seconds: 5))
                    try run.requireNoFailures()
                    let used = zip(try await cpuSeconds(stack), before).map { $0 - $1 }
                    let percents = used.map { 100 * $0 / used.reduce(0, +) }
                    bench.progress(
                        "round \(round), \(connections) connections: \(percents.map(\.readable)) %")
                    shares[place].append(percents.max() ?? 0)
                    rates[place].append(run.pushesPerSecond)
                }
            }
        }
        for (place, connections) in loads.enumerated() {
            let label = "\(connections) connections"
            report.add(section: title, label: label, value: rates[place].median, unit: "pushes/s")
            for (which, share) in [
                ("median", shares[place].median), ("worst", shares[place].max()),
            ] {
                report.add(
                    section: title, label: "\(label), the busiest primary's CPU, \(which) round",
                    value: share ?? 0, unit: "% of all three", goal: .atMost(45))
            }
        }
    }

    /// Of each primary.
    private static func cpuSeconds(_ stack: Stack) async throws -> [Double] {
        guard let group = stack.redisGroup else { return [] }
        var seconds: [Double] = []
        for node in group.nodes {
            let facts = try await group.ask(node, ["INFO", "replication", "cpu"])
            guard facts.contains("role:master") else { continue }
            let times = facts.matches(of: /used_cpu_(?:sys|user):([\d.]+)/)
            seconds.append(times.compactMap { Double($0.1) }.reduce(0, +))
        }
        guard seconds.count == 3 else { throw TestSupportError("\(seconds.count) primaries") }
        return seconds
    }
}
