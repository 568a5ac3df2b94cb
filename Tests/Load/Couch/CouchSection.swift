internal import Foundation
internal import TestStack
internal import TestSupport

/// Measures Larder beside three CouchDB nodes, which do the same job.
struct CouchSection: Section {
    static let name = "couchdb"
    static let title = "Beside CouchDB"
    private static let connections = [1, 8, 64, 256]
    private static let batch = 50

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        guard bench.hasCouchDB else {
            return report.note(section: title, "Left out: CouchDB is not in `\(bench.couchdb)`.")
        }
        var copy = report
        defer { report = copy }
        let shards = CouchCluster.shardCounts
        try await CouchCluster.running(bench.couchdb, nodes: 3, shards: shards[0]) { one in
            try await CouchCluster.running(bench.couchdb, nodes: 3, shards: shards[1]) { other in
                try await Stack.loaded { stack, fleet in
                    try await singles(fleet, [one, other], bench, &copy)
                    try await batches(fleet, [one, other], bench, &copy)
                    try await live(stack, fleet, [one, other], bench, &copy)
                }
            }
        }
    }

    /// Lets all take turns, and reports Larder's median beside the better one of CouchDB.
    @discardableResult
    private static func compare(
        _ label: String, in unit: String, _ goal: Goal, _ bench: Bench, _ report: inout Report,
        _ clusters: [CouchCluster], ours: () async throws -> Double,
        theirs: (CouchCluster) async throws -> Double
    ) async throws -> (ours: Double, theirs: Double) {
        var (larder, couch) = ([Double](), clusters.map { _ in [Double]() })
        for round in 1...bench.rounds {
            bench.progress("\(label), round \(round)")
            for index in clusters.indices { couch[index].append(try await theirs(clusters[index])) }
            larder.append(try await ours())
        }
        let medians = couch.map(\.median).sorted()
        let best = if case .atLeastOfPeer = goal { medians[medians.count - 1] } else { medians[0] }
        report.add(
            section: title, label: label, value: larder.median, unit: unit,
            peer: Peer("CouchDB", best), goal: goal)
        return (larder.median, best)
    }

    private static func singles(
        _ fleet: Fleet, _ couch: [CouchCluster], _ bench: Bench, _ report: inout Report
    ) async throws {
        let time = bench.duration(seconds: 5)
        var rates: [(ours: Double, theirs: Double)] = []
        for count in connections {
            let both = try await compare(
                ThroughputSection.label(count), in: "edits/s", .atLeastOfPeer(count == 64 ? 5 : 1),
                bench, &report, couch,
                ours: { try await rate(fleet.push(connections: count, measured: time)) },
                theirs: { try await rate($0.edit(connections: count, items: 1, measured: time)) }
            )
            rates.append(both)
        }
        var series: [Plot.Series] = [
            .init("Larder", rates.map(\.ours)), .init("CouchDB", rates.map(\.theirs)),
        ]
        let postgres = connections.compactMap {
            report.figure(section: ThroughputSection.title, label: ThroughputSection.label($0))
        }
        if postgres.count == connections.count {
            // It took turns with Larder at another time, when the machine had another pace.
            let scaled = zip(postgres, rates).map { $1.ours / $0.ratio(to: $0.peers[0]) }
            series.append(.init("PostgreSQL alone", scaled))
        }
        report.plot(
            section: title,
            Plot(
                "Edits that are durable on two of three", .bars, unit: "a second",
                axis: "connections", categories: connections.map(String.init), series: series))
    }

    private static func batches(
        _ fleet: Fleet, _ couch: [CouchCluster], _ bench: Bench, _ report: inout Report
    ) async throws {
        let time = bench.duration(seconds: 5)
        try await compare(
            "edits of \(batch) items at once, 64 connections", in: "edits/s", .atLeastOfPeer(1),
            bench, &report, couch,
            ours: {
                try await rate(
                    fleet.push(connections: 64, items: batch, editsPerPush: batch, measured: time))
            }, theirs: { try await rate($0.edit(connections: 64, items: batch, measured: time)) }
        )
    }

    private static func live(
        _ stack: Stack, _ fleet: Fleet, _ couch: [CouchCluster], _ bench: Bench,
        _ report: inout Report
    ) async throws {
        try await compare(
            "an edit to another device, p50", in: "ms", .atMostOfPeer(1), bench, &report, couch,
            ours: { try await LiveSection.measure(stack, fleet, bench).quantile(0.5) },
            theirs: {
                try await $0.follow(
                    perSecond: LiveSection.editsPerSecond, measured: bench.duration(seconds: 10)
                ).quantile(0.5)
            })
    }

    private static func rate(_ run: PushRun) throws -> Double {
        try run.requireNoFailures()
        return run.editsPerSecond
    }
}
