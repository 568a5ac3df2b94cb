internal import Accounts
internal import GatewayDocuments
internal import GatewayHTTP
internal import GatewayLists
internal import GatewaySync
internal import JobQueue
internal import ListCRDT
internal import Logging
internal import Ring
internal import ShardStore
internal import SyncProtocol
internal import Synchronization
internal import TestSupport

/// A gateway and its trash jobs over one shard, all of it the production code. It answers at once.
final class SimulatedServer {
    static let day: UInt64 = 24 * 3_600 * 1_000

    let shard = LoneShard()
    /// The callers who have no account.
    var guests: [UserID: Caller] = [:]
    private var gateway: Gateway
    /// That of the gateway, which changes members.
    private var replica = ReplicaID(rawValue: ReplicaScope.members.ids.lowerBound)
    private var restarts: UInt64 = 0

    private struct Gateway {
        let sync: SyncHandler
        let access: AccessCache
        let trash: TrashKeeper
        let library: Library
        let copies: OfferedCopies
    }

    init() { gateway = Self.gateway(over: shard, restarts: 0) }

    private static func gateway(over shard: LoneShard, restarts: UInt64) -> Gateway {
        let logger = Logger(label: "gateway") { _ in SwiftLogNoOpLogHandler() }
        let now: @Sendable () -> UInt64 = { shard.now + shard.gatewayAhead }
        let drawn = Slot<UInt64>()
        let replica = GatewayReplica { ids in
            drawn.value.withLock { last in
                let next = (last ?? restarts << 16) + 1
                last = next
                return ids.upperBound - next
            }
        }
        let library = Library(
            ring: shard, rates: RequestRates(perSecond: 0), replica: replica, now: now)
        let shelves = ShelfKeeper(library: library, logger: logger) { _ in }
        let trash = TrashKeeper(
            library: library, shelves: shelves,
            add: { shard.plan($0, in: $0.options.delayMilliseconds) })
        let access = AccessCache(ring: shard, now: now)
        var sync = SyncHandler(
            ring: shard, access: access, logger: logger, executor: AtOnce.shared, now: now)
        let copies = OfferedCopies(library: library, shelves: shelves)
        sync.copies = copies
        return Gateway(sync: sync, access: access, trash: trash, library: library, copies: copies)
    }

    func caller(_ user: UserID) -> Caller { guests[user] ?? Caller(user: user, username: user.hex) }

    /// As a route of the HTTP API or of CalDAV does.
    func edit(
        _ list: DocumentID, at key: EntryKey, by user: UserID,
        _ change: @escaping @Sendable (inout DocumentEdit) throws -> Void
    ) throws {
        let library = gateway.library
        let caller = caller(user)
        try atOnceThrowing {
            _ = try await library.edit(list, at: key, reading: .whole, by: caller, change)
        }
        gateway.access.forget(list)
    }

    /// Returns how many copies have waited for the owner.
    func acceptCopies(as user: UserID) throws -> Int {
        let copies = gateway.copies
        let owner = caller(user)
        return try atOnceThrowing {
            let waiting = try await copies.waiting(for: owner)
            for copy in waiting { try await copies.accept(copy.id, by: owner) }
            return waiting.count
        }
    }

    /// Both go through their bytes.
    func answer(_ request: SyncRequest, of user: UserID) throws -> SyncResponse {
        let (received, sync) = (try SyncRequest(decoding: request.encoded()), gateway.sync)
        let caller = caller(user)
        // The token of a guest is refused while their link does not work.
        if let guest = caller.guest, shard.document(guest.list).role(of: caller) == nil {
            return SyncResponse(
                serverTimeMilliseconds: shard.now,
                documents: request.documents.map { .init(id: $0.id, status: .forbidden) })
        }
        let response = try atOnce {
            await withCheckedContinuation { done in
                sync.answer(received, of: caller) {
                    done.resume(returning: $0)
                }
            }
        }
        return try SyncResponse(decoding: response.encoded())
    }

    /// As the HTTP API does. Nil removes the member.
    func give(_ role: Role?, to user: UserID, in list: DocumentID) {
        var document = shard.document(list)
        let (key, dot) = (
            EntryKey(.members, user), Dot(replica, document.context.highest(of: replica) + 1)
        )
        let stamp = Stamp(time: shard.now << 16, replica: replica)
        let delta =
            role.map {
                document.edit(
                    key, [.set(.role, .int($0.rawValue)), .set(.memberName, .string(user.hex))],
                    dot: dot, stamp: stamp)
            } ?? document.remove(key, dot: dot)
        guard !delta.isEmpty else { return }
        let write = Submission.Write(document: list, delta: delta)
        shard.write(
            Submission(
                author: user, username: user.hex, replica: replica, trace: 0, writes: [write])
        ) { _ in }
        gateway.access.forget(list)
    }

    /// Lets time pass, after the daily look at the trash.
    func wait(_ milliseconds: UInt64, with lists: [DocumentID]) throws {
        let (trash, shard) = (gateway.trash, shard)
        try atOnce {
            for list in lists { await trash.note(list, shard.document(list)) }
            shard.now += milliseconds
            for planned in shard.takeDueJobs() {
                guard let job = Job(id: "1", values: [planned.name, planned.data]),
                    case .retry(_, let pause) = await trash.work(job)
                else { continue }
                shard.plan(planned, in: pause ?? 0)
            }
        }
        gateway.access.forgetAll()
    }

    /// As the daily upkeep. Returns the names of the items whose entries it has deleted or listed again.
    func compact(_ lists: [DocumentID]) throws -> [String] {
        let compactor = ListCompactor(library: gateway.library)
        return try lists.flatMap { list -> [String] in
            let before = shard.document(list).hidden
            _ = try atOnceThrowing { try await compactor.compact(list) }
            gateway.access.forgetAll()
            let after = shard.document(list).hidden
            return before.filter { after[$0.key] == nil }.compactMap { $0.value.shown[.name]?.text }
        }
    }

    /// As `larder restore`, after which the services start again.
    func restore(_ backup: ShardTables) {
        shard.restore(backup)
        restarts += 1
        gateway = Self.gateway(over: shard, restarts: restarts)
        replica = ReplicaID(rawValue: replica.rawValue + 1)
    }

    @discardableResult
    private func atOnce<Value: Sendable>(_ body: @escaping @Sendable () async -> Value) throws
        -> Value
    {
        let slot = Slot<Value>()
        Task(executorPreference: AtOnce.shared) {
            let value = await body()
            slot.value.withLock { $0 = value }
        }
        guard let value = slot.value.withLock({ $0 }) else {
            throw Broken("the server does not answer")
        }
        return value
    }

    private func atOnceThrowing<Value: Sendable>(
        _ body: @escaping @Sendable () async throws -> Value
    ) throws -> Value {
        let result: Result<Value, any Error> = try atOnce {
            do { return .success(try await body()) } catch { return .failure(error) }
        }
        return try result.get()
    }

    private final class Slot<Value: Sendable>: Sendable {
        let value = Mutex<Value?>(nil)
    }
}

/// What the gateway takes for the ring.
final class LoneShard: DocumentStore {
    /// The ring does not confirm writes, and may have stored them all the same.
    enum Doubt { case stored, lost }

    private struct State {
        let schema: ShardSchemaTwin
        var twin: ShardTwin
        var now = Simulator.start
        var gatewayAhead: UInt64 = 0
        var doubt: Doubt?
        var jobs: [(job: NewJob, at: UInt64)] = []

        init() {
            schema = ShardSchemaTwin()
            twin = ShardTwin(schema, knownBatch: 0, isFounded: false, now: now)
        }
    }

    private let state = Mutex(State())

    var now: UInt64 {
        get { state.withLock { $0.now } }
        set { state.withLock { $0.now = newValue } }
    }
    /// By how many milliseconds the gateway's clock is wrong.
    var gatewayAhead: UInt64 {
        get { state.withLock { $0.gatewayAhead } }
        set { state.withLock { $0.gatewayAhead = newValue } }
    }
    var backup: ShardTables { state.withLock { $0.schema.tables } }

    func doubt(_ doubt: Doubt?) { state.withLock { $0.doubt = doubt } }
    func document(_ id: DocumentID) -> Document { backup.document(id) }
    var takesReturns: Bool { state.withLock { $0.twin.takesReturns(now: $0.now) } }

    func restore(_ backup: ShardTables) {
        state.withLock { state in
            state.schema.tables = backup
            state.schema.tables.markRestored(now: state.now)
            _ = state.twin.takeOver(knownBatch: 0, now: state.now)
        }
    }

    func plan(_ job: NewJob, in milliseconds: UInt64) {
        state.withLock { $0.jobs.append((job, $0.now + milliseconds)) }
    }

    func takeDueJobs() -> [NewJob] {
        state.withLock { state in
            let (jobs, now) = (state.jobs, state.now)
            state.jobs.removeAll { $0.at <= now }
            return jobs.filter { $0.at <= now }.map(\.job)
        }
    }

    func read(_ document: DocumentID, _ question: ReadPayload, trace: UInt64) async -> ReadResult {
        state.withLock {
            (try? $0.twin.fetch(FetchRequest(document: document, question: question)))
                ?? ReadResult(.unreachable)
        }
    }

    func write(_ submission: Submission, then: @escaping @Sendable ([WriteResult]) -> Void) {
        let results = state.withLock { state in
            submission.writes.map { write in
                guard state.doubt != .lost else { return WriteResult(.unconfirmed) }
                guard !write.isReturn || state.twin.takesReturns(now: state.now) else {
                    return WriteResult(.refused)
                }
                let payload = submission.payload(of: write, atMilliseconds: state.now)
                let result = try? state.twin.apply([
                    ApplyRequest(document: write.document, payload: payload)
                ]).first
                return state.doubt == nil
                    ? result ?? WriteResult(.unconfirmed) : WriteResult(.unconfirmed)
            }
        }
        then(results)
    }
}
