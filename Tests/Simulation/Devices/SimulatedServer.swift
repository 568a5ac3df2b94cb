internal import Accounts
internal import GatewayDocuments
internal import GatewayHTTP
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
    private var gateway: (sync: SyncHandler, access: AccessCache, trash: TrashKeeper)
    /// That of the gateway, which changes members.
    private var replica = ReplicaID(rawValue: ReplicaID.ofServers.lowerBound)

    init() { gateway = Self.gateway(over: shard) }

    private static func gateway(over shard: LoneShard) -> (SyncHandler, AccessCache, TrashKeeper) {
        let logger = Logger(label: "gateway") { _ in SwiftLogNoOpLogHandler() }
        let now: @Sendable () -> UInt64 = { shard.now + shard.gatewayAhead }
        let library = Library(ring: shard, rates: RequestRates(perSecond: 0), now: now)
        let trash = TrashKeeper(
            library: library, shelves: ShelfKeeper(library: library, logger: logger) { _ in },
            add: { shard.plan($0, in: $0.options.delayMilliseconds) })
        let access = AccessCache(ring: shard, now: now)
        let sync = SyncHandler(
            ring: shard, access: access, logger: logger, executor: AtOnce.shared, now: now)
        return (sync, access, trash)
    }

    /// Both go through their bytes.
    func answer(_ request: SyncRequest, of user: UserID) throws -> SyncResponse {
        let (received, sync) = (try SyncRequest(decoding: request.encoded()), gateway.sync)
        let response = try atOnce {
            await withCheckedContinuation { done in
                sync.answer(received, of: Caller(user: user, username: user.hex)) {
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

    /// As `larder restore`, after which the services start again.
    func restore(_ backup: ShardTables) {
        shard.restore(backup)
        gateway = Self.gateway(over: shard)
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
