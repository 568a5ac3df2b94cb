internal import Foundation
internal import ListCRDT
internal import SyncProtocol
internal import TestStack
internal import TestSupport

/// Measures how cost grows with the size of lists, and what it costs to sync a device that is a
/// little, or wholly, behind.
struct GrowthSection: Section {
    static let name = "growth"
    static let title = "How cost grows"
    private static let sizes = [10, 1_000, 10_000]

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        var copy = report
        defer { report = copy }
        try await Stack.loaded { stack, fleet in
            try await sizes(fleet, bench, &copy)
            try await addsByText(stack, fleet, bench, &copy)
            try await behind(stack, fleet, &copy)
        }
    }

    /// Uses one list for each of a few connections, since large lists take long to make.
    private static func sizes(_ fleet: Fleet, _ bench: Bench, _ report: inout Report) async throws {
        var times: [Double] = []
        for items in sizes {
            bench.progress("lists of \(items) items")
            let run = try await fleet.push(
                connections: 8, items: items, measured: bench.duration(seconds: 8))
            try run.requireNoFailures()
            times.append(1_000 / run.pushesPerSecond)
            let small = items == sizes[0] ? [] : [Peer("\(sizes[0]) items", times[0])]
            report.add(
                section: title,
                Figure(
                    label: "a push to a list of \(Double(items).readable) items, 8 connections",
                    value: times[times.count - 1],
                    unit: "ms of the whole", peers: small,
                    goals: items == 10_000 ? [.atMostOfPeer(1.2)] : []))
        }
        report.plot(
            section: title,
            Plot(
                "A push to a list of so many items", .lines, unit: "milliseconds of the whole",
                axis: "items",
                categories: sizes.map { Double($0).short }, series: [.init("8 connections", times)])
        )
    }

    /// Each add takes the place of the one before, so that the lists stay as long as they are.
    private static func addsByText(
        _ stack: Stack, _ fleet: Fleet, _ bench: Bench, _ report: inout Report
    ) async throws {
        let sizes = [50, 500, 5_000]
        var costs = sizes.map { _ in [Double]() }
        func cpu() -> Double { ProcessUse(stack.processID(of: "gateway") ?? 0).cpuSeconds }
        for round in 1...bench.rounds {
            bench.progress("adds by text, round \(round)")
            for (index, items) in sizes.enumerated() {
                let (person, device) = try await fleet.lists(connections: 1, items: items)[0]
                let add = APICall(
                    method: "POST", path: "/v1/lists/\(device.list.hex)/items",
                    body: #"{"text":"milk","category":"Dairy"}"#)
                let before = cpu()
                let run = try await fleet.call(
                    [person], warmUp: .zero, measured: bench.duration(seconds: 3)
                ) { _, _, _ in add }
                try run.requireNoFailures()
                costs[index].append((cpu() - before) * 1e3 / Double(run.result.edits))
            }
        }
        for index in sizes.indices.dropFirst() {
            report.add(
                section: title,
                label:
                    "the gateway's CPU for an add by text to \(Double(sizes[index]).readable) items",
                value: costs[index].median, unit: "ms",
                peer: Peer("a tenth as many", costs[index - 1].median), goal: .atMostOfPeer(2))
        }
    }

    private static func behind(_ stack: Stack, _ fleet: Fleet, _ report: inout Report) async throws
    {
        guard let (person, device) = try await fleet.lists(connections: 1, items: 10_000).first
        else { return }
        let before = device.document.context
        _ = try await fleet.push(
            connections: 1, items: 10_000, warmUp: .zero, measured: .seconds(5), pushesEach: 1)
        let reader = ReplicaID(rawValue: .random(in: 1..<(1 << 63)))
        for (label, context) in [
            ("a device one edit behind", before), ("the first sync", Context()),
        ] {
            let request = SyncRequest(
                replica: reader, documents: [.init(id: device.list, kind: .list, context: context)])
            var times = Distribution()
            let rows = try await rowsRead(stack)
            var bytes = 0
            for _ in 0..<5 {
                let start = ContinuousClock.now
                let answer = try await HTTP.send(
                    "POST", "\(stack.address)/v1/sync", token: person.token,
                    bytes: request.encoded(),
                    headers: ["Content-Type": SyncFormat.mediaType])
                times.record(start.duration(to: .now))
                guard answer.status == 200 else {
                    throw TestSupportError("a read failed: \(answer.status)")
                }
                bytes = answer.body.count
            }
            let touched = try await rowsRead(stack) - rows
            let of = "\(label) of a list of 10,000 items"
            report.add(section: title, label: "\(of), time", value: times.quantile(0.5), unit: "ms")
            report.add(section: title, label: "\(of), answer", value: Double(bytes), unit: "bytes")
            report.add(
                section: title, label: "\(of), rows read", value: Double(touched) / 5, unit: "rows")
        }
    }

    /// The number of rows that all Postgres servers have read for statements so far.
    private static func rowsRead(_ stack: Stack) async throws -> Int {
        var rows = 0
        // An idle connection reports its counts to the server up to ten seconds late
        // (PGSTAT_IDLE_INTERVAL).
        try await Task.sleep(for: .seconds(11))
        for zone in stack.zones {
            rows += try await Postgres.value(
                "SELECT sum(coalesce(seq_tup_read, 0) + coalesce(idx_tup_fetch, 0))::bigint FROM pg_stat_user_tables",
                at: zone)
        }
        return rows
    }
}

/// Queries a server with psql.
enum Postgres {
    static func value(_ sql: String, at server: PostgresServer) async throws -> Int {
        let result = try await CommandResult.of(
            "/usr/bin/psql", [server.url, "-qtAc", sql], environment: [:])
        guard result.status == 0 else { throw TestSupportError("psql: \(result.errors)") }
        return Int(result.output.trimmingCharacters(in: .whitespacesAndNewlines)) ?? 0
    }
}
