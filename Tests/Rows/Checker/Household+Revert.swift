import GatewayLists
import ItemRules
import ListCRDT
import ListCommands
import MemoryStorage
import ReplicaCore
import Ring
import RowLaws

/// What the server has got, and the states to which a list can be put back.
struct ServerLog {
    var isKept = false
    private(set) var operations: [[LoggedOperation]] = [[], []]
    /// One for each sync that has brought the server an action. `time` is that of the next operation.
    private(set) var marks: [(time: UInt64, sight: Sight, known: History.Knowledge)] = []
    private var time: UInt64 = 1

    mutating func append(outboxOf device: Device) {
        guard isKept else { return }
        for list in operations.indices {
            for operation in device.store.lists[list].outbox {
                operations[list] += operation.delta.entries.map {
                    LoggedOperation(
                        dot: operation.dot, key: $0.key, author: .zero, atMilliseconds: time,
                        delta: $0.value)
                }
            }
        }
    }

    mutating func mark(_ sight: Sight, known: History.Knowledge) {
        guard isKept, marks.last?.known != known else { return }
        time += 1
        marks.append((time, sight, known))
    }
}

extension Household {
    /// The person syncs, has the server put a list back by one to three syncs, and syncs again.
    mutating func revert(by who: Int, choice: Int) throws(Violation) {
        try play(.sync(who))
        guard let mark = log.marks.dropLast(1 + choice / 2).last else { return }
        let list = Move.list(of: choice)
        let before = people[who].sight
        var device = people[who].device
        var step = History.Step(
            .revert, on: nil, by: who, day: device.day, saw: people[who].known, turned: 0)
        step.kinds = device.kinds
        step.list = list
        step.earlier = (mark.sight, mark.known)

        device.revert(list, since: mark.time, in: log.operations[list])
        self[who] = device
        people[who].known |= try history.record(step, before: before, after: people[who].sight)
        // The app undoes a revert by the server too, and earlier steps only after that.
        people[who].undos = []
        people[who].redos = []
        try play(.sync(who))
    }
}

extension Device {
    fileprivate mutating func revert(_ list: Int, since time: UInt64, in log: [LoggedOperation]) {
        var plan = RevertPlan(
            reverting: { $0.atMilliseconds >= time }, in: log, of: lists[list],
            by: Author(store.device.replica, on: today))
        plan.leaveItems(movedTo: [id(0), id(1)])
        store.wallClock += 10
        for step in plan.steps {
            _ = store.perform(step.intent, on: step.key, in: list, wallClock: store.wallClock)
        }
    }
}
