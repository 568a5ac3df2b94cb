internal import Foundation
internal import Ring
internal import TestStack
internal import TestSupport

/// Takes the ring from three Postgres servers to six, four and three, while devices edit.
package struct Resizing: Sendable {
    /// Three servers with a shard each, and three without any.
    package static var layout: Stage.Layout {
        var layout = Stage.Layout()
        (layout.stack.shards, layout.stack.furtherServers) = (3, 3)
        (layout.stack.workers, layout.stack.routers) = (3, 2)
        return layout
    }

    private static let changes: [(name: String, arguments: [String])] = [
        ("3 to 6 servers", ["grow", "--shards", "3"]), ("6 to 4 servers", ["drain", "z1", "z2/b"]),
        ("4 to 3 servers", ["drain", "z3"]),
    ]
    private static let serviceBytesMax = 256e6
    /// In a shorter time, one stall of the disk decides the p99.
    private static let calmTime = Duration.seconds(60)

    private let stage: Stage
    private let faults: [Fault]

    /// - Parameter faults: they happen one after the other, at random, while the ring changes.
    package init(_ stage: Stage, faults: [Fault]) { (self.stage, self.faults) = (stage, faults) }

    /// Faults that need nothing but a process to kill or to stop.
    package static func faults(using random: inout some RandomNumberGenerator) -> [Fault] {
        (0..<3).flatMap { _ in Faults.all(layout.stack, using: &random) }
            .filter { $0.name.hasPrefix("kill -9") || $0.name.hasPrefix("SIGSTOP") }
            .map { $0.lasting(.seconds(2)) }.shuffled(using: &random)
    }

    /// - Parameter baskets: a file of lists, which are imported before and must be the same after.
    /// - Parameter tell: gets each change's result as it ends.
    package func run(baskets: String, tell: (Trial) -> Void) async throws {
        let password = ["LARDER_PASSWORD": "a password of the importer"]
        try await larder(["register", "importer"], as: "first", password)
        try await larder(["import", baskets], as: "first")
        let inspector = Inspector(stage)
        for (number, change) in Self.changes.enumerated() {
            let before = try await Homes(stage.stack).table
            var trial = try await inspector.attempt(fault(change, skipping: number * 7))
            try await judge(&trial, since: before)
            tell(trial)
        }
        try await larder(["login", "importer"], as: "second", password)
        var exports: Set<[Substring]> = []
        for device in ["first", "second"] {
            try await larder(["sync"], as: device)
            let lines = try await larder(["export", "--offline"], as: device).split(separator: "\n")
            exports.insert(lines.sorted())
        }
        guard exports.count == 1 else {
            throw TestSupportError("a new device gets other lists than were imported")
        }
    }

    @discardableResult
    private func larder(
        _ arguments: [String], as device: String? = nil, _ more: [String: String] = [:]
    )
        async throws -> String
    {
        let result = try await stage.stack.larder(arguments, as: device, environment: more)
        guard result.status == 0 else {
            throw TestSupportError("larder \(arguments): \(result.output)\(result.errors)")
        }
        return result.output
    }

    // MARK: - Changing

    private func fault(_ change: (name: String, arguments: [String]), skipping: Int) -> Fault {
        Fault(
            change.name, of: "ring", for: .zero,
            inject: { stage in
                _ = stage.pulse.takeLatency()
                try await Task.sleep(for: faults.isEmpty ? Self.calmTime : .zero)
                let calm = stage.pulse.takeLatency()
                try await larder(["ring"] + change.arguments)
                let count = try await awaitEnd(skipping: skipping)
                let busy = stage.pulse.takeLatency()
                stage.pulse.remark(
                    faults.isEmpty
                        ? "p99 of a sync \(Int(busy)) ms, \(Self.words(busy / calm)) times that of calm, \(Int(calm)) ms"
                        : "\(count) faults")
            }, heal: { _ in }, evidence: { stage, _ in stage.pulse.takeRemark() })
    }

    /// Returns how many faults there were meanwhile.
    private func awaitEnd(skipping: Int) async throws -> Int {
        let deadline = ContinuousClock.now + .seconds(1_800)
        var count = 0
        // Connections to a server that was killed fail once.
        while (try? await Homes(stage.stack).table.change == nil) != true {
            guard .now < deadline else { throw TestSupportError("the change does not end") }
            try await Task.sleep(for: .seconds(faults.isEmpty ? 2 : 8))
            guard !faults.isEmpty else { continue }
            let fault = faults[(skipping + count) % faults.count]
            try await fault.inject(stage)
            try await Task.sleep(for: fault.duration)
            try await fault.heal(stage)
            count += 1
        }
        return count
    }

    // MARK: - Judging

    private struct Census: Decodable {
        var documents, strays: Int
        var copies: [String: Int]
    }

    private func judge(_ trial: inout Trial, since before: PlacementTable) async throws {
        let table = try await Homes(stage.stack).table
        let placement = PlacementReport(table, since: before)
        let census = try JSONDecoder().decode(
            Census.self, from: Data(try await larder(["shards", "verify", "--json"]).utf8))
        let shares = table.shards.map {
            Double(census.copies[$0.id.name] ?? 0) / Double(census.documents)
        }
        let peak =
            stage.layout.stack.services.map {
                ProcessUse(stage.stack.processID(of: $0) ?? 0).peakBytes
            }.max() ?? 0
        let checks = [
            (table.epoch > before.epoch, "the ring has not changed"),
            (census.strays == 0, "\(census.strays) copies are left behind"),
            (placement.moves * 10 <= placement.minimumMoves * 11, "too many copies have moved"),
            (shares.count < 6 || shares.allSatisfy { abs($0 - 0.5) <= 0.05 }, "servers are uneven"),
            (peak <= Self.serviceBytesMax, "a service took too much memory"),
        ]
        trial.violations += checks.filter { !$0.0 }.map(\.1)
        trial.evidence = [
            trial.evidence ?? "", "\(placement.moves) moves, at least \(placement.minimumMoves)",
            "shares of \(census.documents) documents \(shares.map(Self.words).joined(separator: " "))",
            "largest service \(Int(peak / 1e6)) MB",
        ].joined(separator: "; ")
    }

    private static func words(_ number: Double) -> String { String(format: "%.2f", number) }
}
