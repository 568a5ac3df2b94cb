internal import AsyncHTTPClient
internal import Foundation
internal import ListCRDT
internal import NIOCore
package import TestStack
internal import TestSupport

/// All services, some people who share lists, and their devices, which edit.
///
/// By default there are five people with four devices each. Every device has two lists, and every
/// list is on five devices, each of another person.
package final class Stage: Sendable {
    package struct Layout: Sendable {
        package var people = 5
        package var devices = 20
        package var lists = 8
        package var editsPerSecond = 500.0
        package var stack: Stack.Layout

        /// There are three Postgres servers, and every list has a home shard on each. So one of
        /// them can fail alone.
        package init() {
            stack = Stack.Layout()
            stack.zones = 3
            stack.workers = 4
            stack.clocks = Dictionary(uniqueKeysWithValues: stack.services.map { ($0, 0) })
            // Switches the limit of requests for each person off, since five people edit as much as
            // hundreds.
            stack.environment["LARDER_USER_REQUESTS"] = "0"
            stack.postgres = [
                "max_connections": "100", "max_wal_size": "96MB", "min_wal_size": "32MB",
                "shared_buffers": "32MB",
            ]
        }
    }

    package let stack: Stack
    package let pulse = Pulse()
    let devices: [Device]
    /// Follows the first list.
    let watch: LiveWatch
    let script: Script
    let wire: Wire
    let homes: Homes
    let owners: Owners
    let lists: [DocumentID]
    /// The state of each list before the devices began to edit.
    let beginnings: [DocumentID: Document]
    let layout: Layout
    private let life: Task<Void, Never>

    private init(_ stack: Stack, _ layout: Layout, _ seed: UInt64, _ client: HTTPClient)
        async throws
    {
        var random = SeededRandom(seed: seed)
        self.stack = stack
        self.layout = layout
        let wire = Wire(client: client, port: stack.gatewayPort, pulse: pulse)
        self.wire = wire
        lists = (0..<layout.lists).map { _ in
            // The last two bytes must not mark another kind of document.
            DocumentID(high: random.next() >> 2, low: random.next() << 16)
        }
        var people: [Person] = []
        for number in 0..<layout.people {
            people.append(try await Person.registered("person\(number)", at: stack))
        }
        var habits = Device.Habits()
        habits.editsPerSecond = layout.editsPerSecond / Double(layout.devices)
        let (lists, pulse) = (lists, pulse)
        devices = (0..<layout.devices).map { number in
            let person = people[number % people.count]
            let mine = [2 * number, 2 * number + 1].map { lists[$0 % lists.count] }
            return Device(
                number: number, person: person, lists: mine, seed: random.next(), habits: habits,
                wire: wire,
                pulse: pulse)
        }
        try await Self.found(lists, people)
        beginnings = try await Self.fetch(lists, devices)
        try await eventually(every: .milliseconds(250), "the shards store the first placement") {
            try await Homes.storedPlacement(of: stack) != nil
        }
        homes = try await Homes(stack)
        owners = Owners(stack, homes.shards)
        watch = LiveWatch(stack.liveAddress, wire)
        let script = try await Script(stack, wire, pulse)
        self.script = script
        let (devices, watch, onlooker, list) = (devices, watch, people[0], lists[0])
        life = Task {
            await withDiscardingTaskGroup { group in
                group.addTask { await watch.run(list, as: onlooker) }
                group.addTask { await script.run() }
                for device in devices { group.addTask { await device.run() } }
            }
        }
    }

    /// Creates the lists. Each has one owner, who invites all other people.
    private static func found(_ lists: [DocumentID], _ people: [Person]) async throws {
        for (index, list) in lists.enumerated() {
            let owner = people[index % people.count]
            let made = try await owner.send(
                "POST", "/v1/lists", ["name": "list \(index)", "id": list.hex])
            guard made.status == 201 else {
                throw TestSupportError("no list: \(made.status) \(made.json)")
            }
            for other in people where other.name != owner.name {
                try await owner.share(list.hex, with: other)
            }
        }
    }

    private static func fetch(_ lists: [DocumentID], _ devices: [Device]) async throws
        -> [DocumentID: Document]
    {
        var found: [DocumentID: Document] = [:]
        try await eventually(within: .seconds(30), "the lists are on devices") {
            for device in devices {
                _ = await device.sync()
                found.merge(await device.documents().filter { !$0.value.context.isEmpty }) { $1 }
            }
            return found.count == lists.count
        }
        return found
    }

    /// Runs `body` with all services and devices. If it throws, the end of each service's log is
    /// printed.
    package static func run(
        _ layout: Layout = Layout(), seed: UInt64, _ body: (Stage) async throws -> Void
    ) async throws {
        try await Stack.run(layout.stack) { stack in
            var configuration = HTTPClient.Configuration()
            configuration.timeout.connect = .seconds(2)
            let client = HTTPClient(
                eventLoopGroupProvider: .singleton, configuration: configuration)
            let result: Result<Void, any Error>
            do {
                let stage = try await Stage(stack, layout, seed, client)
                result = await stage.live(body)
            } catch { result = .failure(error) }
            try? await client.shutdown()
            await FullDisk.release(stack)
            try result.get()
        }
    }

    /// Runs `body`, and then stops the devices.
    private func live(_ body: (Stage) async throws -> Void) async -> Result<Void, any Error> {
        let result: Result<Void, any Error>
        do { result = .success(try await body(self)) } catch { result = .failure(error) }
        life.cancel()
        await life.value
        return result
    }

    /// Writes the log of each service to a file of its own.
    package func keepLogs(in folder: String) throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        for name in layout.stack.services {
            try stack.log(of: name).write(
                toFile: "\(folder)/\(name).log", atomically: true, encoding: .utf8)
        }
    }

    func setEditing(_ isEditing: Bool) async {
        for device in devices { await device.setEditing(isEditing) }
        await script.setEditing(isEditing)
    }

    // MARK: - Settling

    /// Waits until no device has anything pending and all devices that share a list have the same
    /// operations. Returns a description of what is still missing if that takes too long.
    func settle(within limit: Duration) async -> String? {
        var trouble: String?
        do {
            try await eventually(within: limit, every: .milliseconds(100), "all is settled") {
                trouble = await unsettled()
                return trouble == nil
            }
            return nil
        } catch { return trouble ?? "\(error)" }
    }

    private func unsettled() async -> String? {
        var contexts: [DocumentID: Context] = [:]
        for device in devices {
            if await !device.isSettled {
                return "device \(device.number) has \(await device.pending) operations pending"
            }
            for (list, document) in await device.documents() {
                if let other = contexts[list], other != document.context {
                    return
                        "device \(device.number) has another context of list \(index(of: list)) than others"
                }
                contexts[list] = document.context
            }
        }
        return nil
    }

    func index(of list: DocumentID) -> Int { lists.firstIndex(of: list) ?? -1 }

    /// The copies of each list on all devices.
    func deviceCopies() async -> [DocumentID: [Copy]] {
        var copies: [DocumentID: [Copy]] = [:]
        for device in devices {
            for (list, document) in await device.documents() {
                copies[list, default: []].append(Copy(.device(device.number), document))
            }
        }
        return copies
    }

    /// Whether there are three copies that are equal byte for byte.
    static func areAlike(_ homes: [Copy]) -> Bool {
        homes.count == 3 && Set(homes.map { $0.document.encoded() }).count == 1
    }

    /// Waits until an operator would be told that all copies of every document are equal, while
    /// nobody reads them.
    func awaitAlike(within limit: Duration) async throws {
        for device in devices { await device.setResting(true) }
        let seconds = String(Int(limit / .seconds(1)))
        let verified: Result<CommandResult, any Error>
        do {
            verified = .success(try await stack.larder("shards", "verify", "--wait", seconds))
        } catch { verified = .failure(error) }
        for device in devices { await device.setResting(false) }
        let result = try verified.get()
        if result.status != 0 { throw TestSupportError(result.output + result.errors) }
    }

    /// The copies of each list on its home shards.
    func homeCopies() async throws -> [DocumentID: [Copy]] {
        var copies: [DocumentID: [Copy]]?
        // A server may still be starting.
        try await eventually(within: .seconds(10), "the homes can be read") {
            copies = try? await Homes(stack).copies(of: lists)
            return copies != nil
        }
        return copies ?? [:]
    }
}
