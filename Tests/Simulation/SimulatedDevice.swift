internal import MemoryStorage
internal import Chaos
internal import ListCRDT
internal import ReplicaCore
internal import Ring

/// One device's copy of one list. It syncs with a gateway as `SyncMachine` says, or takes a
/// gateway's place and asks the ring itself.
struct SimulatedDevice {
    struct Read {
        let id: UInt64
        /// Everything that was acknowledged or shown to anybody when the read began.
        let floor: Context
        let until: UInt64
    }

    struct Sync {
        var exchange: Exchange
        let beganAt: UInt64
        /// Everything that was acknowledged or shown to anybody when it began.
        let floor: Context
    }

    var copy: Replica
    var machine: SyncMachine
    /// The id of the push under way.
    var push: UInt64?
    var pushCount = 0
    var read: Read?
    /// How many reads were answered.
    var answerCount = 0
    /// The request under way, how many there were, and how many syncs have left trouble.
    var sync: Sync?
    var syncCount = 0
    var troubleCount = 0

    /// - Parameter document: the list as everybody has it at the beginning.
    init(_ user: UserID, replica: ReplicaID, list: DocumentID, document: Document, seed: UInt64) {
        var store = MemoryStore(user, replica: replica, lists: [list])
        store.join(document.asDelta, into: 0)
        copy = Replica(store)
        machine = SyncMachine(SyncLimits(), seed: seed)
    }

    var replica: ReplicaID { copy.store.device.replica }
    var document: Document { copy.store.lists[0].document }
    var standing: Standing { copy.store.lists[0].standing }
    var isSettled: Bool { copy.isSettled }
    /// All that was done here. `madeAt` is the number of the step.
    var operations: [Operation] { copy.acknowledged[0] + copy.waiting[0].map(\.operation) }

    /// Does what a person wants. Whoever sees no item adds one instead.
    mutating func edit(_ edit: Step.Edit, item: Int, step: Int, now: UInt64) -> Operation? {
        let items = document.entries.keys.filter { $0.collection == .items }
        let dot = copy.store.nextDot(0)
        let isAdded = edit == .add || items.isEmpty
        let key = isAdded ? EntryKey(.items, EntryID(dot: dot)) : items[item % items.count]
        let (act, changes) = (isAdded ? .add : edit).meaning(in: step)
        return copy.act(act, on: key, in: 0, changes, wallClock: now, at: step)
    }

    /// All operations that wait, joined for a router, and the step of the first.
    func pendingWrite(now: UInt64) -> (payload: WritePayload, step: Int)? {
        guard let first = copy.waiting[0].first else { return nil }
        var pending = Delta(kind: .list)
        for operation in copy.store.lists[0].outbox { pending.merge(operation.delta) }
        let operations = LoggedOperation.operations(
            of: replica, in: pending, author: .zero, atMilliseconds: now)
        return (WritePayload(kind: .list, operations: operations), first.operation.madeAt)
    }

    /// Learns what the ring has. Returns the operations that are acknowledged by this.
    mutating func acknowledge(_ context: Context) -> Context { copy.acknowledge(context, of: 0) }

    mutating func merge(_ delta: Delta) { copy.store.join(delta, into: 0) }
}

extension Step.Edit {
    fileprivate func meaning(in step: Int) -> (Act, [FieldChange]) {
        let name = "i\(step)"
        return switch self {
        case .add: (.add(name: name), [.set(.name, .string(name)), .setTarget(.quantity, 5)])
        case .rename: (.rename(name), [.set(.name, .string(name))])
        case .check: (.check(true), [.set(.checked, .bool(true))])
        case .acquire: (.acquire(1), [.add(.quantity, 1)])
        case .remove: step % 3 == 0 ? (.delete, []) : (.remove, [.removal])
        }
    }
}
