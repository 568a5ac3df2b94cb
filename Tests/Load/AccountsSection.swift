internal import Accounts
internal import Foundation
internal import ListCRDT
internal import SyncProtocol
internal import TestStack
internal import TestSupport

/// Measures whether what people do costs more on a server with many accounts and lists.
struct AccountsSection: Section {
    static let name = "accounts"
    private static let title = "Many accounts and lists"
    private static let password = "the password of all"
    /// The lowest, so that the hash does not hide the rest of a log-in.
    private static let cost = ScryptCost(
        log2N: 10, r: ScryptCost.standard.r, p: ScryptCost.standard.p)
    private static let (rounds, visitorsInRound) = (3, 200)

    private final class Server {
        let stack: Stack
        let administrator: Person
        /// Sorted.
        let names: [String]
        /// A sample of the accounts, and the devices of those that have logged in.
        let visitors: [Population.Member]
        var devices: [(person: Person, list: RawDevice)] = []

        init(_ stack: Stack, administrator: Person, members: [Population.Member]) {
            (self.stack, self.administrator) = (stack, administrator)
            names = (members.map(\.name) + [administrator.name]).sorted()
            let count = rounds * visitorsInRound
            visitors = (0..<count).map { members[$0 * members.count / count] }
        }
    }

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        var copy = report
        defer { report = copy }
        try await with(10_000, bench) { few in
            try await with(bench.quick ? 30_000 : 1_000_000, bench) { many in
                for (what, request) in [
                    ("a log-in", logIn), ("a first sync", firstSync), ("an edit", edit),
                ] {
                    bench.progress(what)
                    try await compare(what, few, many, inRound: visitorsInRound, &copy, request)
                }
                // So many pages of 10,000 accounts have none in common.
                for what in ["a page of 100 accounts", "the same page again"] {
                    try await compare(what, few, many, inRound: 10, &copy, page)
                }
                copy.addPeakMemory(of: many.stack, section: title)
            }
        }
        copy.note(
            section: title,
            """
            Two deployments take turns. Each account has a list of two items, without history; all were copied into \
            Postgres in the order of their ids. Each request is of another account, and its answer is checked. Passwords have the \
            cheapest hash. CPU is that of all services, Redis and Postgres, with whatever else they do meanwhile.
            """)
    }

    private static func with(_ count: Int, _ bench: Bench, _ body: (Server) async throws -> Void)
        async throws
    {
        var layout = Stack.Layout.measured
        layout.environment["LARDER_PASSWORD_COST"] = "\(cost.log2N)"
        try await Stack.run(layout) { stack in
            bench.progress("\(count) accounts")
            let verifier = try await PasswordHasher(cost: cost).verifier(for: Password(password))
            let population = try Population(count - 1, verifier: verifier)
            bench.progress("they are copied")
            try await population.rows.store(in: stack)
            bench.progress("the copies are compared")
            _ = try await HealingSection.repaired(stack)
            let administrator = try await Person.registered("administrator", at: stack)
            let promotion = try await stack.larder(
                "users", "promote", administrator.name, "--as-operator")
            guard promotion.status == 0 else { throw TestSupportError(promotion.errors) }
            try await body(Server(stack, administrator: administrator, members: population.members))
        }
    }

    // MARK: Requests

    private static func logIn(_ server: Server, _ number: Int) async throws {
        let member = server.visitors[number]
        let person = try await Person.loggedIn(member.name, password: password, at: server.stack)
        server.devices.append((person, RawDevice(list: member.list, of: person.id)))
    }

    /// The shelf, and then the list that it names.
    private static func firstSync(_ server: Server, _ number: Int) async throws {
        let (person, device) = server.devices[number]
        let shelf = SyncRequest.Part(
            id: .shelfDocument(person.id), kind: .shelf, context: Context())
        let places = try await sync(
            SyncRequest(replica: device.replica, documents: [shelf]), person)
        let list = try await sync(device.request(), person)
        guard places.delta?.entries.map(\.key.id) == [device.list],
            server.devices[number].list.take(list, pushed: device.pending),
            server.devices[number].list.document.entries.count == Population.items.count + 2
        else { throw TestSupportError("a wrong first sync: \(places.status), \(list.status)") }
    }

    private static func edit(_ server: Server, _ number: Int) async throws {
        var (person, device) = server.devices[number]
        let item = EntryKey(.items, EntryID(high: 1, low: 0))
        device.edit(item, [.set(.checked, .bool(true))], now: currentMilliseconds())
        let answer = try await sync(device.request(), person)
        guard device.take(answer, pushed: device.pending) else {
            throw TestSupportError("an edit was not confirmed: \(answer.status)")
        }
    }

    private static func sync(_ request: SyncRequest, _ person: Person) async throws
        -> SyncResponse.Part
    {
        let answer = try await HTTP.send(
            "POST", "\(person.address)/v1/sync", token: person.token, bytes: request.encoded(),
            headers: ["Content-Type": SyncFormat.mediaType])
        guard answer.status == 200,
            let part = try SyncResponse(decoding: Array(answer.body)).documents.first
        else { throw TestSupportError("a sync failed: \(answer.status) \(answer.json)") }
        return part
    }

    private static func page(_ server: Server, _ number: Int) async throws {
        let place = number * server.names.count / 30
        let answer = try await server.administrator.send(
            "GET", "/v1/admin/users?after=\(server.names[place])")
        let names = (answer.json["users"] as? [[String: Any]])?.map { $0["username"] as? String }
        guard names == Array(server.names[(place + 1)...].prefix(100)) else {
            throw TestSupportError("a wrong page: \(answer.status) \(names ?? [])")
        }
    }

    // MARK: Measuring

    /// - Parameter request: gets 0, 1, 2 and so on.
    private static func compare(
        _ what: String, _ few: Server, _ many: Server, inRound: Int, _ report: inout Report,
        _ request: (Server, Int) async throws -> Void
    ) async throws {
        var times: [[Double]] = [[], []]
        var cpu: [[Double]] = [[], []]
        for round in 0..<rounds {
            for (index, server) in [few, many].enumerated() {
                let before = cpuSeconds(server.stack)
                for number in round * inRound..<(round + 1) * inRound {
                    let start = ContinuousClock.now
                    try await request(server, number)
                    times[index].append((.now - start) / .milliseconds(1))
                }
                cpu[index].append((cpuSeconds(server.stack) - before) * 1e3 / Double(inRound))
            }
        }
        for (label, values) in [("time", times.map(\.median)), ("CPU", cpu.map(\.median))] {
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
