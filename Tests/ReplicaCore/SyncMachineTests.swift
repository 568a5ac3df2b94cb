import ListCRDT
import ReplicaCore
import SyncProtocol
import Testing

/// A machine whose documents are numbers. Document 0 is the shelf.
private struct Host {
    static let replica = ReplicaID(rawValue: 1)

    var machine: SyncMachine
    var now: UInt64 = 0
    private var rows: [UInt64: StoredDocument] = [:]
    private var flights: [Exchange] = []

    /// - Parameter operations: how many wait for each document. All of them are wanted.
    init(_ operations: KeyValuePairs<UInt64, Int>, _ change: (inout SyncLimits) -> Void = { _ in })
    {
        var limits = SyncLimits()
        limits.patience = 10_000
        change(&limits)
        machine = SyncMachine(limits, seed: 7)
        for (number, count) in operations { add(number, operations: count) }
        machine.want(operations.map { Self.id($0.key) }, now: 0)
    }

    static func id(_ number: UInt64) -> DocumentID { DocumentID(high: 0, low: number) }

    mutating func add(_ number: UInt64, operations count: Int = 0) {
        var stored = StoredDocument(
            Standing(id: Self.id(number), kind: number == 0 ? .shelf : .list))
        stored.waiting = count
        stored.operations = (0..<count).map { index in
            let dot = Dot(Self.replica, UInt64(index + 1))
            let key = EntryKey(.items, EntryID(dot: dot))
            return PendingOperation(
                sequence: Int64(index), dot: dot, key: key, intent: .remove,
                delta: Delta(
                    kind: stored.standing.kind, key: key, EntryDelta(covered: Context(dot))),
                stampTime: 0,
                atMilliseconds: 0)
        }
        rows[number] = stored
    }

    /// Makes these operations of a document adopt the entry that the one after them removes.
    mutating func join(_ run: Range<Int>, of number: UInt64) throws {
        let all = try #require(rows[number]).operations
        for index in run {
            rows[number]?.operations[index] = PendingOperation(
                sequence: Int64(index), dot: all[index].dot,
                key: EntryKey(.retired, all[run.upperBound].key.id), intent: .change([.adopt([])]),
                delta: all[index].delta, stampTime: 0, atMilliseconds: 0)
        }
    }

    /// The steps up to a wait for an event. `send 0+0 1+3` has document 0 without operations, and
    /// document 1 with three.
    mutating func steps(at time: UInt64? = nil) -> [String] {
        now = time ?? now
        switch machine.next(now: now) {
        case .exchange(var exchange):
            var next = exchange.begin(as: Self.replica, wallClock: now)
            while let need = next { next = exchange.pack(need.id.flatMap { rows[$0.low] }) }
            guard machine.packed(exchange) else { return steps() }
            flights.append(exchange)
            let parts = exchange.request.documents.map {
                "\($0.id.low)+\($0.delta?.entries.count ?? 0)"
            }
            return ["send " + parts.joined(separator: " ")] + steps()
        case .wait(let until): return until == .max ? [] : ["wait \(until)"]
        case .finish(let outcome, _):
            return ["\(outcome)".replacing("ReplicaCore.SyncMachine.Failure.", with: "")]
        }
    }

    /// Answers the oldest request.
    mutating func answer(_ status: SyncStatus = .ok, news: Delta? = nil, edited: [UInt64] = [])
        -> [String]
    {
        var exchange = flights.removeFirst()
        let parts = exchange.request.documents.map { part in
            let known = rows[part.id.low]?.standing.acknowledged ?? Context()
            return SyncResponse.Part(
                id: part.id, status: status, context: known.union(part.delta?.context ?? Context()),
                delta: news)
        }
        let needs = exchange.hear(SyncResponse(serverTimeMilliseconds: now, documents: parts))
        let writes = exchange.writes(
            to: StoredDevice(replica: Self.replica),
            needs.compactMap { $0.id.flatMap { rows[$0.low] } },
            wallClock: now, spare: Self.replica)
        for write in writes.documents {
            rows[write.standing.id.low]?.standing = write.standing
            rows[write.standing.id.low]?.waiting -= write.removed.count
            rows[write.standing.id.low]?.operations.removeFirst(write.removed.count)
        }
        machine.stored(exchange, edited: edited.map(Self.id), now: now)
        return steps()
    }

    mutating func fail(_ failure: SyncMachine.Failure) -> [String] {
        machine.failed(flights.removeFirst(), failure, now: now)
        return steps()
    }

    /// Ends the wait that these steps end with.
    mutating func wake(_ steps: [String]) -> [String] {
        self.steps(at: steps.last.flatMap { UInt64($0.dropFirst("wait ".count)) })
    }
}

@Suite("What a sync sends and when")
struct SyncMachineTests {
    @Test("All that is wanted goes in one request, and its answer ends the sync")
    func simple() {
        var host = Host([0: 0, 1: 3])
        #expect(host.steps() == ["send 0+0 1+3"])
        #expect(host.answer() == ["complete"])
    }

    @Test(
        "A push ends before an item that is half put away, unless it would be empty",
        arguments: [(5..<6, 5), (4..<6, 4), (5..<7, 5), (4..<5, 6), (6..<7, 6), (0..<6, 6)])
    func wholeRuns(run: Range<Int>, sent: Int) throws {
        var host = Host([1: 9]) { $0.operations = 6 }
        try host.join(run, of: 1)
        #expect(host.steps() == ["send 1+\(sent)"])
    }

    @Test(
        "Lists that the shelf's news name are synced too, unless that is not wanted",
        arguments: [true, false])
    func found(follows: Bool) {
        var host = Host([0: 0]) { $0.followsShelf = follows }
        _ = host.steps()
        var shelf = Document(kind: .shelf)
        let other = ReplicaID(rawValue: 2)
        let news = shelf.edit(
            EntryKey(.items, Host.id(1)), [.set(.name, .string("Party"))], dot: Dot(other, 1),
            stamp: Stamp(time: 1, replica: other))
        host.add(1)
        #expect(host.answer(news: news) == [follows ? "send 1+0" : "complete"])
    }

    @Test("A document is in one request at a time, and is sent again if it was wanted meanwhile")
    func again() {
        var host = Host([1: 0])
        _ = host.steps()
        host.add(2)
        host.machine.want([1, 2].map(Host.id), now: 0)
        #expect(host.steps() == ["send 2+0"])
        #expect(host.answer() == ["send 1+0"])
        #expect(host.answer().isEmpty)
        #expect(host.answer() == ["complete"])
    }

    @Test("Requests are filled to the limits, a few at once; a long outbox leaves room for others")
    func limits() {
        var host = Host([1: 40, 2: 4, 3: 0, 4: 0, 5: 9]) {
            ($0.operations, $0.documents, $0.requestsInFlight) = (10, 3, 2)
        }
        #expect(host.steps() == ["send 1+5 2+4 3+0", "send 4+0 5+9"])
        #expect(host.answer() == ["send 1+10"])
    }

    @Test("A new list's head and owner are never parted, and no request has too many operations")
    func founding() {
        var host = Host([1: 5, 2: 4, 3: 2]) { $0.operations = 10 }
        #expect(host.steps() == ["send 1+5 2+4", "send 3+2"])
    }

    @Test(
        "An unreachable server is tried again after growing pauses, until patience or time ends",
        arguments: [true, false])
    func unreachable(byDeadline: Bool) {
        var host = Host([1: 2]) {
            if byDeadline { $0.deadline = 1_000 } else { $0.patience = 1_000 }
        }
        var transcript = host.steps()
        while transcript.last == "send 1+2", transcript.count < 20 {
            transcript += host.fail(.unreachable)
            if transcript.last?.hasPrefix("wait") == true { transcript += host.wake(transcript) }
        }
        #expect(transcript.last == "failed(unreachable)")
        #expect(transcript.count >= 5)
        #expect(host.now <= 1_000)
    }

    @Test("Without patience the first setback ends it, and the next sync begins with what was left")
    func impatient() {
        var host = Host([1: 2]) { $0 = .browser }
        var pauses: [UInt64] = []
        for _ in 0..<6 {
            #expect(host.steps() == ["send 1+2"])
            #expect(host.fail(.unreachable) == ["failed(unreachable)"])
            if case .finish(_, let retryAt) = host.machine.next(now: 0) { pauses.append(retryAt) }
            host.machine.want([], now: 0)
        }
        let fulls: [UInt64] = [1_000, 2_000, 4_000, 8_000, 15_000, 15_000]
        #expect(pauses.elementsEqual(fulls) { ($1 / 2...$1).contains($0) }, "\(pauses)")
        host.machine.hurry()
        #expect(host.machine.pause() <= 1_000)
    }

    @Test("What was not confirmed rests, while the rest goes on")
    func unconfirmed() {
        var host = Host([1: 1, 2: 1]) { $0.documents = 1 }
        _ = host.steps()
        let rest = host.answer(.notConfirmed)
        #expect(rest.count == 1 && rest[0].hasPrefix("wait"))
        #expect(host.answer() == rest)
        #expect(host.wake(rest) == ["send 1+1"])
    }

    @Test("Lists that mending has edited are synced last, and not for ever")
    func mending() {
        var host = Host([1: 0])
        var transcript = host.steps()
        while transcript.last == "send 1+0", transcript.count < 50 {
            transcript += host.answer(edited: [1])
        }
        #expect(transcript == Array(repeating: "send 1+0", count: 13) + ["complete"])
    }

    @Test("An ended session or a refusal ends the sync at once, and a server's fault does not")
    func statuses() {
        for (status, end) in [
            401: "failed(unauthorised)", 413: "failed(refused)", 429: "wait 2000", 502: "wait 2000",
        ] {
            var host = Host([1: 0])
            _ = host.steps()
            #expect(host.fail(.init(status: UInt(status), retryAfterSeconds: 2)) == [end])
        }
    }

    @Test("Which occasions begin a sync, by the policies manual, periodic and live")
    func occasions() {
        func begins(_ occasion: SyncOccasion, isConnected: Bool = false, isSetBack: Bool = false)
            -> [Bool]
        {
            [.manual, .periodic, .live].map {
                occasion.beginsSync(by: $0, isConnected: isConnected, isSetBack: isSetBack)
            }
        }
        #expect(begins(.start, isConnected: true, isSetBack: true) == [false, true, true])
        #expect(begins(.interval) == [false, true, true])
        #expect(begins(.interval, isConnected: true) == [false, true, false])
        #expect(begins(.edit, isConnected: true) == [false, false, true])
        #expect(begins(.edit, isSetBack: true) == [false, false, false])
        #expect(begins(.look, isSetBack: true) == [false, false, true])
        #expect(begins(.look, isConnected: true) == [false, false, false])
    }

    @Test("A busy server is left alone for as long as it says; an outdated answer costs no pause")
    func busy() {
        var host = Host([1: 0])
        _ = host.steps(at: 50)
        #expect(host.fail(.busy(retryAfterSeconds: 3)) == ["wait 3050"])
        #expect(host.steps(at: 3_050) == ["send 1+0"])
        #expect(host.fail(.outdated) == ["send 1+0"])
    }
}
