import CalDAVTasks
import ItemRules
import ListCRDT
import ListCommands
import ListFiles
import MemoryStorage
import PlainText
import RowLaws

/// A task app. It keeps the texts that it has fetched, and sends them back with its edits.
struct CalDAVClient {
    static let actions: [Action] = [
        .addPlain, .addSix, .typeFour, .typeTwenty, .tick, .untick, .rename, .note, .repeatDaily,
        .remove,
    ]

    var fetched: [(task: TaskResource, row: SeenRow, shown: ItemRow)] = []
    var uids: [Text: Text] = [:]
    var addedCount = 0

    static func edit(_ text: Text, _ action: Action, _ line: Line, on device: Device) -> Text {
        let new: [String] =
            switch action {
            case .tick: ["STATUS:COMPLETED"]
            case .untick: ["STATUS:NEEDS-ACTION"]
            case .rename:
                [
                    "SUMMARY:"
                        + (text.cut(at: "SUMMARY:")?.tail.lines[0] ?? "").words.map {
                            $0.folded.after(any: ["egg", "pepper"]) == nil
                                ? $0 : Text(line.thing.renamed.rawValue)
                        }.phrase.string
                ]
            case .note: ["DESCRIPTION:\(device.person)"]
            case .repeatDaily:
                ["RRULE:FREQ=DAILY", "DUE;VALUE=DATE:" + device.today.text.filter { $0 != "-" }]
            default: ["SUMMARY:\(action.typed ?? 0)"]
            }
        let lines = new.map { Text($0) }
        let replaced =
            lines.map { $0.split(":")[0] + ":" } + (action == .untick ? ["COMPLETED:"] : [])
        return text.lines.filter { $0.after(any: replaced) == nil }
            .joined("\r\n")
            .replacing("END:VTODO", with: (lines + ["END:VTODO"]).joined("\r\n"))
    }
}

/// The last person's device is the gateway: it syncs before and after each request.
extension Household {
    var gateway: Int { people.count - 1 }

    mutating func fetch() throws(Violation) {
        try play(.sync(gateway))
        let person = people[gateway]
        let lists = person.device.lists.indices.map(person.device.tasks)
        client.fetched = zip(person.rows, person.sight).compactMap { shown, seen in
            // Tasks that stay apart are no row that the laws know.
            let task = lists[shown.list].resource(of: shown.row.id)
            return task.flatMap { $0.wishes == shown.row.ids ? ($0, seen, shown.row) : nil }
        }
        for (task, _, _) in client.fetched {
            let uid = task.text.cut(at: "UID:")?.tail.lines[0] ?? ""
            try Law.clientsAgree.require(
                client.uids.updateValue(uid, forKey: task.file) ?? uid == uid,
                "a resource has changed its UID")
        }
    }

    /// Does nothing for an action that is not possible.
    mutating func request(_ action: Action, row: Int, sendsETag: Bool) throws(Violation) {
        let old = action.needsRow ? client.fetched.dropFirst(row).first : nil
        guard old.map({ action.applies(to: $0.row) }) ?? !action.needsRow else { return }
        // The same note again is no edit of the text.
        if action == .note, old?.row.line.note == gateway { return }
        try play(.sync(gateway))
        var (device, before) = (people[gateway].device, people[gateway].sight)
        device.store.wallClock += 10
        client.addedCount += 1
        let (list, file) = (
            old?.row.line.list ?? 0, old?.task.file ?? Text("\(client.addedCount).ics")
        )
        guard device.kinds[list].hasAmounts || !action.readsAmount else { return }
        // It edits what it has fetched, and not what it has sent since. So each request is another client's.
        let sent = TaskRequest(
            file: file, if: Preconditions(ifMatch: sendsETag ? old?.task.etag : nil),
            client: Text("\(client.addedCount)"), seconds: Int(Moment(device.today, nil).seconds))
        let listed = device.lists[list]
        var body: Text? = Text(
            "BEGIN:VCALENDAR\nBEGIN:VTODO\nUID:\(client.addedCount)\nSUMMARY:\(action == .addSix ? "6 " : "")eggs\nEND:VTODO\nEND:VCALENDAR"
        )
        if let old {
            try Law.nothingIsInvented.require(
                device.send(old.task.text, sent, to: list) != true,
                "an unchanged task was written")
            body =
                action == .remove
                ? nil : CalDAVClient.edit(old.task.text, action, old.row.line, on: device)
        }
        let isCurrent = old.map { before.contains($0.row) } ?? true
        guard let hasWritten = try device.send(body, sent, to: list) else {
            return try Law.nothingDisappears.require(
                !isCurrent || old != nil && sendsETag, "a request is refused")
        }
        // A repeat arrives on the next day, when a chore is due again.
        var later = device
        later.day += action == .tick ? 1 : 0
        try Law.nothingIsInvented.require(
            later.send(body, sent, to: list) != true, "a repeated request was written")

        var step = History.Step(
            action, on: old?.row, by: gateway, day: device.day, saw: people[gateway].known,
            turned: 0)
        step.isStaleRequest =
            !isCurrent || action == .remove && (!sendsETag || old?.row.line.state == .resting)
        step.kinds = device.kinds
        step.keeper =
            zip(old?.shown.ids ?? [], old?.row.wishes ?? []).first { id, _ in
                let states = [listed, device.lists[list]].map {
                    $0.entries[EntryKey(.items, id)]?.shown[.calendarState]
                }
                return states[1] != nil && states[0] != states[1]
            }?.1.key
        // Deleting a done task only clears it.
        if action == .remove, device.kinds[list].keepsTicked { step.isStaleRequest = true }
        try finishRequest(step, on: device, hasWritten: hasWritten)
    }

    /// Judges a request that the gateway has carried out.
    mutating func finishRequest(_ step: History.Step, on device: Device, hasWritten: Bool)
        throws(Violation)
    {
        let before = people[gateway].sight
        self[gateway] = device
        var judged = history
        let bit = try judged.record(step, before: before, after: people[gateway].sight)
        guard hasWritten else { return }
        history = judged
        people[gateway].known |= bit
        try play(.sync(gateway))
    }

    func randomRequest(_ below: (Int) -> Int) -> Move {
        let (action, row) = randomRequest(among: CalDAVClient.actions, below)
        return .request(action, row: row, sendsETag: below(3) == 0)
    }

    func randomRequest(among actions: [Action], _ below: (Int) -> Int) -> (Action, row: Int) {
        let row = below(2) * below(max(1, client.fetched.count))
        let possible = actions.filter {
            !$0.needsRow || row < client.fetched.count && $0.applies(to: client.fetched[row].row)
        }
        return (possible[below(possible.count)], row)
    }
}

extension Device {
    fileprivate func tasks(_ list: Int) -> TaskList {
        TaskList(id(list), lists[list], today: today, zone: nil)
    }

    /// A PUT, or without a body a DELETE. Returns whether it has written anything, or nil if it came too late.
    fileprivate mutating func send(_ body: Text?, _ request: TaskRequest, to list: Int)
        throws(Violation) -> Bool?
    {
        let (editor, before) = (editor(), lists[list].context)
        do {
            let adapter = TaskEditor(tasks(list), editor, request)
            if let body {
                let result = try adapter.put(Todo(parsing: body, in: nil))
                // The edit of a row that is gone brings it back, as Tests/CalDAV checks.
                if result.isNew, body.contains("X-LARDER-SEEN") { return nil }
            } else {
                try adapter.delete()
            }
        } catch TaskDetour.needsPast(let versions, _) {
            // The gateway repeats it with the versions at the time of the tick. Here a tick is sent at once.
            var again = request
            again.past = versions
            return try send(body, again, to: list)
        } catch is TaskDetour {
            // The gateway repeats it on the item's new list.
            return nil
        } catch {
            try Law.nothingDisappears.require(
                [.preconditionFailed, .notFound].contains(error as? TodoError),
                "a request has failed: \(error)")
            return nil
        }
        commit(editor)
        return lists[list].context != before
    }
}
