import Chaos
import ListCRDT

/// A history of one list on two devices, told step by step in a test.
struct Story {
    struct Holder {
        let replica: ReplicaID
        var document = Document(kind: .list)
        var counter: UInt64 = 0
    }

    private var copies: [Int: Holder] = [
        1: Holder(replica: ReplicaID(rawValue: 1)), 2: Holder(replica: ReplicaID(rawValue: 2)),
    ]
    private(set) var operations: [Operation] = []
    private var time: UInt64 = 0

    var history: ListHistory { ListHistory(name: "a list", operations: operations) }

    @discardableResult
    mutating func add(_ name: String, by device: Int, acknowledged: Bool = true) -> EntryKey {
        let holder = copies[device]
        let dot = Dot(holder?.replica ?? ReplicaID(rawValue: 0), (holder?.counter ?? 0) + 1)
        let key = EntryKey(.items, EntryID(dot: dot))
        act(.add(name: name), on: key, by: device, acknowledged: acknowledged)
        return key
    }

    mutating func act(_ act: Act, on key: EntryKey, by device: Int, acknowledged: Bool = true) {
        guard var holder = copies[device] else { return }
        holder.counter += 1
        time += 1 << 16
        let dot = Dot(holder.replica, holder.counter)
        let stamp = Stamp(time: time, replica: holder.replica)
        let seen = holder.document.context
        let changes: [FieldChange] =
            switch act {
            case .add(let name): [.set(.name, .string(name)), .setTarget(.quantity, 5)]
            case .rename(let name): [.set(.name, .string(name))]
            case .check(let isChecked): [.set(.checked, .bool(isChecked))]
            case .acquire(let amount): [.add(.quantity, amount)]
            case .remove: [.removal]
            case .move, .delete: []
            }
        let delta =
            act == .delete
            ? holder.document.remove(key, dot: dot)
            : holder.document.editCounting(key, changes, dot: dot, stamp: stamp)
        operations.append(
            Operation(
                dot: dot, key: key, act: act, seen: seen, acknowledgedAt: acknowledged ? 1 : nil,
                delta: delta))
        copies[device] = holder
    }

    func document(_ device: Int) -> Document { copies[device]?.document ?? Document(kind: .list) }

    /// Delivers all operations so far to these devices.
    mutating func exchange(to devices: [Int] = [1, 2]) {
        for operation in operations {
            for device in devices {
                if let delta = operation.delta { copies[device]?.document.merge(delta) }
            }
        }
    }

    /// Checks the devices' present copies, with complete copies on these homes.
    func check(_ homes: [String]) -> [Violation] {
        check(homes: homes.map { ($0, history.reference) })
    }

    func check(homes: [(String, Document)]) -> [Violation] {
        let devices = copies.sorted { $0.key < $1.key }.map {
            Copy(.device($0.key), $0.value.document)
        }
        return Checker(history).violations(of: devices + homes.map { Copy(.home($0.0), $0.1) })
    }
}
