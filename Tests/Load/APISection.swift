internal import ListCRDT
internal import NIOCore
internal import TestStack
internal import TestSupport

/// Measures programs that use the JSON API, beside devices that sync.
struct APISection: Section {
    static let name = "api"
    static let title = "The JSON API"
    private static let programs = 32
    private static let lists = 200

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        var copy = report
        defer { report = copy }
        try await Stack.loaded { _, fleet in tell(try await measure(fleet, bench), &copy) }
    }

    private static func tell(_ rates: Rates, _ report: inout Report) {
        report.add(
            section: title,
            Figure(
                label: "edits of items, \(programs) connections", value: rates.edits.median,
                unit: "edits/s", peers: [Peer("by sync", rates.pushes.median)],
                goals: [.atLeastOfPeer(0.6)]))
        report.add(
            section: title,
            Figure(
                label: "items added to and removed from one list, \(programs) connections",
                value: rates.toOne.median, unit: "calls/s",
                peers: [Peer("\(lists) lists", rates.toMany.median)],
                goals: [.atLeastOfPeer(0.7)]))
        report.note(
            section: title,
            """
            Each call follows the answer to the last on its connection. The four loads take turns; rates are medians of three.
            """)
    }

    private struct Rates {
        var (pushes, edits, toMany, toOne) = ([Double](), [Double](), [Double](), [Double]())
    }

    private static func measure(_ fleet: Fleet, _ bench: Bench) async throws -> Rates {
        let time = bench.duration(seconds: 5)
        let all = try await fleet.lists(connections: lists / 2)
        let people = (0..<programs).map { all[$0].person }
        // Each program uses the lists of its person.
        let own = people.map { person in all.filter { $0.person.id == person.id }.map(\.list) }
        let one = own[0][0].list
        var rates = Rates()
        for round in 1...3 {
            bench.progress("\(programs) connections, round \(round)")
            let pushed = try await fleet.push(connections: programs, measured: time)
            let toMany = try await fleet.call(people, measured: time) { program, number, answer in
                let list = own[program][(program + number / 2) % own[program].count]
                return addOrRemove(list.list, number, answer)
            }
            let edited = try await fleet.call(people, measured: time) { program, number, _ in
                let list = own[program][(program + number) % own[program].count]
                let items = list.document.entries.keys.filter { $0.collection == .items }
                return APICall(
                    method: "PATCH",
                    path: "/v1/lists/\(list.list.hex)/items/\(items[number % items.count].id.hex)",
                    body: #"{"name":"item renamed \#(number)"}"#)
            }
            let toOne = try await fleet.call(
                Array(repeating: people[0], count: programs), measured: time
            ) { addOrRemove(one, $1, $2) }
            for run in [pushed, edited, toMany, toOne] { try run.requireNoFailures() }
            rates.pushes.append(pushed.pushesPerSecond)
            rates.edits.append(edited.pushesPerSecond)
            rates.toMany.append(toMany.pushesPerSecond)
            rates.toOne.append(toOne.pushesPerSecond)
        }
        return rates
    }

    /// Adds an item, and with the next call removes it, so that lists stay as long as they are.
    private static func addOrRemove(_ list: DocumentID, _ number: Int, _ answer: ByteBuffer)
        -> APICall
    {
        let path = "/v1/lists/\(list.hex)/items"
        guard number % 2 == 1 else {
            return APICall(method: "POST", path: path, body: #"{"name":"item \#(number)"}"#)
        }
        let id = String(buffer: answer).firstMatch(of: /"id":"([0-9a-f]+)"/)?.1 ?? "none"
        return APICall(method: "DELETE", path: "\(path)/\(id)")
    }
}
