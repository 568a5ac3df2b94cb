internal import Abuse
internal import ListCRDT
internal import TestStack
internal import TestSupport

/// Measures what a bridge costs while its devices follow lists that nobody changes.
struct FollowingSection: Section {
    static let name = "following"
    private static let title = "A bridge beside changes that nobody follows"
    private static let (devices, listsEach) = (500, 4)
    private static let editsPerSecond = 500.0
    /// Each turn has one round of digests.
    private static let turn = Duration.seconds(20)

    private struct Use {
        let cpuSeconds, received, rereads: Double

        init(_ stack: Stack) async {
            let metrics = await stack.metrics(of: "bridge").split(separator: "\n")
            func count(_ name: String) -> Double {
                metrics.first { $0.hasPrefix(name) }?.split(separator: " ").last
                    .flatMap { Double($0) } ?? 0
            }
            cpuSeconds = ProcessUse(stack.processID(of: "bridge") ?? 0).cpuSeconds
            received = count("larder_live_changes_received_total")
            rereads = count("larder_live_rereads_total")
        }
    }

    static func run(_ bench: Bench, _ report: inout Report) async throws {
        var copy = report
        defer { report = copy }
        try await Stack.loaded { stack, fleet in
            _ = try await fleet.lists(connections: 64)
            let lists = try await fleet.lists(connections: devices * listsEach / 2, items: 1)
            let empty = ProcessUse(stack.processID(of: "bridge") ?? 0)
            let sockets = try await follow(lists, stack)
            try await withThrowingTaskGroup { tasks in
                tasks.addTask { try await answerPings(sockets) }
                defer { tasks.cancelAll() }
                // Each list is read once more after the first follow.
                try await Task.sleep(for: turn + .seconds(5))
                try await measure(stack, fleet, bench, &copy)
                try await measureFollowed(stack, fleet, &copy)
            }
            let grown = ProcessUse(stack.processID(of: "bridge") ?? 0).peakBytes - empty.peakBytes
            copy.add(
                section: title, label: "memory of the bridge for a device with \(listsEach) lists",
                value: grown / Double(devices) / 1e3, unit: "kB")
        }
        copy.note(
            section: title,
            """
            \(devices) WebSockets follow \(listsEach) lists each, which nobody edits or has open. Turns of 20 s alternate with and \
            without edits of other lists; means are compared.
            """)
    }

    private static func follow(_ lists: [(person: Person, list: RawDevice)], _ stack: Stack)
        async throws -> [RawWebSocket]
    {
        var sockets: [RawWebSocket] = []
        for own in Dictionary(grouping: lists, by: \.person.name).values {
            for start in stride(from: 0, to: own.count, by: listsEach) {
                let ids = own[start...].prefix(listsEach).map(\.list.list)
                let socket = try await RawWebSocket.connected(to: stack, token: own[0].person.token)
                await socket.follow(ids)
                let answers = await socket.arrivals(ids.count)
                guard answers.count == ids.count, RawWebSocket.errors(answers).isEmpty else {
                    throw TestSupportError("lists are not followed: \(answers)")
                }
                sockets.append(socket)
            }
        }
        return sockets
    }

    /// The bridge disconnects a device that is silent for a minute.
    private static func answerPings(_ sockets: [RawWebSocket]) async throws {
        while true {
            for socket in sockets { await socket.socket.send(RawWebSocket.frame(.pong)) }
            try await Task.sleep(for: turn)
        }
    }

    /// For comparison: edits of lists that one device each follows.
    private static func measureFollowed(_ stack: Stack, _ fleet: Fleet, _ report: inout Report)
        async throws
    {
        let before = await Use(stack)
        try await fleet.push(
            connections: 64, items: 1, perSecond: editsPerSecond, warmUp: .zero, measured: turn
        ).requireNoFailures()
        let after = await Use(stack)
        guard after.received > before.received else { throw TestSupportError("nothing arrives") }
        report.add(
            section: title, label: "CPU of the bridge for an edit that one device follows",
            value: (after.cpuSeconds - before.cpuSeconds) * 1e6
                / (after.received - before.received),
            unit: "µs")
    }

    private static func measure(
        _ stack: Stack, _ fleet: Fleet, _ bench: Bench, _ report: inout Report
    ) async throws {
        let turns = bench.quick ? 1 : 3
        var (calm, busy, edits) = (0.0, 0.0, 0)
        let first = await Use(stack)
        for number in 1...turns {
            bench.progress("turn \(number)")
            let before = await Use(stack)
            try await Task.sleep(for: turn)
            let between = await Use(stack)
            let run = try await fleet.push(
                connections: 64, perSecond: editsPerSecond, warmUp: .zero, measured: turn)
            try run.requireNoFailures()
            edits += run.result.edits
            calm += between.cpuSeconds - before.cpuSeconds
            busy += await Use(stack).cpuSeconds - between.cpuSeconds
        }
        let last = await Use(stack)
        let seconds = Double(turns) * (turn / .seconds(1))
        report.add(
            section: title, label: "CPU of the bridge beside \(edits / Int(seconds)) edits/s",
            value: busy * 1e3 / seconds, unit: "ms a second",
            peer: Peer("without edits", calm * 1e3 / seconds), goal: .atMostOfPeer(1.2))
        report.add(
            section: title, label: "changes that it received",
            value: last.received - first.received,
            unit: "changes", goal: .atMost(0))
        report.add(
            section: title, label: "lists that it read again", value: last.rereads - first.rereads,
            unit: "reads", goal: .atMost(0))
    }
}
