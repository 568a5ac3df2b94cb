import GatewayDocuments
import GatewayHTTP
import GatewayLists
import GatewaySync
import ListCRDT
import Logging
import Ring
import SyncProtocol
import Synchronization
import TestSupport
import Testing

@Suite("What a document may hold")
struct LimiterTests {
    private let ring = MemoryDocumentStore()
    private let list = DocumentID(high: 3, low: 3)
    private let now: UInt64 = 1_800_000_000_000

    private func handler(_ ring: any DocumentStore) -> SyncHandler {
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let now = now
        let access = AccessCache(ring: ring) { now }
        var handler = SyncHandler(ring: ring, access: access, logger: logger) { now }
        let library = Library(ring: ring, rates: RequestRates(perSecond: 0)) { now }
        handler.makeRoom = ListCompactor(library: library).makeRoom
        return handler
    }

    private func device(_ replica: UInt32) -> Device { Device(.test(1, "ada"), replica: replica) }

    private func item(_ number: Int) -> EntryKey {
        EntryKey(.items, EntryID(high: 4, low: UInt64(number)))
    }

    private func weight(_ id: DocumentID) -> Int {
        ring.document(id)?.stored.values.reduce(0) { $0 + $1.weight } ?? 0
    }

    /// Adds items of 600 KB, one a push, until one is refused, and then smaller and smaller ones
    /// until there is no room for any. Returns how many were accepted. The text is in fields that
    /// this version does not know.
    private func fill(_ device: inout Device, _ handler: SyncHandler) async -> Int {
        var (count, bytes) = (0, 60_000)
        while bytes > 0, count < 100 {
            let before = device
            add(count, of: bytes, to: &device)
            if await device.sync(list, with: handler).status == .ok {
                count += 1
            } else {
                (device, bytes) = (before, bytes / 8)
            }
        }
        return count
    }

    /// - Parameter bytes: the size of each of ten texts, in fields that this version does not know.
    private func add(_ number: Int, of bytes: Int = 60_000, to device: inout Device) {
        let text = String(repeating: "x", count: bytes)
        let texts = (90..<100).map { FieldChange.set(Field(rawValue: $0), .string(text)) }
        device.edit(list, item(number), [.set(.name, .string("fat"))] + texts, now: now)
    }

    @Test("A list that is full, of text or of people, says which limit that is")
    func fullOverHTTP() async throws {
        try await GatewayHarness.run { gateway in
            var (token, device, list) = try await gateway.founder()
            // Fields that this version does not know are the quickest way to fill a list.
            let text = String(repeating: "x", count: 60_000)
            let texts = (90..<105).map { FieldChange.set(Field(rawValue: $0), .string(text)) }
            for number in 0..<13 as Range<UInt64> {
                let answer = try await gateway.send(
                    "POST", "/v1/sync", token: token, type: SyncFormat.mediaType,
                    bytes: device.request([list]).encoded())
                let synced = try SyncResponse(decoding: Array(answer.body))
                #expect(synced.documents.map(\.status) == [.ok])
                device.forgetPushed()
                let fat = [FieldChange.set(.name, .string("fat"))] + texts
                device.edit(list, EntryKey(.items, EntryID(high: 4, low: number)), fat, now: 1)
            }
            let note = String(repeating: "🛒", count: 10_000)
            for (path, body, most, word) in [
                ("/invitations", #"{"role":"editor"}"#, ListLimits.members, "members"),
                ("/items", #"{"name":"milk","note":"\#(note)"}"#, 60, "MiB"),
            ] {
                var (answer, count) = (GatewayHarness.Answer?.none, 0)
                while answer?.status ?? 201 == 201, count <= most {
                    answer = try await gateway.send(
                        "POST", "/v1/lists/\(list.hex)\(path)", body, token: token)
                    count += 1
                }
                let message = answer?.error["message"] as? String ?? ""
                #expect(answer?.code == "limit_exceeded" && message.contains(word), "\(message)")
                #expect(count > 1)
            }
        }
    }

    @Test(
        "A list takes what it may weigh, and no more; then it can be read, ticked off, and emptied for others to come"
    )
    func full() async throws {
        let handler = handler(ring)
        var ada = device(11)
        ada.found(list, now: now)
        #expect(await ada.sync(list, with: handler).status == .ok)
        let count = await fill(&ada, handler)
        #expect((ListLimits.weight - 1_000...ListLimits.weight).contains(weight(list)))
        var other = device(12)
        #expect(await other.sync(list, with: handler).delta != nil, "it is read whole")
        for number in 0..<count {
            other.edit(list, item(number), [.set(.checked, .bool(true))], now: now)
        }
        #expect(await other.sync(list, with: handler).status == .ok, "ticked off")
        for number in [2, 0] { other.edit(list, item(number), [.removal], now: now) }
        #expect(await other.sync(list, with: handler).status == .ok, "edited down")
        _ = await ada.sync(list, with: handler)
        add(count, of: 20_000, to: &ada)
        #expect(await ada.sync(list, with: handler).status == .ok, "and there is room again")
        #expect(ring.document(list)?.hidden.keys == [item(0)], "the oldest has made it")
    }

    @Test("A full list takes no push that names more entries than can be looked at")
    func crowded() async throws {
        let handler = handler(ring)
        var ada = device(11)
        ada.found(list, now: now)
        #expect(await ada.sync(list, with: handler).status == .ok)
        add(await fill(&ada, handler), to: &ada)
        var request = ada.request([list])
        let change = EntryDelta(covered: Context(), replaced: Context(Dot(ada.replica, 1)))
        let crowd = (0...ReadPayload.entriesMax).map { (key: item(1_000 + $0), value: change) }
        request.documents[0].delta?.merge(Delta(kind: .list, entries: crowd))
        #expect(await handler.answer(request, of: ada.caller).documents.map(\.status) == [.invalid])
        #expect(weight(list) <= ListLimits.weight)
    }

    @Test("Those who push at once do not come past it together")
    func together() async throws {
        let held = HoldingStore(ring: ring)
        let handler = handler(held)
        var ada = device(11)
        ada.found(list, now: now)
        let founding = ada.request([list])
        async let founded = handler.answer(founding, of: ada.caller)
        try await eventually(within: .seconds(10), "the list is on its way") { held.count == 1 }
        held.release()
        let answer = await founded
        #expect(answer.documents.map(\.status) == [.ok])
        let look = SyncRequest(
            replica: ada.replica, documents: [.init(id: list, kind: .list, context: Context())])
        _ = await handler.answer(look, of: ada.caller)
        for number in 0..<100 {
            var other = Device(ada.caller, replica: UInt32(100 + number))
            other.documents = ada.documents
            add(number, to: &other)
            handler.answer(other.request([list]), of: ada.caller) { _ in }
        }
        #expect((20..<30).contains(held.count))
        held.release()
        #expect(weight(list) <= ListLimits.weight)
    }

    @Test(
        "A list that too many devices have changed takes edits of those it knows, and removals; no additions of new ones"
    )
    func ranges() async {
        let handler = handler(ring)
        var ada = device(11)
        ada.found(list, now: now)
        for number in 0..<3 {
            ada.edit(list, item(number), [.set(.name, .string("milk"))], now: now)
        }
        #expect(await ada.sync(list, with: handler).status == .ok)
        await change(list, as: ada, by: ListLimits.contextRanges, in: ring)
        let later = self.handler(ring)
        ada.edit(list, item(4), [.set(.name, .string("eggs"))], now: now)
        #expect(await ada.sync(list, with: later).status == .ok)
        var other = device(12)
        _ = await other.sync(list, with: later)
        let before = other
        other.edit(list, item(5), [.set(.name, .string("tea"))], now: now)
        #expect(await other.sync(list, with: later).status == .invalid)
        other = before
        other.edit(list, item(0), [.removal], now: now)
        #expect(await other.sync(list, with: later).status == .ok)
    }

    /// Writes the pending operations of `device`, together with one operation by each of `others`
    /// further replicas.
    private func change(
        _ list: DocumentID, as device: Device, by others: Int, in ring: MemoryDocumentStore
    ) async {
        let seen = Context((1...UInt64(others)).map { Dot(ReplicaID(rawValue: 1_000 + $0), 1) })
        var delta = device.request([list]).documents[0].delta ?? Delta(kind: .list)
        delta.merge(Delta(kind: .list, entries: [], loose: seen))
        _ = await ring.write(
            Submission(
                author: device.caller.user, username: device.caller.username,
                replica: device.replica, trace: 0, writes: [.init(document: list, delta: delta)]))
    }

    @Test("However many have changed a list, its owner can remove a member from it")
    func removal() async throws {
        try await GatewayHarness.run { gateway in
            let (token, ada) = try await gateway.register("ada")
            let bob = try await gateway.register("bob").user
            var device = Device(Caller(user: ada, username: "ada"), replica: 11)
            device.found(list, now: 1)
            let role = FieldChange.set(.role, .int(Role.editor.rawValue))
            device.edit(
                list, EntryKey(.members, bob), [role, .set(.memberName, .string("bob"))], now: 1)
            await change(list, as: device, by: 2 * ListLimits.contextRanges, in: gateway.ring)
            let path = "/v1/lists/\(list.hex)/members/\(bob.hex)"
            #expect(try await gateway.send("DELETE", path, token: token).status == 204)
            #expect(gateway.ring.document(list)?.list.members.map(\.name) == ["ada"])
        }
    }

    @Test("A device that lacks more than one answer holds gets the rest when it asks again")
    func answers() async {
        let handler = handler(ring)
        let lists = (1...4).map { DocumentID(high: 8, low: UInt64($0)) }
        let text = String(repeating: "x", count: 60_000)
        let texts = (90..<100).map { FieldChange.set(Field(rawValue: $0), .string(text)) }
        for id in lists {
            var owner = device(UInt32(id.low) + 20)
            owner.found(id, now: now)
            for number in 0..<20 {
                owner.edit(id, item(number), [.set(.name, .string("fat"))] + texts, now: now)
                #expect(await owner.sync(id, with: handler).status == .ok)
            }
        }
        var fresh = device(12)
        var rounds = 0
        while fresh.documents.count < lists.count, rounds < 4 {
            rounds += 1
            let missing = lists.filter { fresh.documents[$0] == nil }
            for part in await handler.answer(fresh.request(missing), of: fresh.caller).documents
            where part.status == .ok {
                var document = Document(kind: .list)
                if let delta = part.delta { document.merge(delta) }
                fresh.documents[part.id] = document
            }
        }
        #expect(fresh.documents.count == lists.count && rounds == 2)
        #expect(lists.allSatisfy { fresh.documents[$0] == ring.document($0) })
    }

    @Test(
        "Of reads that weigh much few are under way at once, in their order; light ones do not wait"
    )
    func reads() async throws {
        let (admission, told) = (ReadAdmission(), Told())
        let heavy = GatewayLimits.readWeightMax / 2
        for _ in 0..<2 { #expect(await admission.enter(heavy, for: .zero)) }
        let third = Task(executorPreference: AtOnce.shared) {
            told.add(await admission.enter(heavy, for: .zero), .zero)
        }
        #expect(await admission.enter(1_000, for: .zero))
        #expect(told.all.isEmpty)
        admission.leave(heavy)
        await third.value
        #expect(told.all == [.zero])
        for _ in 0..<2 { admission.leave(heavy) }
        for _ in 0..<3 {
            #expect(await admission.enter(.max, for: .zero), "the heaviest has it alone")
            admission.leave(.max)
        }
    }

    @Test(
        "Whoever asks for one heavy list again and again is turned away, and the next list has its turn"
    )
    func again() async throws {
        let (admission, told) = (ReadAdmission(), Told())
        let (fat, other) = (DocumentID(high: 1, low: 1), DocumentID(high: 2, low: 2))
        #expect(await admission.enter(.max, for: fat))
        let tasks = [fat, fat, fat, fat, fat, other].map { id in
            Task(executorPreference: AtOnce.shared) {
                let isIn = await admission.enter(.max, for: id)
                told.add(isIn, id)
                if isIn { admission.leave(.max) }
            }
        }
        #expect(told.all == [nil, nil, nil, nil])
        admission.leave(.max)
        for task in tasks { await task.value }
        #expect(told.all.suffix(2) == [fat, other])
    }
}

/// The documents whose reads were admitted, in order, with nil for each read that was turned away.
private final class Told: Sendable {
    private let documents = Mutex<[DocumentID?]>([])

    var all: [DocumentID?] { documents.withLock { $0 } }

    func add(_ isRead: Bool, _ id: DocumentID) {
        documents.withLock { $0.append(isRead ? id : nil) }
    }
}

/// A document store that holds writes back until a test releases them.
private final class HoldingStore: DocumentStore {
    private let ring: MemoryDocumentStore
    private let held = Mutex<[(Submission, @Sendable ([WriteResult]) -> Void)]>([])

    init(ring: MemoryDocumentStore) { self.ring = ring }

    var count: Int { held.withLock { $0.count } }

    func release() {
        let all = held.withLock { held in
            defer { held = [] }
            return held
        }
        for (submission, then) in all { ring.write(submission, then: then) }
    }

    func read(_ document: DocumentID, _ question: ReadPayload, trace: UInt64) async -> ReadResult {
        await ring.read(document, question, trace: trace)
    }

    func write(_ submission: Submission, then: @escaping @Sendable ([WriteResult]) -> Void) {
        held.withLock { $0.append((submission, then)) }
    }
}
