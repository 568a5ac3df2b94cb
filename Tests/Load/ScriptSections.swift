internal import Foundation
internal import TestStack
internal import TestSupport

/// Measures what the largest inputs cost, and what others notice of them.
struct IsolationSection: Section {
    static let name = "isolation"

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        try await Stack.run(.measured) { stack in
            guard let release = bench.release else {
                return try await report.add(script: name, "The largest inputs", bench, [stack])
            }
            try await Stack.run(.measured(release: release)) {
                try await report.add(script: name, "The largest inputs", bench, [stack, $0])
            }
        }
    }
}

/// Measures how long each route holds the event loops.
struct LagSection: Section {
    static let name = "lag"

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        try await Stack.run(.measured) {
            try await report.add(script: name, "The longest lag of an event loop", bench, [$0])
        }
    }
}

/// Measures what idle servers write to disk.
struct IdleSection: Section {
    static let name = "idle"

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        try await report.add(script: name, "At rest", bench, [])
    }
}

/// Measures what distant servers cost, and what a provider's plan has to allow.
struct DistanceSection: Section {
    static let name = "distance"

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        for script in ["round_trips", "slow_link", "idle_commands", "imports"] {
            bench.progress(script)
            try await report.add(script: script, "Distant servers", bench, [])
        }
    }
}

extension Report {
    private struct Line: Decodable {
        let label, unit: String
        let value: Double
        let peer: String?
        let peerValue, most: Double?
    }

    /// Runs a script of the folder `sections`, and adds the figures that it prints. See `harness.py`.
    fileprivate mutating func add(
        script: String, _ title: String, _ bench: Bench, _ stacks: [Stack]
    ) async throws {
        guard let python = bench.python else {
            return note(section: title, "Left out: `scripts/bench` installs what it needs.")
        }
        let orders = try JSONSerialization.data(withJSONObject: [
            "rounds": bench.rounds, "baskets": bench.baskets ?? "", "stacks": stacks.map(\.facts),
            "release": bench.release ?? "",
        ])
        let helpers = ["Browser", "Compatibility", "Scripts"].map {
            Checkout.file("Tests/\($0)").path
        }
        let path = bench.folder.appending(path: "sections/\(script).py").path
        let result = try await CommandResult.of(
            python, ["-B", path, String(decoding: orders, as: UTF8.self)],
            environment: ["PYTHONPATH": helpers.joined(separator: ":")])
        for text in result.output.split(separator: "\n") {
            let line = try JSONDecoder().decode(Line.self, from: Data(text.utf8))
            let peers = line.peerValue.map { [Peer(line.peer ?? "", $0)] } ?? []
            let goals: [Goal] =
                line.most.map { [peers.isEmpty ? .atMost($0) : .atMostOfPeer($0)] } ?? []
            add(
                section: title,
                Figure(
                    label: line.label, value: line.value, unit: line.unit, peers: peers,
                    goals: goals))
        }
        guard result.status == 0 else { throw TestSupportError("\(path) failed: \(result.errors)") }
    }
}

extension Stack {
    fileprivate var facts: [String: Any] {
        [
            "url": address, "live": liveAddress, "gateway_pid": processID(of: "gateway") ?? 0,
            "larder": layout.release.map { "\($0)/larder" } ?? Programs.path("larder"),
            "health": Dictionary(
                uniqueKeysWithValues: layout.services.map { ($0, healthAddress(of: $0)) }),
        ]
    }
}
