internal import MemoryStorage
internal import Foundation
internal import ListCRDT
internal import ReplicaCore
internal import SyncProtocol
internal import TestStack
internal import TestSupport

/// A simulated device with some lists. It edits all the time, whether it can reach the server or
/// not, and syncs as `SyncMachine` says.
actor Device {
    struct Habits: Sendable {
        var editsPerSecond = 25.0
        /// The pause between the end of a sync and the next one.
        var pauseMilliseconds = 120...240
    }

    nonisolated let number: Int
    let person: String
    private let wire: Wire
    private let pulse: Pulse
    private let habits: Habits
    private var token: String
    private var replica: Replica
    private var machine: SyncMachine
    private var sessions: [SessionWatch]
    private var editor: RandomEditor
    private var random: SeededRandom
    private var isEditing = false
    private var isResting = false
    /// The error of the device's clock.
    private var skewMilliseconds = 0
    private var cut: Wire.Cut?

    init(
        number: Int, person: Person, lists: [DocumentID], seed: UInt64, habits: Habits, wire: Wire,
        pulse: Pulse
    ) {
        self.number = number
        self.person = person.name
        token = person.token
        self.wire = wire
        self.pulse = pulse
        self.habits = habits
        random = SeededRandom(seed: seed)
        editor = RandomEditor(seed: random.next())
        let id = ReplicaID(of: person.id, random: .random(in: .min ... .max))
        replica = Replica(MemoryStore(person.id, replica: id, lists: lists))
        sessions = lists.map { _ in
            SessionWatch(owner: "device \(number) (\(id.hex.prefix(8)))", replica: id)
        }
        var limits = SyncLimits()
        (limits.requestsInFlight, limits.longestPause) = (1, 2_000)
        machine = SyncMachine(limits, seed: random.next())
    }

    // MARK: - Faults

    func setEditing(_ isEditing: Bool) { self.isEditing = isEditing }
    /// A device that rests neither pushes nor reads.
    func setResting(_ isResting: Bool) { self.isResting = isResting }
    func cutPushes(_ place: Wire.Cut?) { cut = place }

    /// Also edits by that clock at once. Otherwise the answer to an earlier edit may tell the device
    /// the right time first, and no operation would get a wrong one.
    func skewClock(milliseconds: Int) {
        skewMilliseconds = milliseconds
        addItems()
    }

    // MARK: - State

    var isSettled: Bool { replica.isSettled }
    var pending: Int { replica.pending }

    func documents() -> [DocumentID: Document] {
        Dictionary(replica.store.lists.map { ($0.standing.id, $0.document) }) { $1 }
    }

    /// The operations acknowledged since the last call, by list.
    func takeReports() -> [DocumentID: [Operation]] {
        var reports: [DocumentID: [Operation]] = [:]
        for (list, id) in replica.store.ids.enumerated() {
            reports[id] = replica.takeReport(of: list)
        }
        return reports
    }

    func takeViolations() -> [Violation] {
        sessions.indices.flatMap { sessions[$0].takeViolations() }
    }

    // MARK: - Editing and syncing

    /// Edits and syncs until the task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.edit() }
            group.addTask { await self.syncOn() }
        }
    }

    private func edit() async {
        var due = 0.0
        var last = ContinuousClock.now
        while (try? await Task.sleep(for: .milliseconds(80))) != nil {
            let seconds = Double(Pulse.milliseconds(last.duration(to: .now))) / 1_000
            last = .now
            guard isEditing else { continue }
            due = min(due + seconds * habits.editsPerSecond, habits.editsPerSecond)
            while due >= 1 {
                due -= 1
                let index = Int.random(in: sessions.indices, using: &random)
                editor.edit(index, of: &replica, now: wallClock, at: pulse.moment)
            }
        }
    }

    /// Adds one item to each list.
    func addItems() {
        for index in sessions.indices {
            editor.add("item of \(number)", to: index, of: &replica, wallClock, pulse.moment)
        }
    }

    private func syncOn() async {
        while !Task.isCancelled {
            let pause = isResting ? habits.pauseMilliseconds.upperBound : await sync()
            try? await Task.sleep(for: .milliseconds(pause))
        }
    }

    /// Syncs once. Returns how many milliseconds to wait before the next time.
    func sync() async -> Int {
        machine.want(replica.store.ids, now: moment)
        while !isResting, !Task.isCancelled {
            switch machine.next(now: moment) {
            case .exchange(let planned):
                await exchange(replica.store.pack(planned, wallClock: wallClock))
            // Another task syncs.
            case .wait: return habits.pauseMilliseconds.lowerBound
            case .finish(.complete, _):
                return Int.random(in: habits.pauseMilliseconds, using: &random)
            case .finish(_, let retryAt):
                pulse.count { $0.setbacks += 1 }
                return max(0, Int(clamping: retryAt) - pulse.moment)
            }
        }
        return 0
    }

    private func exchange(_ packed: Exchange) async {
        guard machine.packed(packed) else { return }
        if let cut, packed.request.documents.contains(where: { $0.delta != nil }) {
            wire.cut(packed.request, token: token, cut)
            pulse.count { $0.cuts += 1 }
            self.cut = nil
            return machine.failed(packed, .unreachable, now: moment)
        }
        do { take(try await wire.sync(packed.request, token: token), to: packed) } catch {
            let failure = error as? SyncMachine.Failure ?? .refused
            if failure == .refused { pulse.report(.refused("device \(number): \(error)")) }
            if failure == .unauthorised { token = (try? await wire.token(of: person)) ?? token }
            machine.failed(packed, failure, now: moment)
        }
    }

    private func take(_ response: SyncResponse, to packed: Exchange) {
        var exchange = packed
        let writes = replica.take(response, to: &exchange, wallClock: wallClock, at: pulse.moment)
        machine.stored(exchange, now: moment)
        for answer in response.documents {
            guard let list = replica.store.ids.firstIndex(of: answer.id) else { continue }
            switch answer.status {
            // An answer that makes the device ask for the whole list is not merged.
            case .ok where replica.store.lists[list].standing.replay == nil:
                sessions[list].heard(
                    answer.context, has: replica.store.lists[list].document.context)
            case .ok, .notConfirmed, .staleReplica: break
            case .clockAhead: pulse.count { $0.clockAhead += 1 }
            case .forbidden, .gone, .invalid:
                pulse.report(.refused("device \(number) was told \(answer.status.name)"))
            }
        }
        if writes.deliveredCount > 0 { pulse.beat(number, acknowledged: writes.deliveredCount) }
    }

    private var moment: UInt64 { UInt64(pulse.moment) }

    /// The device's own clock, in milliseconds since 1970.
    private var wallClock: UInt64 {
        UInt64(Int(Date().timeIntervalSince1970 * 1_000) + skewMilliseconds)
    }
}
