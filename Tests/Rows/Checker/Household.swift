import MemoryStorage
import ListCommands
import ItemRules
import ListCRDT
import PlainText
import ReplicaCore
package import RowLaws

package enum Move: Equatable, Sendable {
    /// For an action on a whole list, `row` is a number that selects the list and what else there is
    /// to choose.
    case act(Int, Action, row: Int = 0)
    case sync(Int)
    /// All are online, and mend at the same time.
    case meet
    /// So many days pass for the clocks, and the gateway compacts both lists.
    case wait(days: Int)
    /// These three are those of the last person, if they have a CalDAV client or use the JSON API.
    case fetch
    case request(Action, row: Int = 0, sendsETag: Bool = false)
    case call(Action, row: Int = 0)

    static func list(of choice: Int) -> Int { choice % 2 }
}

/// People with a device each, their server, and the history by which they are judged.
package struct Household {
    struct Person {
        typealias Step = (bit: History.Knowledge, undo: UndoStep)

        var device: Device
        var rows: Device.Rows = []
        var sight: Sight = []
        var known: History.Knowledge = 0
        var undos: [Step] = []
        var redos: [Step] = []

        mutating func look() {
            rows = device.rows
            sight = device.sight(of: rows)
        }

        func can(_ action: Action, row: Int) -> Bool {
            switch action {
            case .undo: !undos.isEmpty
            case .redo: !redos.isEmpty
            case .clear: sight.contains { $0.line.state == .done }
            case .forget, .merge, .editProduct: Products(of: device.lists[0]).named("eggs") != nil
            case .nextDay: sight.contains { $0.line.repeats }
            case .addSix, .paste: device.kinds[0].hasAmounts
            case .startAgain:
                sight.contains { $0.line.list == Move.list(of: row) && $0.line.hasProgress }
            case .changeKind, .revert: device.kinds[0] != .none
            default: !action.needsRow || row < sight.count && action.applies(to: sight[row])
            }
        }
    }

    private static let roundsMax = 12

    var people: [Person]
    private(set) var stored: History.Knowledge = 0
    private var server = [Document(kind: .list), Document(kind: .list)]
    var history = History()
    var client = CalDAVClient()
    var log = ServerLog()
    private(set) var compactedCount = 0

    /// - Parameter clocks: what each device's clock says at first. An action takes 10 ms of it.
    package init(clocks: [UInt64], kinds: [Kind] = [.none, .none], fault: Fault? = nil) {
        people = clocks.enumerated().map {
            var device = Device($0, milliseconds: $1, fault: fault)
            device.setKinds(kinds)
            return Person(device: device)
        }
        log.isKept = kinds[0] != .none
    }

    func choices(of who: Int) -> [(action: Action, row: Int)] {
        Action.allCases.filter { $0 != .revert }.flatMap { action in
            (0..<(action.needsRow ? people[who].sight.count : 1)).filter {
                people[who].can(action, row: $0)
            }.map { (action, $0) }
        }
    }

    /// Faults are where people act on the same row, and undo.
    package func randomAct(
        of who: Int, among actions: [Action] = Action.allCases, _ below: (Int) -> Int
    ) -> Move {
        let row = below(2) * below(max(1, people[who].sight.count))
        let choices = choices(of: who).filter {
            actions.contains($0.action) && (!$0.action.needsRow || $0.row == row)
        }
        let undoes = below(12) == 0 && people[who].can(.undo, row: 0)
        if undoes { return .act(who, .undo, row: row) }
        let mayRevert = actions.contains(.revert) && people[who].can(.revert, row: 0)
        let index = below(choices.count + (mayRevert ? 1 : 0))
        let action = index < choices.count ? choices[index].action : .revert
        let isOfList = [.startAgain, .changeKind, .revert].contains(action)
        return .act(who, action, row: isOfList ? below(6) : row)
    }

    /// Does nothing for an action that is not possible.
    package mutating func play(_ move: Move) throws(Violation) {
        switch move {
        case .act(let who, .revert, let choice): try revert(by: who, choice: choice)
        case .act(let who, let action, let row):
            if people[who].can(action, row: row) {
                try Self.act(&people[who], action, row, &history)
            }
        case .sync(let who): try sync(who..<who + 1)
        case .meet: try sync(people.indices)
        case .wait(let days): wait(days)
        case .fetch: try fetch()
        case .request(let action, let row, let sendsETag):
            try request(action, row: row, sendsETag: sendsETag)
        case .call(let action, let row): try call(action, row: row)
        }
    }

    private static func act(
        _ person: inout Person, _ action: Action, _ row: Int, _ history: inout History
    ) throws(Violation) {
        let before = person.sight
        let kinds = person.device.kinds
        let turned =
            action == .undo
            ? person.undos.popLast() : action == .redo ? person.redos.popLast() : nil
        person.device.store.wallClock += 10
        let editor = person.device.editor()
        var undo = UndoStep()
        if let turned {
            editor.store.undone = turned.undo
            editor.undo(turned.undo, isRedo: action == .redo)
            person.device.commit(editor)
            (undo, editor.store.undone) = (editor.undoStep, UndoStep())
        } else {
            let shown = action.needsRow ? person.rows[row] : nil
            do { undo = try person.device.perform(action, on: shown, choice: row) } catch {
                try Law.nothingDisappears.require(false, "a command is refused: \(error)")
            }
        }
        person.look()
        var step = History.Step(
            action, on: action.needsRow ? before[row] : nil, by: person.device.person,
            day: person.device.day, saw: person.known, turned: turned?.bit ?? 0)
        step.kinds = kinds
        step.list = Move.list(of: row)
        let made = (
            bit: try history.record(step, before: before, after: person.sight),
            undo: undo
        )
        person.known |= made.bit
        guard !undo.isEmpty else { return }
        if action == .undo { person.redos.append(made) } else { person.undos.append(made) }
        if turned == nil { person.redos = [] }
    }

    /// Nobody undoes what they did weeks ago.
    private mutating func wait(_ days: Int) {
        for who in people.indices {
            people[who].device.store.wallClock += UInt64(days) * 86_400_000
            (people[who].undos, people[who].redos) = ([], [])
        }
        let (now, gateway) = (people[0].device.store.wallClock, ReplicaID(rawValue: 1 << 63))
        for list in server.indices {
            for (key, intent) in Compaction(of: server[list], at: now).steps {
                let dot = Dot(gateway, server[list].context.highest(of: gateway) + 1)
                _ = server[list].perform(
                    intent, on: key, dot: dot, stamp: Stamp(time: now << 16, replica: gateway))
                compactedCount += 1
            }
        }
    }

    private mutating func sync(_ online: Range<Int>) throws(Violation) {
        var (changed, rounds) = (0, 0)
        repeat {
            rounds += 1
            try Law.clientsAgree.require(rounds <= Self.roundsMax, "devices do not come to rest")
            for _ in 0..<min(2, online.count) {
                for who in online {
                    log.append(outboxOf: people[who].device)
                    if people[who].device.exchange(with: &server) { changed |= 1 << who }
                }
            }
            for who in online
            where changed & 1 << who != 0 || !people[who].device.store.pendingMoves.isEmpty {
                people[who].device.finishSync()
                changed |= 1 << who
            }
        } while online.contains(where: { who in
            server.indices.contains { people[who].device.lists[$0].context != server[$0].context }
        })
        try look(online, changed: changed)
        log.mark(people[online.lowerBound].sight, known: stored)
    }

    // MARK: For devices that sync in another way

    package subscript(who: Int) -> Device {
        get { people[who].device }
        set {
            people[who].device = newValue
            people[who].look()
        }
    }

    /// The server has all that this person did, who has heard nothing from it.
    package mutating func sent(by who: Int) { stored |= people[who].known }

    /// Checks what people see whose devices are level with the server.
    ///
    /// - Parameter changed: a bit for each device that has got or done anything.
    package mutating func look(_ online: Range<Int>, changed: Int = -1) throws(Violation) {
        for who in online { stored |= people[who].known }
        for who in online {
            people[who].known = stored
            guard changed & 1 << who != 0 else { continue }
            people[who].look()
            try history.check(people[who].sight, knowing: stored)
        }
    }
}
