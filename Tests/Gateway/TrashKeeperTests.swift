import Accounts
import GatewayDocuments
import GatewayHTTP
import GatewaySync
import JobQueue
import ListCRDT
import Logging
import Ring
import SyncProtocol
import Synchronization
import Testing

private let day: UInt64 = 24 * 3_600 * 1_000
private let minute: UInt64 = 60 * 1_000

@Suite("A list that stays in the trash")
struct TrashKeeperTests {
    private let milk = EntryKey(.items, EntryID(high: 4, low: 4))
    private let restore = [FieldChange.set(.trashed, .bool(false))]

    @Test("It is deleted for good after 30 days, and nobody's copy brings it back")
    func deletion() async throws {
        let gateway = World()
        let (trashing, job) = try await gateway.trashedList(with: milk)
        var device = trashing
        #expect(job.options.delayMilliseconds == 30 * day)
        #expect(gateway.isOnShelf)
        let copy = try #require(device.documents[gateway.list])

        gateway.clock.withLock { $0 += 30 * day }
        #expect(
            await gateway.work(job) == .retry(reason: "closed", afterMilliseconds: 10 * minute))
        #expect(await device.sync(gateway.list, with: gateway.sync).status == .forbidden)
        #expect(!gateway.isOnShelf)
        #expect(gateway.document.entries[milk] != nil)

        gateway.clock.withLock { $0 += 10 * minute }
        #expect(await gateway.work(job) == .completed)
        #expect(await gateway.work(job) == .completed)
        #expect(gateway.document.stored.isEmpty)
        var joined = gateway.document
        joined.merge(copy.asDelta)
        #expect(joined == gateway.document)

        // A device that restored it offline keeps its copy.
        device.edit(gateway.list, .head, restore, now: gateway.now)
        #expect(await device.sync(gateway.list, with: gateway.sync).status == .forbidden)
        #expect(device.documents[gateway.list]?.entries[milk] != nil)
        var offer = device.request([gateway.list])
        (offer.documents[0].delta, offer.documents[0].isReturn) = (Delta(kind: .list), true)
        #expect(
            await gateway.sync.answer(offer, of: gateway.ada).documents
                == [.init(id: gateway.list, status: .forbidden)])
        var founder = Device(gateway.ada, replica: 12)
        founder.found(gateway.list, now: gateway.now)
        #expect(await founder.sync(gateway.list, with: gateway.sync).status == .forbidden)
    }

    @Test("An owner who restores it in the moment when it is closed has it as it was")
    func restored() async throws {
        let gateway = World()
        let (trashing, job) = try await gateway.trashedList(with: milk)
        var device = trashing
        gateway.clock.withLock { $0 += 30 * day }
        device.edit(gateway.list, .head, restore, now: gateway.now)
        _ = await gateway.work(job)
        #expect(gateway.document.role(of: gateway.ada.user) == nil)

        // Another gateway has judged this push before the list was closed.
        let delta = try #require(device.request([gateway.list]).documents[0].delta)
        let submission = Submission(
            author: gateway.ada.user, username: "ada", replica: device.replica, trace: 0,
            writes: [.init(document: gateway.list, delta: delta)])
        #expect(await gateway.ring.write(submission).map(\.status) == [.committed])
        #expect(gateway.document.role(of: gateway.ada.user) == .owner)

        gateway.clock.withLock { $0 += 10 * minute }
        #expect(await gateway.work(job) == .completed)
        #expect(gateway.document.entries[milk] != nil)
        #expect(gateway.isOnShelf)
    }

    @Test("It stays while devices may have yet to return that it was restored")
    func restoredServers() async throws {
        let gateway = World()
        let (trashing, job) = try await gateway.trashedList(with: milk)
        var device = trashing
        gateway.clock.withLock { $0 += 30 * day }
        gateway.ring.takesReturns(true)
        #expect(await gateway.work(job) == .completed)
        #expect(await device.sync(gateway.list, with: gateway.sync).status == .ok)
        #expect(gateway.jobs.withLock { $0.map(\.id) } == [job.id, job.id], "it is noted again")
    }

    @Test(
        "A person's deletion does not wait for restored servers, and no device returns the list",
        arguments: [false, true])
    func explicit(isLost: Bool) async throws {
        let gateway = World()
        var device = try await gateway.trashedList(with: milk).0
        device.edit(gateway.list, .head, restore, now: gateway.now)
        gateway.ring.takesReturns(true)
        if isLost { gateway.ring.lose(gateway.list) }
        try await gateway.trash.deleteForGood(gateway.list, by: gateway.ada)
        #expect(gateway.document.stored.isEmpty)
        #expect(isLost || !gateway.isOnShelf)

        let copy = try #require(device.documents[gateway.list])
        for state in [Delta(kind: .list), copy.asDelta] {
            var offer = device.request([gateway.list])
            offer.documents[0].delta = state
            offer.documents[0].isReturn = true
            #expect(
                await gateway.sync.answer(offer, of: gateway.ada).documents
                    == [.init(id: gateway.list, status: .forbidden)])
        }
        #expect(gateway.document.stored.isEmpty)
    }

    @Test(
        "Edits that were under way during a deletion go too, also if Redis loses the job",
        arguments: [false, true])
    func underWay(isJobLost: Bool) async throws {
        let gateway = World()
        var device = try await gateway.trashedList(with: milk).0
        device.edit(gateway.list, milk, [.set(.note, .string("late"))], now: gateway.now)
        if !isJobLost { device.edit(gateway.list, .head, restore, now: gateway.now) }
        try await gateway.trash.deleteForGood(gateway.list, by: gateway.ada)
        let delta = try #require(device.request([gateway.list]).documents[0].delta)
        let submission = Submission(
            author: gateway.ada.user, username: "ada", replica: device.replica, trace: 0,
            writes: [.init(document: gateway.list, delta: delta)])
        #expect(await gateway.ring.write(submission).map(\.status) == [.committed])
        #expect(gateway.document.entries[milk] != nil)

        if isJobLost {
            try await gateway.trash.look(at: gateway.list)
        } else {
            let job = try #require(gateway.jobs.withLock { $0.last })
            #expect(job.options.delayMilliseconds == 10 * minute)
            #expect(await gateway.work(job) == .completed)
        }
        #expect(gateway.document.stored.isEmpty)
    }

    @Test("Nobody deletes a list by returning the mark of a deletion")
    func forgedMark() async throws {
        let gateway = World()
        let device = try await gateway.trashedList(with: milk).0
        gateway.ring.takesReturns(true)
        let mark = Context(Dot(ReplicaID(rawValue: 1 << 63), 1))
        try #require(mark.hasDeletionMark)
        var offer = device.request([gateway.list])
        offer.documents[0].delta = Delta(kind: .list, entries: [], loose: mark)
        offer.documents[0].isReturn = true
        let answer = await gateway.sync.answer(offer, of: gateway.ada)
        #expect(answer.documents.map(\.status) == [.invalid])
        #expect(!gateway.document.context.hasDeletionMark)
    }
}

/// A gateway over a ring in memory, whose clock the test moves.
private final class World: Sendable {
    let ring = MemoryDocumentStore()
    let ada = Caller.test(1, "ada")
    var list: DocumentID { DocumentID(ofListBy: ada.user, random: 3) }
    let clock = Mutex<UInt64>(1_800_000_000_000)
    let jobs = Mutex<[NewJob]>([])

    var now: UInt64 { clock.withLock { $0 } }
    var document: Document { ring.document(list) ?? Document(kind: .list) }
    var isOnShelf: Bool {
        ring.document(.shelfDocument(ada.user))?.entries[EntryKey(.items, list)] != nil
    }

    private var logger: Logger { Logger(label: "test") { _ in SwiftLogNoOpLogHandler() } }
    private var library: Library {
        Library(ring: ring, rates: RequestRates(perSecond: 0)) { self.now }
    }
    private var shelves: ShelfKeeper { ShelfKeeper(library: library, logger: logger) { _ in } }
    var trash: TrashKeeper {
        TrashKeeper(library: library, shelves: shelves) { job in
            self.jobs.withLock { $0.append(job) }
        }
    }

    var sync: SyncHandler {
        let trash = trash
        let access = AccessCache(ring: ring, now: { self.now }) { await trash.note($0, $1) }
        return SyncHandler(ring: ring, access: access, logger: logger) { self.now }
    }

    func work(_ job: NewJob) async -> JobOutcome {
        guard let taken = Job(id: "1", values: [job.name, job.data, job.options.json]) else {
            return .failed(reason: "no job")
        }
        return await trash.work(taken)
    }

    /// Ada puts a list with one item and a removed one into the trash. Also returns the job that is to delete it.
    func trashedList(with item: EntryKey) async throws -> (Device, NewJob) {
        ring.takesReturns(false)
        var device = Device(ada, replica: 11)
        device.found(list, now: now)
        device.edit(list, item, [.set(.name, .string("Milk"))], now: now)
        let removed = EntryKey(.items, EntryID(high: 5, low: 5))
        for change in [.set(.name, .string("Tea")), FieldChange.removal] {
            device.edit(list, removed, [change], now: now)
        }
        device.edit(list, .head, [.set(.trashed, .bool(true))], now: now)
        for _ in 0..<2 { #expect(await device.sync(list, with: sync).status == .ok) }
        let place =
            #"{"user":"\#(ada.user.hex)","list":"\#(list.hex)","username":"ada","trace":""}"#
        let job = try #require(Job(id: "1", values: ["shelve", place]))
        #expect(await shelves.work(job) == .completed)
        let planned = jobs.withLock { $0 }
        #expect(planned.count == 1)
        return (device, try #require(planned.first))
    }
}
