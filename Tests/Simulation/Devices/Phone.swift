internal import Chaos
internal import ItemRules
internal import ListCRDT
internal import ReplicaCore
internal import RowChecker
internal import SyncProtocol

/// What a device with two lists stores. Its edits, moves and mending are those of the checker of
/// rows. A copy of the value is a backup, or a clone.
struct Phone {
    var store: MemoryStore
    /// By how much its clock is ahead.
    var skewMilliseconds: UInt64 = 0
    private var hands: RowChecker.Device

    init(_ person: Int, lists: [DocumentID]) {
        let user = Simulator.people[person]
        store = MemoryStore(user, replica: ReplicaID(of: user, random: 0), lists: lists)
        hands = RowChecker.Device(person, milliseconds: 0)
        hands.ids = lists
    }

    var departures: [RowChecker.Device.Departure] { hands.departures }

    /// A device that sees what is stored. Pass it to `keep` afterwards.
    func hands(now: UInt64) -> RowChecker.Device {
        var hands = hands
        hands.lists = store.lists.map(\.document)
        hands.counters = store.lists.map(\.standing.counter)
        hands.isMendable = store.lists.indices.map { store.stored($0).isMendable }
        (hands.clock, hands.orders) = (store.device.clock, [])
        hands.milliseconds = store.device.now(wallClock: now + skewMilliseconds)
        return hands
    }

    /// Stores what it has done, and returns the lists that it has edited.
    @discardableResult
    mutating func keep(_ used: RowChecker.Device, now: UInt64) -> [DocumentID] {
        hands = used
        return (used.orders ?? []).compactMap { order in
            let intent =
                order.changes.map(Intent.change) ?? order.asOf.map(Intent.removeAsOf) ?? .remove
            let made = store.perform(
                intent, on: order.key, in: order.list, wallClock: now + skewMilliseconds)
            return made.map { _ in store.ids[order.list] }
        }
    }

    struct Stored {
        let writes: SyncWrites
        var edited: [DocumentID] = []
        /// The names of moved items that are shown again.
        var stayed: [String] = []
    }

    /// Stores an answer, ends moves and mends, in one transaction.
    mutating func take(_ response: SyncResponse, to exchange: inout Exchange, now: UInt64) -> Stored
    {
        var stored = Stored(
            writes: store.store(
                response, to: &exchange, wallClock: now + skewMilliseconds,
                random: UInt32(truncatingIfNeeded: now)))
        var hands = hands(now: now)
        for var departure in hands.departures.take() {
            let (source, target) = (store.stored(departure.list), store.stored(1 - departure.list))
            let write = stored.writes.documents.first { $0.standing.id == target.standing.id }
            let sequence = write?.removed.first { $0.dot == departure.copy }?.sequence
            departure.copy =
                write?.redone?.operations.first { $0.sequence == sequence }?.dot ?? departure.copy
            let isWaiting = store.lists[1 - departure.list].outbox.contains {
                $0.dot == departure.copy
            }
            let ending = MoveEnding(
                copies: [departure.copy], areWaiting: isWaiting, from: source, to: target)
            guard write?.endsMoves == true, ending != .underWay else {
                hands.departures.append(departure)
                continue
            }
            if ending != .arrived { stored.stayed.append(departure.wish.draft.name) }
            if source.mayEdit { hands.end(departure, hasArrived: ending == .arrived) }
        }
        stored.edited = keep(hands, now: now)
        hands = self.hands(now: now)
        hands.mend()
        stored.edited += keep(hands, now: now)
        return stored
    }
}

extension Array {
    /// Leaves it empty.
    fileprivate mutating func take() -> Self {
        defer { self = [] }
        return self
    }
}
