internal import Foundation
internal import TestStack
internal import TestSupport

/// Measures whether a log-in and a page of the administrator's list cost more on a server with many
/// accounts.
struct AccountsSection: Section {
    static let name = "accounts"
    private static let title = "Many accounts"

    private struct Server {
        let stack: Stack
        let administrator: Person
        /// Sorted.
        let names: [String]
    }

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        var copy = report
        defer { report = copy }
        let count = bench.quick ? 10_000 : 100_000
        try await with(1_000, bench) { few in
            try await with(count, bench) { many in
                try await compare("a log-in", few, many, &copy) { server, _ in
                    _ = try await Person.loggedIn("latecomer", at: server.stack)
                }
                // Caches would otherwise favour the few, whose pages would come up again and again.
                for what in ["a page of 100 accounts", "the same page again"] {
                    try await compare(what, few, many, &copy, page)
                }
            }
        }
        copy.note(
            section: title,
            """
            Two deployments take turns. Their accounts are written straight to the ring, but the one that logs in \
            registers last. They have no lists. Pages begin all over the alphabet, and each is checked. CPU is that of all services, Redis and Postgres.
            """)
    }

    private static func with(_ count: Int, _ bench: Bench, _ body: (Server) async throws -> Void)
        async throws
    {
        try await Stack.run(.measured) { stack in
            bench.progress("\(count) accounts")
            let administrator = try await Person.registered("administrator", at: stack)
            let population = try Population(count - 2)
            try await population.store(in: stack)
            _ = try await Person.registered("latecomer", at: stack)
            let names = (population.names + ["administrator", "latecomer"]).sorted()
            try await body(Server(stack: stack, administrator: administrator, names: names))
        }
    }

    private static func page(_ server: Server, at share: Double) async throws {
        let place = Int(share * Double(server.names.count))
        let answer = try await server.administrator.send(
            "GET", "/v1/admin/users?after=\(server.names[place])")
        let names = (answer.json["users"] as? [[String: Any]])?.map { $0["username"] as? String }
        guard names == Array(server.names[(place + 1)...].prefix(100)) else {
            throw TestSupportError("a wrong page: \(answer.status) \(names ?? [])")
        }
    }

    /// - Parameter request: gets a different number between 0 and 1 each time.
    private static func compare(
        _ what: String, _ few: Server, _ many: Server, _ report: inout Report,
        _ request: (Server, Double) async throws -> Void
    ) async throws {
        // So many pages of 1,000 accounts have none in common.
        let (turns, requests) = (3, 3)
        var times: [[Double]] = [[], []]
        var cpu = [0.0, 0.0]
        for turn in 0..<turns {
            for (index, server) in [few, many].enumerated() {
                let before = cpuSeconds(server.stack)
                for number in 0..<requests {
                    let start = ContinuousClock.now
                    try await request(
                        server, Double(number * turns + turn) / Double(turns * requests))
                    times[index].append((.now - start) / .milliseconds(1))
                }
                cpu[index] += (cpuSeconds(server.stack) - before) * 1e3 / Double(turns * requests)
            }
        }
        for (label, values) in [("median time", times.map(\.median)), ("mean CPU", cpu)] {
            report.add(
                section: title, label: "\(what) among \(many.names.count), \(label)",
                value: values[1], unit: "ms",
                peer: Peer("among \(few.names.count)", values[0]), goal: .atMostOfPeer(1.5))
        }
    }

    private static func cpuSeconds(_ stack: Stack) -> Double {
        ProcessUse.all(of: stack).dropLast().reduce(0) { $0 + $1.use.cpuSeconds }
    }
}
