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
        guard FileManager.default.isExecutableFile(atPath: "\(bench.couchdb)/bin/couchdb") else {
            return report.note(section: title, "Left out: CouchDB is not in `\(bench.couchdb)`.")
        }
        var copy = report
        defer { report = copy }
        try await CouchCluster.running(bench.couchdb, nodes: 3) { couch in
            try await Stack.loaded { stack, fleet in
                try await singles(fleet, couch, bench, &copy)
                try await batches(fleet, couch, bench, &copy)
                try await live(stack, fleet, couch, bench, &copy)
            }
        }
        guard let baskets = bench.baskets else {
            return copy.note(
                section: title, "The first sync was left out: `--baskets` names no file.")
        }
        try await CouchCluster.running(bench.couchdb, nodes: 3) { couch in
            try await Stack.run(.measured) { try await stored(baskets, $0, couch, bench, &copy) }
        }
    }

    /// Lets the two take turns, and reports their medians.
    @discardableResult
    private static func compare(
        _ label: String, in unit: String, _ goal: Goal, _ bench: Bench, _ report: inout Report,
        ours: () async throws -> Double, theirs: () async throws -> Double
    ) async throws -> (ours: Double, theirs: Double) {
        var (larder, couch) = ([Double](), [Double]())
        for round in 1...bench.rounds {
            bench.progress("\(label), round \(round)")
            couch.append(try await theirs())
            larder.append(try await ours())
        }
        report.add(
            section: title, label: label, value: larder.median, unit: unit,
            peer: Peer("CouchDB", couch.median), goal: goal)
        return (larder.median, couch.median)
    }

    private static func singles(
        _ fleet: Fleet, _ couch: CouchCluster, _ bench: Bench, _ report: inout Report
    ) async throws {
        let time = bench.duration(seconds: 5)
        var rates: [(ours: Double, theirs: Double)] = []
        for count in connections {
            let both = try await compare(
                ThroughputSection.label(count), in: "edits/s", .atLeastOfPeer(count == 64 ? 5 : 1),
                bench, &report,
                ours: { try await rate(fleet.push(connections: count, measured: time)) },
                theirs: { try await rate(couch.edit(connections: count, items: 1, measured: time)) }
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
        _ fleet: Fleet, _ couch: CouchCluster, _ bench: Bench, _ report: inout Report
    ) async throws {
        let time = bench.duration(seconds: 5)
        try await compare(
            "edits of \(batch) items at once, 64 connections", in: "edits/s", .atLeastOfPeer(1),
            bench, &report,
            ours: {
                try await rate(
                    fleet.push(connections: 64, items: batch, editsPerPush: batch, measured: time))
            }, theirs: { try await rate(couch.edit(connections: 64, items: batch, measured: time)) }
        )
    }

    private static func live(
        _ stack: Stack, _ fleet: Fleet, _ couch: CouchCluster, _ bench: Bench,
        _ report: inout Report
    ) async throws {
        try await compare(
            "an edit to another device, p50", in: "ms", .atMostOfPeer(1), bench, &report,
            ours: { try await LiveSection.measure(stack, fleet, bench).quantile(0.5) },
            theirs: {
                try await couch.follow(
                    perSecond: LiveSection.editsPerSecond, measured: bench.duration(seconds: 10)
                ).quantile(0.5)
            })
    }

    private static func rate(_ run: PushRun) throws -> Double {
        try run.requireNoFailures()
        return run.editsPerSecond
    }

    /// Takes deployments that hold nothing else.
    private static func stored(
        _ baskets: String, _ stack: Stack, _ couch: CouchCluster, _ bench: Bench,
        _ report: inout Report
    ) async throws {
        let work = try await Import(baskets, at: stack)
        _ = try await work.send()
        let count = try await couch.store(baskets: baskets)
        try await compare(
            "a new device's first sync of the baskets", in: "s", .atMostOfPeer(1), bench, &report,
            ours: { try await work.firstSync() },
            theirs: {
                try await CouchCluster.running(bench.couchdb, nodes: 1) {
                    try await $0.replicate(count, from: couch)
                }
            })
        let processes =
            stack.layout.services.compactMap(stack.processID(of:)) + [stack.redis.processID]
            + stack.zones.map(\.processID)
        var disk = 0
        for zone in stack.zones {
            disk += try await Postgres.value(
                "SELECT sum(pg_total_relation_size(relid))::bigint FROM pg_stat_user_tables",
                at: zone)
        }
        for (label, ours, theirs) in [
            ("memory of all servers then", try memory(processes), try memory(couch.processIDs)),
            ("disk of the three copies", Double(disk), try couch.diskBytes()),
        ] {
            report.add(
                section: title, label: label, value: ours / 1e6, unit: "MB",
                peer: Peer("CouchDB", theirs / 1e6), goal: .atMostOfPeer(1))
        }
    }

    /// The proportional set size of processes and their children, which counts shared pages once.
    private static func memory(_ processes: [Int32]) throws -> Double {
        try processes.reduce(0) { sum, id in
            func read(_ name: String) throws -> String {
                try String(contentsOfFile: "/proc/\(id)/\(name)", encoding: .utf8)
            }
            let kilobytes = try read("smaps_rollup").firstMatch(of: /Pss: +(\d+) kB/)?.1 ?? ""
            let children = try read("task/\(id)/children").split(separator: " ").compactMap {
                Int32($0)
            }
            return try sum + (Double(kilobytes) ?? 0) * 1_024 + memory(children)
        }
    }
}
