import ListCRDT
import ReplicaCore
import Testing

@Suite("Doing again what the server does not have")
struct ReplayTests {
    private static let replica = ReplicaID(rawValue: 7)
    private static let spare = ReplicaID(rawValue: 8)
    private static let now: UInt64 = 1_760_000_000_000

    /// A device that has added two items, of which the server has the first.
    private struct Device {
        var document = Document(kind: .list)
        var server = Document(kind: .list)
        var clock = HybridClock(replica: ReplayTests.replica)
        var pending: [PendingOperation] = []
        /// By the server's clock, at the time of a replay.
        var now = ReplayTests.now

        init() {
            add("Milk")
            add("Bread")
            server.merge(pending[0].delta)
        }

        mutating func add(_ name: String) {
            let dot = Dot(ReplayTests.replica, UInt64(pending.count + 1))
            let key = EntryKey(.items, EntryID(dot: dot))
            let intent = Intent.change([.set(.name, .string(name))])
            guard
                let done = document.perform(intent, on: key, dot: dot, &clock, now: ReplayTests.now)
            else { return }
            pending.append(
                PendingOperation(
                    sequence: Int64(dot.counter), dot: dot, key: key, intent: intent,
                    delta: done.delta,
                    stampTime: done.stamp.time, atMilliseconds: ReplayTests.now))
        }

        /// - Parameter lost: operations that were acknowledged once, but that the server no longer
        ///   has.
        mutating func replay(_ reason: Replay.Reason, lost: Context = Context()) throws
            -> Replay.Outcome
        {
            try #require(replayed(reason, lost: lost))
        }

        mutating func replayed(_ reason: Replay.Reason, lost: Context) -> Replay.Outcome? {
            Replay(reason, acknowledged: lost, counter: UInt64(pending.count))
                .outcome(
                    of: pending, in: server.asDelta, clock: &clock, spare: ReplayTests.spare,
                    now: now)
        }

        /// A copy of this device under the same replica id adds another item with the second dot.
        mutating func meetClone() {
            var clone = HybridClock(replica: ReplayTests.replica)
            let rival = Dot(ReplayTests.replica, 2)
            _ = server.perform(
                .change([.set(.name, .string("Rice"))]), on: EntryKey(.items, EntryID(dot: rival)),
                dot: rival, &clone,
                now: ReplayTests.now + 500)
        }
    }

    private static func names(_ document: Document) -> [String] {
        document.list.items.map(\.name).sorted()
    }

    @Test("A lost answer: what the server has is delivered, and the rest stands as it is")
    func lostAnswer() throws {
        var device = Device()
        let outcome = try device.replay(.findingOut)
        #expect(outcome.delivered.map(\.sequence) == [1])
        #expect(!outcome.takesNewReplica)
        #expect(outcome.redone == nil)
    }

    @Test(
        "What the server knows of this replica was delivered if exactly that waits, not if a clone made some of it"
    )
    func recognising() throws {
        var device = Device()
        let outcome = try device.replay(.recognising)
        #expect(outcome.delivered.map(\.sequence) == [1])
        #expect(!outcome.takesNewReplica)
        #expect(outcome.redone == nil)
        device.meetClone()
        #expect(device.replayed(.recognising, lost: Context()) == nil)
        #expect(device.clock.replica == Self.replica)
    }

    @Test(
        "What others have done meanwhile may be told too, and may have replaced what waits",
        arguments: [1, 2] as [UInt64])
    func busyList(item: UInt64) throws {
        var device = Device()
        device.server.merge(device.pending[1].delta)
        var told = device.pending[0].delta
        told.merge(device.pending[1].delta)
        let (key, other) = (
            EntryKey(.items, EntryID(dot: Dot(Self.replica, item))), ReplicaID(rawValue: 9)
        )
        let stamp = Stamp(time: (Self.now + 9) << 16, replica: other)
        told.merge(
            device.server.edit(key, [.set(.name, .string("Jam"))], dot: Dot(other, 1), stamp: stamp)
        )
        if item == 2 { told.merge(device.server.remove(key, dot: Dot(other, 2))) }
        func delivered(of pending: [PendingOperation]) -> [Int64]? {
            Replay(.recognising, acknowledged: Context(), counter: 2)
                .outcome(
                    of: pending, in: told, clock: &device.clock, spare: Self.spare, now: Self.now)?
                .delivered.map(\.sequence)
        }
        #expect(delivered(of: device.pending) == [1, 2])
        #expect(delivered(of: [device.pending[0]]) == nil, "a clone has made the second")
    }

    @Test(
        "Without the server's log, a removed item counts as delivered only if its push got no answer"
    )
    func unanswered() {
        var device = Device()
        _ = device.server.remove(device.pending[0].key, dot: Dot(ReplicaID(rawValue: 9), 1))
        var replay = Replay(.recognising, acknowledged: Context(), counter: 2)
        for (through, delivered) in [(0, nil), (1, [1])] as [(UInt64, [Int64]?)] {
            replay.unansweredThrough = through
            let outcome = replay.outcome(
                of: device.pending, in: device.server.asDelta, clock: &device.clock,
                spare: Self.spare, now: Self.now)
            #expect(outcome?.delivered.map(\.sequence) == delivered)
        }
    }

    @Test(
        "An item that has been cleared or moved is known by what the list remembers",
        arguments: ["cleared", "Milk", "Rice"])
    func remembered(_ trace: String) throws {
        var device = Device()
        let (key, other) = (device.pending[0].key, ReplicaID(rawValue: 9))
        let entry = try #require(device.server.entries[key])
        let (collection, change): (DocumentCollection, FieldChange) =
            trace == "cleared"
            ? (.retired, FieldChange(adopting: entry, but: []))
            : (.moved, .set(.name, .string(trace)))
        _ = device.server.edit(
            EntryKey(collection, key.id), [change], dot: Dot(other, 1),
            stamp: Stamp(time: (Self.now + 9) << 16, replica: other))
        _ = device.server.remove(key, dot: Dot(other, 2))
        #expect(
            try device.replay(.findingOut).delivered.map(\.sequence) == (trace == "Rice" ? [] : [1])
        )
    }

    @Test("Two clones that do the same item again give it the same id")
    func sameID() throws {
        var device = Device()
        device.meetClone()
        let keys = try [8, 9].map { (spare: UInt64) in
            var clock = device.clock
            let outcome = Replay(.findingOut, acknowledged: Context(), counter: 2).outcome(
                of: device.pending, in: device.server.asDelta, clock: &clock,
                spare: ReplicaID(rawValue: spare), now: Self.now)
            return try #require(outcome?.redone?.operations.first).key
        }
        #expect(keys[0] == keys[1] && keys[0] != device.pending[1].key)
    }

    @Test("A clock that ran ahead: what waits is stamped anew, under dots of its own")
    func restamping() throws {
        var device = Device()
        device.server = Document(kind: .list)
        (device.now, device.clock) = (Self.now - 3_600_000, HybridClock(replica: Self.replica))
        let redone = try #require(try device.replay(.restamping).redone)
        #expect(redone.operations.map(\.dot) == [Dot(Self.replica, 3), Dot(Self.replica, 4)])
        #expect(redone.operations.map { $0.stampTime >> 16 } == [device.now, device.now])
        #expect(Self.names(redone.document) == ["Bread", "Milk"])
    }

    @Test("What was done before the clock went wrong keeps its time, and wins over nothing later")
    func earlierEdits() throws {
        var device = Device()
        device.now += 3_600_000
        let redone = try #require(try device.replay(.restamping).redone)
        #expect(redone.operations.map(\.dot) == [Dot(Self.replica, 3)])
        #expect(redone.operations[0].stampTime == device.pending[1].stampTime)
    }

    @Test("A clone has used our second dot: both lives' items are there, ours under the spare id")
    func twoLives() throws {
        var device = Device()
        device.meetClone()
        let outcome = try device.replay(.findingOut)
        let redone = try #require(outcome.redone)
        #expect(outcome.takesNewReplica)
        #expect(device.clock.replica == Self.spare)
        #expect(redone.operations.map(\.dot) == [Dot(Self.spare, 1)])
        #expect(Self.names(redone.document) == ["Bread", "Milk", "Rice"])
    }

    @Test("A removal that waits spares what was edited since by somebody who had not seen it")
    func removalAgainstEdit() throws {
        var device = Device()
        let milk = device.pending[0].key
        let dot = Dot(Self.replica, 3)
        let removed = device.document.perform(
            .remove, on: milk, dot: dot, &device.clock, now: Self.now)
        let delta = try #require(removed).delta
        device.pending.append(
            PendingOperation(
                sequence: 3, dot: dot, key: milk, intent: .remove, delta: delta, stampTime: 0,
                atMilliseconds: 0))
        var other = HybridClock(replica: ReplicaID(rawValue: 9))
        _ = device.server.perform(
            .change([.set(.checked, .bool(true))]), on: milk, dot: Dot(other.replica, 1), &other,
            now: Self.now + 9)
        let redone = try #require(try device.replay(.restamping).redone)
        #expect(Self.names(redone.document) == ["Bread", "Milk"])
    }

    @Test(
        "A server that has lost what was durable replaces nothing, whatever the reason: what it has is delivered, the rest stands",
        arguments: [Replay.Reason.findingOut, .restamping, .afresh])
    func restoredServer(_ reason: Replay.Reason) throws {
        var device = Device()
        let lost = Context(Dot(ReplicaID(rawValue: 9), 1))
        let outcome = try device.replay(reason, lost: lost)
        #expect(outcome.delivered.map(\.sequence) == [1])
        #expect(!outcome.takesNewReplica)
        #expect(outcome.redone == nil)
    }

    @Test("With a clone's operations there and others lost, nothing can be done, and nothing is")
    func restoredServerAndClone() {
        var device = Device()
        device.meetClone()
        let lost = Context(Dot(ReplicaID(rawValue: 9), 1))
        #expect(device.replayed(.findingOut, lost: lost) == nil)
        #expect(device.clock.replica == Self.replica)
    }

    @Test("An intent comes back from its bytes as it was")
    func intents() throws {
        let changes: [FieldChange] = [
            .set(.name, .string("Äpfel")), .set(.checked, .bool(true)), .set(.note, .null),
            .setTarget(.quantity, -3),
            .add(.quantity, 2), .set(.position, .bytes([1, 0, 255])),
            .set(.createdMilliseconds, .int(.min)),
        ]
        let earlier = Entry(versions: [
            Version(dot: Dot(ReplicaID(rawValue: 1), 1), fields: Fields())
        ])
        for intent in [Intent.remove, .removeAsOf(earlier), .change(changes), .change([])] {
            #expect(try Intent(decoding: intent.encoded()) == intent)
        }
    }
}
