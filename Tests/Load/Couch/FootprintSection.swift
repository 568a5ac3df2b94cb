internal import Foundation
internal import TestStack
internal import TestSupport

/// Stores the baskets in new deployments, syncs a new device, and measures memory and disk.
struct FootprintSection: Section {
    static let name = "footprint"
    private static let title = "Memory and disk beside CouchDB"
    private static let compared = [
        ("a new device's first sync of the baskets", "s"), ("memory of all servers then", "MB"),
        ("disk of the three copies", "MB"),
    ]
    private static let tables = ["document", "entry", "operation"]
    private static let parts =
        ["the services", "Redis", "Postgres"].map { "memory of \($0)" }
        + tables.flatMap { ["disk of `\($0)`", "disk of the indexes of `\($0)`"] }
    /// Before memory is measured, in which both free what the work has needed.
    private static let rest = Duration.seconds(20)

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        guard bench.hasCouchDB, let baskets = bench.baskets else {
            return report.note(section: title, "Left out: it needs CouchDB and `--baskets`.")
        }
        let layouts = [
            ("", layout(buffers: "128MB")),
            (", with the home profile's buffers", layout(buffers: "16MB")),
        ]
        var ours = layouts.map { _ in [[Double]]() }
        var theirs = CouchCluster.shardCounts.map { _ in [[Double]]() }
        for round in 1...bench.rounds {
            bench.progress("memory and disk, round \(round)")
            for (index, shards) in CouchCluster.shardCounts.enumerated() {
                theirs[index].append(try await couch(baskets, shards: shards, bench))
            }
            for index in layouts.indices {
                try await Stack.run(layouts[index].1) {
                    ours[index].append(try await larder(baskets, $0))
                }
            }
        }
        for (rounds, (suffix, _)) in zip(ours, layouts) {
            for (index, (label, unit)) in compared.enumerated() {
                let best = theirs.map { $0.map { $0[index] }.median }.min() ?? .nan
                report.add(
                    section: title, label: label + suffix, value: rounds.map { $0[index] }.median,
                    unit: unit,
                    peer: Peer("CouchDB", best), goal: .atMostOfPeer(1))
            }
            for (index, label) in zip(compared.count..., parts) {
                report.add(
                    section: title, label: label + suffix, value: rounds.map { $0[index] }.median,
                    unit: "MB")
            }
        }
    }

    /// With `larderd` for all services, as in the image.
    private static func layout(buffers: String) -> Stack.Layout {
        var layout = Stack.Layout.measured(release: Programs.path(""))
        layout.postgres["shared_buffers"] = buffers
        return layout
    }

    /// The figures of `compared`.
    private static func couch(_ baskets: String, shards: Int, _ bench: Bench) async throws
        -> [Double]
    {
        try await CouchCluster.running(bench.couchdb, nodes: 3, shards: shards) { couch in
            let count = try await couch.store(baskets: baskets)
            let seconds = try await CouchCluster.running(bench.couchdb, nodes: 1, shards: shards) {
                try await $0.replicate(count, from: couch)
            }
            try await Task.sleep(for: rest)
            return [seconds, try memory(couch.processIDs) / 1e6, try couch.diskBytes() / 1e6]
        }
    }

    /// The figures of `compared` and `parts`.
    private static func larder(_ baskets: String, _ stack: Stack) async throws -> [Double] {
        let work = try await Import(baskets, at: stack)
        _ = try await work.send()
        let seconds = try await work.firstSync()
        try await Task.sleep(for: rest)
        let services = stack.layout.services.compactMap(stack.processID(of:))
        let used = try [services, [stack.redis.processID], stack.zones.map(\.processID)].map {
            try memory($0) / 1e6
        }
        func disk(_ size: String, _ table: String) async throws -> Double {
            let sql =
                "SELECT sum(pg_\(size)_size(relid))::bigint FROM pg_stat_user_tables WHERE relname LIKE '\(table)'"
            var bytes = 0
            for zone in stack.zones { bytes += try await Postgres.value(sql, at: zone) }
            return Double(bytes) / 1e6
        }
        var figures = [seconds, used.reduce(0, +), try await disk("total_relation", "%")] + used
        for table in tables {
            figures += [try await disk("table", table), try await disk("indexes", table)]
        }
        return figures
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
