internal import Chaos
internal import HeapModule
internal import ListCRDT
internal import Ring
internal import RingRouter
internal import TestSupport

/// Plays one schedule: devices, routers and shards exchange messages over a simulated network, by a
/// simulated clock. The same schedule gives the same history, in every process.
///
/// It ends at the first violation. The promises are checked where they are made: an acknowledgement
/// and an answer when a router sends them, a device's session when the device hears of them, and
/// the copies when everything has healed.
final class Simulator {
    enum Event {
        case step(Step)
        case heal
        case arrival(Message)
        /// A router's alarm is due.
        case tick(router: Int)
        case commit(shard: Int, Ownership, batch: Int)
        /// A new worker begins.
        case arrive
        /// A worker that stood still goes on.
        case wake(worker: Int)
        /// A worker looks which shards it is to take or give back.
        case lookAtRing(worker: Int)
        /// All workers do so soon.
        case stir
        /// A worker has the lease of a shard, and takes it over.
        case takeOver(shard: Int, worker: Int)
        /// A worker looks after its tables.
        case inspect(shard: Int)
        /// It is a router's turn to survey the ring.
        case survey(router: Int)
        /// Routers learn which shards have no owner.
        case look
        /// The same, regularly while the ring changes.
        case lookAgain
        case resumeChange
        /// An operator looks what to do about a dead server.
        case operate
        /// A backup reads its next shard.
        case dump
        /// A device sends again what waits, unless another push than this is under way.
        case push(device: Int, list: Int, unless: UInt64)
        /// A device syncs, unless it has done so since it has synced so many times.
        case sync(device: Int, list: Int, after: Int)
        /// A device's gateway waits no longer for an answer of the ring.
        case expire(device: Int, question: UInt64)
    }

    private struct Alarm: Comparable {
        let at: UInt64
        /// Events of the same time happen in the order in which they were planned.
        let number: UInt64
        let event: Event
        static func < (left: Alarm, right: Alarm) -> Bool {
            (left.at, left.number) < (right.at, right.number)
        }
        static func == (left: Alarm, right: Alarm) -> Bool { left.number == right.number }
    }

    /// A router's core, and when it is to be woken.
    final class Router {
        var core: RouterCore
        var tickAt = UInt64.max
        init(_ core: consuming RouterCore) { self.core = core }
    }

    /// Any time long after 1970.
    static let start: UInt64 = 1 << 40

    var ring: RingLayout
    var changes: Changes
    let schedule: Schedule
    let bug: Bug?
    var network: Network
    var trace: Trace
    var routers: [Router] = []
    let shards: [SimulatedShard]
    /// All that ever were.
    var workers: [SimulatedWorker] = []
    /// Until then nobody takes a lease that Redis may only have forgotten.
    var leasesPausedUntil: UInt64 = 0
    /// A gateway for each device, if all servers lose data in this history. In all others, devices
    /// ask the routers themselves.
    let gateways: [SimulatedGateway]
    /// Each list before the history. Gateways need to know who may edit it.
    let beginning: Document
    /// The copies of each device, one for each list.
    var devices: [[SimulatedDevice]]
    /// Of each list, everything that was acknowledged to a device or shown to one.
    var known: [Context]
    /// By how many milliseconds the clock of each device is wrong.
    var clocks = [0, 1_700, 3_400]
    /// Messages that were sent before this time never arrive.
    var redisEmptiedAt: UInt64 = 0
    /// Whether all servers have lost data, and devices may still have to give it back. Until then
    /// nobody can demand to see it.
    var haveLostData = false
    /// The server that has died, and when it answers again.
    var death: (server: ServerID, until: UInt64)?
    /// For how long injected faults may have kept each shard from answering, by its number.
    var disturbedMilliseconds: [Int: UInt64] = [:]
    /// When the faults ended.
    var healedAt: UInt64 = 0
    /// What each push contains, by its id.
    var pushed: [UInt64: Context] = [:]
    private(set) var violations: [Violation] = []
    private(set) var now = Simulator.start
    private var alarms = Heap<Alarm>()
    private var alarmCount: UInt64 = 0
    private var identifiers: UInt64 = 0

    init(_ schedule: Schedule, on ring: RingLayout, bug: Bug? = nil, isTold: Bool = false) {
        let isRestored = schedule.restoresAll
        let whole = isRestored ? ring.founded(by: Self.people[0]) : ring
        self.ring = schedule.changesRing && !schedule.movesAllPartitions ? whole.sparse : whole
        changes = Changes(self.ring)
        gateways = isRestored ? Self.people.map { SimulatedGateway(of: $0) } : []
        let beginning = isRestored ? Self.foundedList : Document(kind: .list)
        self.beginning = beginning
        self.schedule = schedule
        self.bug = bug
        network = Network(seed: schedule.seed)
        trace = Trace(isTold: isTold)
        shards = ring.shards.map { _ in SimulatedShard() }
        devices = (0..<Schedule.deviceCount).map { device in
            let replica =
                isRestored
                ? ReplicaID(of: Self.people[device], random: 0)
                : ReplicaID(rawValue: UInt64(device) + 1)
            return whole.lists.map {
                SimulatedDevice(
                    Self.people[device], replica: replica, list: $0, document: beginning,
                    seed: schedule.seed &+ UInt64(device) << 32)
            }
        }
        known = ring.lists.map { _ in beginning.context }
        for router in 0..<Schedule.routerCount { routers.append(started(router)) }
        beginWorkers()
        if isRestored { foundLists() }
    }

    var milliseconds: UInt64 { now - Simulator.start }

    func takeID() -> UInt64 {
        identifiers += 1
        return identifiers
    }

    /// A router that has just started and has read the placement.
    func started(_ number: Int) -> Router {
        // Ids of questions decide which shard is asked first, so they differ from seed to seed.
        var dice = SeededRandom(seed: schedule.seed ^ (takeID() << 32))
        let configuration = bug?.configuration(ofRouter: number) ?? .standard
        let patience =
            schedule.hasDeath ? Self.silenceMilliseconds : RingChange.patienceMilliseconds
        let router = Router(
            RouterCore(
                configuration: configuration, firstID: dice.next() >> 2,
                patienceMilliseconds: bug == .endlessPatience
                    ? .max : bug == .noPatience ? 1 : patience
            ) { [bug] in
                bug?.successor(of: $0) ?? $0.advanced()
            })
        _ = router.core.handle(.placement(changes.published ?? changes.decided[0]), now: now)
        return router
    }

    // MARK: - Time

    func plan(_ event: Event, in milliseconds: UInt64) {
        alarmCount += 1
        alarms.insert(Alarm(at: now + milliseconds, number: alarmCount, event: event))
    }

    /// Lets everything happen that is planned and that follows from it. Returns false if it did not
    /// come to an end, or if a promise was broken.
    func run(forMilliseconds limit: UInt64) -> Bool {
        let end = now + limit
        while violations.isEmpty, let next = alarms.popMin() {
            guard next.at <= end else { return false }
            now = next.at
            happen(next.event)
        }
        return violations.isEmpty
    }

    private func happen(_ event: Event) {
        switch event {
        case .step(let step): take(step)
        case .heal: heal()
        case .arrival(let message): arrive(message)
        case .tick(let router):
            guard routers[router].tickAt == now else { return }
            routers[router].tickAt = .max
            feed(.tick, to: router)
        case .commit(let shard, let owner, let batch): commit(shard, owner, batch)
        case .arrive:
            arrive()
            stirWorkers()
        case .wake(let worker): wake(workers[worker])
        case .lookAtRing(let worker): lookAtRing(worker)
        case .stir: stirWorkers()
        case .takeOver(let shard, let worker): takeOver(shard, by: workers[worker])
        case .inspect(let shard): inspect(shard)
        case .survey(let router): feed(.survey, to: router)
        case .look: look()
        case .lookAgain: lookAgain()
        case .resumeChange: steer(ChangeRequest.resume)
        case .operate: operate()
        case .dump: dumpNext()
        case .push(let device, let list, let other):
            let current = devices[device][list].push
            if current == nil || current == other { push(device, list) }
        case .sync(let device, let list, let count):
            if devices[device][list].syncCount == count { sync(device, list) }
        case .expire(let device, let question): answer(nil, to: question, of: device)
        }
    }

    private func look() {
        let absent = (changes.published ?? ring.table).shards.map(\.id).filter {
            shards[ring.number(of: $0)].lease.holder(at: now) == nil
        }
        for router in routers.indices { feed(.absent(Set(absent)), to: router) }
        lookAtChanges()
        // They stop asking a shard that stays without an owner.
        if !absent.isEmpty, !changes.isLookPlanned { plan(.look, in: Self.routerLookMilliseconds) }
        takeTurn()
    }

    // MARK: - What is seen

    func tell(_ line: @autoclosure () -> String) { trace.tell(milliseconds, line()) }

    func report(_ violation: Violation) {
        violations.append(violation)
        tell("BROKEN  \(violation)")
    }
}
