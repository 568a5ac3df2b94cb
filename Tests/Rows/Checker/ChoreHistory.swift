import ItemRules
import ListCRDT
import ListCommands
import MemoryStorage
import ReplicaCore
package import RowLaws

/// A random history of one chore on three devices, in which weeks pass, for laws 11 to 14.
package struct ChoreHistory {
    package enum Outcome {
        case passed
        /// Two people have changed the schedule at once, and the laws say nothing about what follows.
        case scheduleChangedTwice
        case broken(Violation, steps: String)
    }

    private enum Step {
        case tick, skip, putOff, untick, tickAndUndo, moveAll, changeRule, note, wait, sync, meet
    }

    private static let steps: [Step] =
        [.skip, .untick, .tickAndUndo, .note, .meet] + [.putOff, .putOff, .untick]
        + Array(repeating: [Step.tick, .wait, .sync], count: 6).flatMap(\.self)
    private static let stepCount = 40

    private var devices: [Device]
    private var server = [Document(kind: .list), Document(kind: .list)]
    private var occurrences = Occurrences()
    private var known = [Set<Int>](repeating: [], count: 3)
    private var stored = Set<Int>()
    /// Each step, with the versions that its device had afterwards.
    private var told: [(step: String, versions: [Version])] = []
    private var id = EntryID.zero
    private var isJudged = true

    package static func play(using random: inout some RandomNumberGenerator, fault: Fault? = nil)
        -> Outcome
    {
        var history = ChoreHistory(fault: fault, choice: .random(in: 0..<1_000, using: &random))
        do throws(Violation) {
            for _ in 1...stepCount {
                let who = Int.random(in: 0..<3, using: &random)
                let changesSchedule = Int.random(in: 0..<stepCount, using: &random) == 0
                let step =
                    (changesSchedule ? [.moveAll, .changeRule] : steps).randomElement(
                        using: &random) ?? .sync
                try history.act(who, step, choice: .random(in: 0..<1_000, using: &random))
            }
            try history.act(0, .meet, choice: 0)
            try Law.clientsAgree.require(
                Set(history.devices.indices.map(history.chore)).count == 1, "the devices differ")
            try history.devices[0].checkCopies(of: history.id)
        } catch { return .broken(error, steps: history.report) }
        return history.isJudged ? .passed : .scheduleChangedTwice
    }

    private init(fault: Fault?, choice: Int) {
        devices = (0..<3).map { Device($0, milliseconds: 1_000, fault: fault) }
        for who in devices.indices { devices[who].setKinds([.tasks, .tasks]) }
        let rule = ChoreRule.all[choice % ChoreRule.all.count]
        var draft = ItemDraft(name: "bins")
        draft.repetition = Repetition(rule: rule.text)
        draft.due = draft.repetition?.first(from: devices[0].today.adding(days: choice / 50))
        let editor = devices[0].editor()
        editor.must(.add(NewItems(literal: [draft])), on: devices[0].id(0))
        devices[0].commit(editor)
        id = devices[0].lists[0].list.items[0].id
        recordSchedule(0)
        told.append(("\(rule.text) from \(draft.due?.text ?? "")", []))
        for who in devices.indices { sync(who) }
    }

    private func chore(_ who: Int) -> ItemDraft {
        devices[who].lists[0].item(id).map(Wish.init)?.draft ?? ItemDraft(name: "")
    }

    private func versions(on who: Int) -> [Version] {
        devices[who].lists[0].entries[EntryKey(.items, id)]?.versions ?? []
    }

    private var report: String {
        let fields: [Field] = [
            .due, .progress, .scheduleMark, .repetition, .concurrentTicks,
        ]
        func words(_ version: Version) -> String {
            fields.map { field in
                guard let register = version.fields.register(field) else { return "_" }
                return "\(register.value.text ?? "-")@\(String(register.stamp.time, radix: 16))"
            }.joined(separator: " | ")
        }
        return told.flatMap { [$0.step] + $0.versions.map { "      " + words($0) } }
            .joined(separator: "\n")
    }

    private mutating func sync(_ who: Int) {
        _ = devices[who].exchange(with: &server)
        devices[who].finishSync()
        _ = devices[who].exchange(with: &server)
        stored.formUnion(known[who])
        known[who] = stored
    }

    private mutating func act(_ who: Int, _ step: Step, choice: Int) throws(Violation) {
        for each in devices.indices { devices[each].store.wallClock += 10 }
        switch step {
        case .wait:
            let days = [1, 1, 1, 2, 3, 7, 12][choice % 7]
            for each in devices.indices {
                devices[each].day = min(devices[each].day + days, Device.dates.count - 1)
            }
        case .sync: sync(who)
        case .meet: for each in [0, 1, 2, 0, 1] { sync(each) }
        default:
            guard !chore(who).checked else { return }
            edit(who, step, choice: choice)
        }
        let shown = chore(who)
        let dates = "\(shown.due?.text ?? "") (\(shown.series?.text ?? ""))"
        let line =
            "\(devices[who].today.text) \(who) \(step): \(shown.repetition?.rule ?? "") \(dates)"
        told.append((line, step == .wait ? [] : versions(on: who)))
        // No other device has changed, and after a meeting all have the same.
        if isJudged, step != .wait { try check(shown, on: who) }
    }

    private mutating func check(_ shown: ItemDraft, on who: Int) throws(Violation) {
        // A tick of the last occurrence is an ordinary tick, and the other laws judge it.
        guard devices[who].lists[0].entries[EntryKey(.items, id)]?.shown[.checked] == nil
        else { return }
        isJudged = try occurrences.check(
            shown.scheduledDays, named: shown.repetition?.rule ?? "", known: known[who])
    }

    private mutating func record(_ deed: Occurrences.Deed, by who: Int) {
        known[who].insert(
            occurrences.record(deed, leaving: chore(who).scheduledDays[0], known: known[who]))
    }

    private mutating func recordSchedule(_ who: Int) {
        let shown = chore(who)
        guard
            let rule = (ChoreRule.all + ChoreRule.remainders).first(where: {
                $0.text == shown.repetition?.rule
            }),
            let start = shown.series?.start ?? shown.due
        else { return }
        record(.schedule(rule.schedule(from: start)), by: who)
    }

    /// The date from before a tick takes that back, and changes no schedule.
    private func isNew(_ date: CivilDate, on who: Int) -> Bool {
        let shown = chore(who)
        return date != shown.due && date != shown.series?.tickedDate
    }

    private mutating func edit(_ who: Int, _ step: Step, choice: Int) {
        let before = chore(who)
        let today = devices[who].today
        let isResting = before.isResting(on: today, kind: .tasks)
        let shown = [ShownRow([id])]
        let date = today.adding(days: choice % 9)
        switch step {
        case .tick where !isResting, .skip where !isResting, .tickAndUndo where !isResting:
            let undoStep = run(step == .skip ? .skip(shown) : .tick(shown), on: who)
            if devices[who].fault == .ticksTwice { run(.tick(shown), on: who) }
            let through = max(
                before.scheduledDays[0], today.daysSince1970 - (before.due == today ? 0 : 1))
            let isInterval = before.repetition?.followsCompletion == true
            let latest = isInterval ? max(through, today.daysSince1970) : through
            record(.completion(through: through...latest), by: who)
            guard step == .tickAndUndo else { return }
            let editor = devices[who].editor()
            editor.undo(undoStep, isRedo: false)
            devices[who].commit(editor)
            record(.reopening, by: who)
        case .untick where isResting:
            run(.untick(shown), on: who)
            record(.reopening, by: who)
        case .putOff where date != before.due:
            run(.edit(shown, RowEdit(postponingTo: date, at: nil)), on: who)
            record(.postponement, by: who)
        case .moveAll where isNew(date, on: who):
            run(.edit(shown, RowEdit(details: [.text(.due, date.text)])), on: who)
            recordSchedule(who)
        case .changeRule:
            let repetition = Repetition(rule: ChoreRule.all[choice % ChoreRule.all.count].text)
            guard repetition != before.repetition else { return }
            let first = repetition?.date(inPlaceOf: before.occurrence, today: today)
            run(
                .edit(
                    shown,
                    RowEdit(
                        details: Repetition.changes(to: repetition)
                            + (first.map { [.text(.due, $0.text)] } ?? []))), on: who)
            recordSchedule(who)
        default: run(.edit(shown, RowEdit(details: [.text(.note, "\(choice)")])), on: who)
        }
    }

    @discardableResult
    private mutating func run(_ command: ListCommand, on who: Int) -> UndoStep {
        let editor = devices[who].editor()
        editor.must(command, on: devices[who].id(0))
        devices[who].commit(editor)
        return editor.undoStep
    }
}
