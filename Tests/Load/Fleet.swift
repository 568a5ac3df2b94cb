import Foundation
import ListCRDT
import NIOCore
import NIOPosix
import SyncProtocol
import TestStack
import TestSupport

/// Devices of a few people that push to one gateway, each to lists of its own. One thread serves
/// all connections, so that the driver takes little of the processor time that is measured.
actor Fleet {
    private let stack: Stack
    private let people: [Person]
    private let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    /// The devices that are not in use, by the size of their lists.
    private var devices: [Int: [Device]] = [:]

    private struct Device: Sendable {
        let person: Person
        var editors: [Editor]
    }

    private static let peopleCount = 4
    /// Each device edits its lists in turn.
    private static let listsPerDevice = 2

    init(at stack: Stack) async throws {
        self.stack = stack
        var people: [Person] = []
        for number in 1...Self.peopleCount {
            people.append(try await .registered("load\(number)", at: stack))
        }
        self.people = people
    }

    func stop() async throws { try await group.shutdownGracefully() }

    /// Lets `connections` devices push for the given time.
    ///
    /// - Parameter perSecond: the number of pushes by all of them together; nil means as fast as
    ///   the answers come.
    /// - Parameter journal: records when each edit was due.
    func push(
        connections: Int, items: Int = 10, editsPerPush: Int = 1, perSecond: Double? = nil,
        warmUp: Duration = .seconds(2),
        measured: Duration, pushesEach: Int = .max, journal: Journal? = nil
    ) async throws -> PushRun {
        let chosen = try await take(connections, items: items)
        let start = NIODeadline.now() + TimeAmount(warmUp)
        var orders = PushOrders(
            measuredFrom: start, until: start + TimeAmount(measured), port: stack.gatewayPort)
        (orders.editsPerPush, orders.pushesMax, orders.journal) = (
            editsPerPush, pushesEach, journal
        )
        let ended = try await run(
            chosen.enumerated().map { index, device in
                var own = orders
                if let gap = perSecond.map({ 1e9 / $0 }) {
                    own.pace = .every(
                        .nanoseconds(Int64(gap * Double(connections))),
                        after: .nanoseconds(Int64(gap * Double(index))))
                }
                return (device, own)
            })
        devices[items, default: []] += ended.map(\.device)
        let result = ended.reduce(into: PushResult()) { $0.merge($1.result) }
        return PushRun(result: result, seconds: measured / .seconds(1))
    }

    /// Lets programs use the JSON API, each on a connection of its own and for the person who is
    /// named.
    ///
    /// - Parameter call: returns the call with this number by the program with this number, after
    ///   the body of the last answer.
    func call(
        _ people: [Person], warmUp: Duration = .seconds(1), measured: Duration,
        _ call: @escaping @Sendable (_ program: Int, _ number: Int, ByteBuffer) -> APICall
    ) async throws -> PushRun {
        let start = NIODeadline.now() + TimeAmount(warmUp)
        let orders = PushOrders(
            measuredFrom: start, until: start + TimeAmount(measured), port: stack.gatewayPort)
        let results = try await group.connect(people.count, to: stack.gatewayPort) {
            program, done in
            CallConnection(token: people[program].token, orders: orders, done: done) {
                call(program, $0, $1)
            }
        }
        return PushRun(
            result: results.reduce(into: PushResult()) { $0.merge($1) },
            seconds: measured / .seconds(1))
    }

    /// The lists that the next `push` with so many connections will edit, each with a person who
    /// may edit it.
    func lists(connections: Int, items: Int = 10) async throws -> [(
        person: Person, list: RawDevice
    )] {
        try await found(connections, items: items)
        return (devices[items] ?? []).prefix(connections).flatMap { device in
            device.editors.map { (device.person, $0.device) }
        }
    }

    /// Lets devices push so many new items each, all at once, and again if they are not confirmed.
    /// Returns how long that took, and how many of the items the server lacks then.
    func comeBack(devices count: Int, items: Int) async throws -> (seconds: Double, missing: Int) {
        var all = try await deliver(
            (0..<count).map { number in
                let person = people[number % people.count]
                return Device(person: person, editors: [founded(by: person)])
            })
        for index in all.indices { all[index].editors[0].add(items) }
        let began = NIODeadline.now()
        var orders = PushOrders(
            measuredFrom: began, until: began + .seconds(120), port: stack.gatewayPort)
        (orders.editsPerPush, orders.pushesMax) = (0, 1)
        var waiting = all
        while !waiting.isEmpty, NIODeadline.now() < orders.until {
            waiting = try await run(waiting.map { ($0, orders) }).map(\.device)
                .filter { !$0.editors[0].device.pending.isEmpty }
        }
        let seconds = Double((NIODeadline.now() - began).nanoseconds) / 1e9
        var missing = 0
        for device in all {
            missing +=
                try await items - device.person.items(of: device.editors[0].device.list.hex).count
        }
        return (seconds, missing)
    }

    private func take(_ count: Int, items: Int) async throws -> [Device] {
        try await found(count, items: items)
        defer { devices[items]?.removeFirst(count) }
        return Array((devices[items] ?? []).prefix(count))
    }

    /// Creates devices until there are `count` whose lists have so many items.
    private func found(_ count: Int, items: Int) async throws {
        while (devices[items]?.count ?? 0) < count {
            var fresh: [Device] = []
            for number in 0..<min(16, count - (devices[items]?.count ?? 0)) {
                let person = people[number % people.count]
                var device = Device(person: person, editors: [])
                for _ in 0..<(items > 1_000 ? 1 : Self.listsPerDevice) {
                    device.editors.append(founded(by: person))
                }
                fresh.append(device)
            }
            for added in stride(from: 0, to: items, by: 500) {
                for index in fresh.indices {
                    for list in fresh[index].editors.indices {
                        fresh[index].editors[list].add(min(500, items - added))
                    }
                }
                fresh = try await deliver(fresh)
            }
            devices[items, default: []] += fresh
        }
    }

    private func founded(by person: Person) -> Editor {
        var editor = Editor(of: person.id)
        editor.device.found(
            "load", owner: person.id, named: person.name, now: currentMilliseconds())
        return editor
    }

    /// Pushes everything that is pending, with one push for each list.
    private func deliver(_ fresh: [Device]) async throws -> [Device] {
        let now = NIODeadline.now()
        var orders = PushOrders(
            measuredFrom: now, until: now + .seconds(120), port: stack.gatewayPort)
        (orders.editsPerPush, orders.pushesMax) = (0, 1)
        var delivered = fresh
        for list in 0..<(fresh.first?.editors.count ?? 0) {
            let one = delivered.map { Device(person: $0.person, editors: [$0.editors[list]]) }
            let ended = try await run(one.map { ($0, orders) })
            for (index, end) in ended.enumerated() {
                guard end.device.editors[0].device.pending.isEmpty else {
                    throw TestSupportError("a list could not be made: \(end.result.failures)")
                }
                delivered[index].editors[list] = end.device.editors[0]
            }
        }
        return delivered
    }

    private func run(_ work: [(device: Device, orders: PushOrders)]) async throws -> [(
        result: PushResult, device: Device
    )] {
        let results = try await group.connect(work.count, to: stack.gatewayPort) { index, done in
            let (device, orders) = work[index]
            return PushConnection(
                device.editors, token: device.person.token, orders: orders, done: done)
        }
        return zip(work, results).map { ($1.0, Device(person: $0.device.person, editors: $1.1)) }
    }
}

/// The result of a measured load.
struct PushRun: Sendable {
    let result: PushResult
    let seconds: Double

    var pushesPerSecond: Double { Double(result.latencies.count) / seconds }
    var editsPerSecond: Double { Double(result.edits) / seconds }
    var failureCount: Int { result.failures.values.reduce(0, +) }
}
