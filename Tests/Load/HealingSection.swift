internal import Foundation
internal import Ring
internal import TestStack
internal import TestSupport

/// Measures what the ring does to keep three copies of everything: a server that comes back empty
/// beside the usual load, and a survey that finds nothing to do.
struct HealingSection: Section {
    static let name = "healing"
    private static let title = "Copies that heal"

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        var copy = report
        defer { report = copy }
        try await Stack.loaded { stack, fleet in
            try await refill(stack, fleet, bench, &copy)
        }
        try await Stack.run(.measured) { stack in
            let count = bench.quick ? 100_000 : 1_000_000
            bench.progress("\(count) lists that agree")
            try await StoredRows.lists(count, areEmpty: true).store(in: stack)
            let copies = try await repaired(stack)
            let label = "a survey of \(Double(count).readable) lists that agree"
            copy.add(section: title, label: label, value: copies["milliseconds"] ?? 0, unit: "ms")
            let sums = ShardSums(
                owner: 1, sums: .init(repeating: 0, count: Partition.count), behind: [])
            copy.add(
                section: title, label: "what it asks of each shard",
                value: Double(SurveyResult.sums(sums).encoded.count), unit: "bytes")
        }
    }

    /// Empties one of three servers, and pushes while it is filled again.
    private static func refill(
        _ stack: Stack, _ fleet: Fleet, _ bench: Bench, _ report: inout Report
    ) async throws {
        let count = bench.quick ? 10_000 : 50_000
        bench.progress("\(count) lists to heal")
        try await StoredRows.lists(count, areEmpty: false).store(in: stack)
        _ = try await repaired(stack)
        let time = Duration.seconds(bench.quick ? 5 : 15)
        let healthy = try await fleet.push(connections: 32, measured: time)
        try await stack.zones[2].kill()
        try await stack.zones[2].forgetData()
        try await stack.zones[2].start()
        for name in stack.layout.replicas { try await stack.awaitReady(name) }
        let started = ContinuousClock.now
        async let healed = repaired(stack)
        let healing = try await fleet.push(connections: 32, measured: time)
        _ = try await healed
        let seconds = started.duration(to: .now) / .seconds(1)
        report.add(
            section: title,
            Figure(
                label: "single-edit pushes while a server is filled again, 32 connections",
                value: healing.pushesPerSecond, unit: "pushes/s",
                peers: [Peer("all is well", healthy.pushesPerSecond)], goals: [.atLeastOfPeer(0.8)])
        )
        report.add(
            section: title,
            Figure(
                label: "their p99", value: healing.result.latencies.quantile(0.99), unit: "ms",
                peers: [Peer("all is well", healthy.result.latencies.quantile(0.99))],
                goals: [.atMostOfPeer(2)]))
        report.add(
            section: title, label: "lists healed, beside that load", value: Double(count) / seconds,
            unit: "lists/s")
    }

    /// Waits until all copies are equal, and returns the numbers that `larder shards repair` tells.
    static func repaired(_ stack: Stack) async throws -> [String: Double] {
        let result = try await stack.larder("shards", "repair", "--json")
        guard result.status == 0 else { throw TestSupportError("not healed: \(result.output)") }
        let json = try JSONSerialization.jsonObject(with: Data(result.output.utf8))
        return (json as? [String: Any] ?? [:]).compactMapValues { $0 as? Double }
    }
}
