import Bridge
import Foundation
import ListCRDT
import Ring
import Synchronization
import TestSupport
import Testing

@Suite("When a bridge reads followed lists again", .timeLimit(.minutes(1)))
struct RereadingTests {
    /// Shards on which every list is the same, and Ana's until she is removed.
    private final class Shards: Sendable {
        private struct State {
            var document = Document(kind: .list)
            var reads = 0
            var isReachable = true
        }

        private let state = Mutex(State())
        private let member = EntryKey(.members, QuietBridge.ana)

        init() { edit(member, .set(.role, .int(Role.owner.rawValue))) }

        @discardableResult
        func edit(_ key: EntryKey, _ change: FieldChange?) -> Delta {
            state.withLock { state in
                let dot = Dot(ReplicaID(rawValue: 5), state.document.context.dotCount + 1)
                guard let change else { return state.document.remove(key, dot: dot) }
                let stamp = Stamp(time: dot.counter << 16, replica: dot.replica)
                return state.document.edit(key, [change], dot: dot, stamp: stamp)
            }
        }

        /// Returns the announcement, like `add`.
        @discardableResult
        func removeAna() -> [[UInt8]] { announcement(of: edit(member, nil)) }
        func cutOff() { state.withLock { $0.isReachable = false } }

        /// Adds an item, and returns its announcement.
        func add(_ name: String) -> [[UInt8]] {
            let key = EntryKey(.items, EntryID(high: 1, low: .random(in: 1...(.max))))
            return announcement(of: edit(key, .set(.name, .string(name))))
        }

        /// Each has another author, so that a device gets it by itself.
        private func announcement(of delta: Delta) -> [[UInt8]] {
            let seen = state.withLock { $0.document.context }
            return LiveChange(
                document: lists[0], author: .init(high: 0, low: seen.dotCount), username: "bob",
                atMilliseconds: 1, trace: 1, delta: delta, seen: seen
            ).frames
        }

        var context: String {
            state.withLock { Data($0.document.context.encoded()).base64EncodedString() }
        }

        /// The number of reads since the last call.
        func takeReads() -> Int { state.withLock { exchange(&$0.reads, with: 0) } }

        func read() -> ReadResult {
            state.withLock { state in
                state.reads += 1
                guard state.isReachable else { return ReadResult(.unreachable) }
                return ReadResult(
                    .found, context: state.document.context, delta: state.document.asDelta)
            }
        }
    }

    private static let lists = (1...20).map { DocumentID(high: 1, low: $0) }
    private let shards = Shards()

    /// Ana follows the lists, and has had a first round of digests.
    private func following(_ body: (QuietBridge, inout LiveDevice) async throws -> Void)
        async throws
    {
        let bridge = try QuietBridge { [shards] _, _ in shards.read() }
        async let _ = bridge.hub.runChecks()
        try await bridge.connectAna(await bridge.session()) { device in
            for list in Self.lists {
                device.say(#"{"follow":[{"list":"\#(list.hex)"}]}"#)
                #expect(await device.next().hasPrefix(#"{"following""#))
            }
            _ = shards.takeReads()
            _ = await round(bridge, &device)
            #expect(shards.takeReads() == Self.lists.count)
            try await body(bridge, &device)
        }
    }

    /// Lets 20 s pass, and returns all that the device is told.
    private func round(_ bridge: QuietBridge, _ device: inout LiveDevice) async -> [String] {
        bridge.time.pass(.seconds(20))
        await bridge.hub.tellDigests()
        return await rest(&device)
    }

    private func rest(_ device: inout LiveDevice) async -> [String] {
        device.say(#"{"unfollow":[]}"#)
        var told: [String] = []
        while case let text = await device.next(), text != #"{"unfollowed":[]}"#, text != "ended" {
            told.append(text.replacing("\\/", with: "/"))
        }
        return told
    }

    @Test("Quiet lists get a digest every 20 s, and are read once in five minutes")
    func quiet() async throws {
        try await following { bridge, device in
            var reads: [Int] = []
            for _ in 1...15 {
                let told = await round(bridge, &device)
                #expect(told.count { $0.contains("digest") && $0.contains(shards.context) } == 20)
                reads.append(shards.takeReads())
            }
            #expect(reads == Array(repeating: 0, count: 14) + [20])
        }
    }

    @Test("After a change only that list is read, and its digest shows one that was lost")
    func changed() async throws {
        try await following { bridge, device in
            bridge.hub.pass(shards.add("milk"))
            #expect(await device.next().contains("milk"))
            #expect(shards.takeReads() == 0)
            _ = shards.add("lost")
            let told = await round(bridge, &device).filter { $0.contains(shards.context) }
            #expect(told.count == 1 && told[0].contains(Self.lists[0].hex))
            #expect(shards.takeReads() == 1)
        }
    }

    @Test("After a sign of loss all lists are read, once")
    func doubted() async throws {
        try await following { bridge, device in
            _ = shards.add("lost")
            bridge.hub.doubt()
            #expect(await round(bridge, &device).count { $0.contains(shards.context) } == 20)
            _ = await round(bridge, &device)
            #expect(shards.takeReads() == 20)
        }
    }

    @Test("A list that somebody has open is read for each digest")
    func open() async throws {
        try await following { bridge, device in
            device.say(#"{"open":["\#(Self.lists[3].hex)"]}"#)
            _ = await rest(&device)
            for _ in 1...3 { _ = await round(bridge, &device) }
            #expect(shards.takeReads() == 3)
        }
    }

    enum Announcement: CaseIterable {
        case first, late, lost
        /// It is lost, and a gateway of 0.6.0 announces the next change.
        case unmarked
    }

    @Test(
        "A removed member gets nothing that was written afterwards, whenever the removal is announced",
        arguments: Announcement.allCases)
    func removed(_ announcement: Announcement) async throws {
        try await following { bridge, device in
            let removal = shards.removeAna()
            var secret = try LiveChange(frames: shards.add("secret"))
            if announcement == .unmarked { secret.seen = nil }
            if announcement == .first { bridge.hub.pass(removal) }
            bridge.hub.pass(secret.frames)
            bridge.hub.pass(shards.add("another secret"))
            if announcement == .late { bridge.hub.pass(removal) }
            #expect(await device.next().contains(#""revoked""#))
            #expect(await rest(&device) == [])
        }
    }

    @Test("Nor do they get it while the roles cannot be read")
    func removedUnreadably() async throws {
        try await following { bridge, device in
            let removal = shards.removeAna()
            shards.cutOff()
            bridge.hub.pass(shards.add("secret"))
            try await eventually(within: .seconds(20), "it is read") { shards.takeReads() > 0 }
            bridge.hub.pass(removal)
            #expect(await device.next().contains(#""not_reachable""#))
            #expect(await rest(&device) == [])
        }
    }

    @Test("Changes need no read, also if the list was quiet and they arrive out of order")
    func unread() async throws {
        try await following { bridge, device in
            for _ in 1...3 { _ = await round(bridge, &device) }
            shards.cutOff()
            let changes = ["milk", "eggs", "flour"].map(shards.add)
            for change in changes.reversed() { bridge.hub.pass(change) }
            for name in ["flour", "eggs", "milk"] { #expect(await device.next().contains(name)) }
            #expect(shards.takeReads() == 0)
        }
    }

    @Test("Changes behind one that was lost wait for one read")
    func held() async throws {
        try await following { bridge, device in
            _ = shards.add("lost")
            let names = ["milk", "eggs", "flour"]
            for name in names { bridge.hub.pass(shards.add(name)) }
            for name in names { #expect(await device.next().contains(name)) }
            bridge.hub.pass(shards.add("rice"))
            #expect(await device.next().contains("rice"))
            #expect(shards.takeReads() == 1)
        }
    }

    @Test("Who is removed while they begin to follow does not get what they lack")
    func removedWhileFollowing() async throws {
        let bridge = try QuietBridge { [shards] _, question in
            if case .missing = question.what {
                shards.removeAna()
                _ = shards.add("secret")
            }
            return shards.read()
        }
        try await bridge.connectAna(await bridge.session()) { device in
            device.follow(Self.lists[0], since: Context())
            #expect(await device.next().contains(#""forbidden""#))
        }
    }
}
