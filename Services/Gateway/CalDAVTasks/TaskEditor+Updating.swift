internal import ItemRules
internal import ListCRDT
internal import ListCommands
internal import ListFiles
internal import PlainText

/// One PUT of a task that the list has.
struct TaskEdit {
    let task: ServedTask
    let sent: Todo
    /// What the sender had.
    let base: SeenTodo
    /// The parts that the sender has changed, and those that only others have.
    let changed, missed: Set<TodoPart>

    init(of task: ServedTask, to sent: Todo, from base: SeenTodo) {
        let digests = sent.digests
        self.task = task
        self.sent = sent
        self.base = base
        changed = base.changedParts(in: digests)
        missed = task.seen.changedParts(in: digests).subtracting(changed).subtracting([.stamps])
    }

    /// A client that drops X-LARDER-SEEN may tick a chore again, while its last PUT was a tick too.
    var ticks: Bool {
        let isNewTick =
            !task.todo.isDone && changed.contains(.status) && sent.task["completed"] != nil
        return sent.isDone && (!base.isDone || isNewTick)
    }

    var unticks: Bool { !sent.isDone && base.isDone }

    /// Whether it has lowered the task to what is taken, and so has ticked it without saying so.
    func isTickedByAmount(in result: ServedTask) -> Bool {
        !task.values.isDone && result.values.isDone && changed.contains(.summary)
            && changed.isDisjoint(with: [.date, .rule, .overrides])
    }

    /// The occurrences that the sender has marked as finished, and that Larder still has before it.
    var finishedDates: [CivilDate] {
        guard changed.contains(.overrides), let open = task.row.details.occurrence else {
            return []
        }
        return sent.overrides.filter(\.isDone).compactMap(sent.scheduledDate).filter { $0 >= open }
    }
}

extension TaskEditor {
    func update(_ task: ServedTask, to sent: Todo) throws -> PutResult {
        let edit = TaskEdit(of: task, to: sent, from: base(of: sent, for: task))
        let served = [task.resource.text, task.resource.text(for: request.client)]
        let hasOtherLines = sent.task.normalText != task.todo.task.normalText
        let isReformatted =
            request.conditions.namesVersion ? !served.contains(sent.text) : hasOtherLines
        guard !edit.changed.isEmpty || edit.missed.isEmpty && isReformatted else {
            var result = PutResult()
            let isListed = tasks.listed(request.file) != nil
            result.etag = edit.missed.isEmpty && isListed ? task.resource.etag : nil
            return result
        }
        // Its last request has had its effect, and was merged with what others had changed.
        let lastPut = task.record?.lastPut(of: request.client)
        if edit.changed.isEmpty, !request.conditions.namesVersion, task.record?.sender == "",
            lastPut?.seen.revision == task.seen.revision, lastPut?.isDeleted == false
        {
            return PutResult()
        }
        let chore = ChoreChange(edit, by: request.client, today: tasks.today)
        try apply(edit, chore)
        return try keep(edit, hasAdvanced: chore == .advanced)
    }

    /// What the sender had: the present task if it says so, or else the newer of what was served to it and what it has sent.
    func base(of sent: Todo, for task: ServedTask, isMoving: Bool = false) -> SeenTodo {
        func fitting(_ seen: SeenTodo?) -> SeenTodo? {
            seen.map { $0.moved(to: list) }.flatMap { $0.wishes.contains(task.item.id) ? $0 : nil }
        }
        let served = fitting(sent.seen)?.completed(by: sent, current: task.seen)
        let lastPut = task.record?.lastPut(of: request.client)
        // What a client had when it deleted the task is not known.
        let own = isMoving && lastPut?.isDeleted == true ? nil : fitting(lastPut?.seen)
        let isOwnNewer = own?.revision ?? 0 > served?.revision ?? 0
        guard request.conditions.namesVersion else {
            return (isOwnNewer ? own : served) ?? unknownBase(of: sent, for: task)
        }
        // A client that got no ETag sees a conflict. It may settle that by sending its own text with the new ETag.
        guard let own, isOwnNewer, own.revision == task.seen.revision else { return task.seen }
        let digests = sent.digests
        let ignoresRewriting = [TodoPart.summary, .date].contains {
            digests[$0] == own.digests[$0] && digests[$0] != task.seen.digests[$0]
        }
        return ignoresRewriting ? own : task.seen
    }

    /// Nothing tells what the sender had, so its task replaces the present one. But a tick does not lower an amount.
    private func unknownBase(of sent: Todo, for task: ServedTask) -> SeenTodo {
        var base = task.seen
        let typed = ItemDraft(line: sent.line)
        guard sent.isDone, tasks.addsUp, typed.thing == task.item.thing else { return base }
        base.digests[.summary] = sent.digests[.summary]
        base.amounts = typed.said.amount.map { [$0] } ?? base.amounts
        return base
    }

    func apply(_ edit: TaskEdit, _ chore: ChoreChange) throws {
        var shown = ShownRow(edit.base.wishes)
        shown.amounts = edit.base.amounts
        shown.name = edit.base.name
        shown.wasOpen = !edit.base.isDone && !edit.sent.isDone
        shown.occurrence = ShownRow.Occurrence(due: edit.base.due)

        var change = RowEdit(details: details(of: edit, chore))
        if edit.changed.contains(.summary) { change.line = edit.sent.line }
        // A new date is that of one occurrence, unless it comes with a new rule.
        change.postpones =
            chore == .moved && edit.sent.due != nil
            && edit.changed.isDisjoint(with: [.rule, .count])
        if chore == .advanced {
            change.tick = .ticked
            // Its client shows the next occurrence at once, which Larder does on the next day.
            let lastDay = edit.task.values.isDone ? edit.task.row.details.series?.last?.day : nil
            shown.tickedOn = lastDay?.adding(days: 1)
        } else if edit.ticks, chore != .outdated {
            change.tick = .ticked
            try narrow(&shown, toTickOf: edit)
        } else if chore == .takenBack || edit.unticks {
            change.tick = .unticked
            // The client has not fetched the chore since its own tick.
            let isLastTick = edit.task.row.details.series?.last?.occurrence.due == edit.base.due
            if isLastTick { shown.occurrence = nil }
        }
        try editor.run(.edit([shown], change), on: list)
        if chore == .advanced { try catchUp(with: edit) }
    }

    private func details(of edit: TaskEdit, _ chore: ChoreChange) -> [FieldChange] {
        let sent = edit.sent
        let values = edit.task.values
        var details: [FieldChange] = []
        if edit.changed.contains(.note) {
            details.append(.text(.note, sent.itemNote(sent.note)))
        } else if edit.changed.contains(.rule), sent.rule != nil, sent.repetition == nil {
            details.append(.text(.note, sent.itemNote(values.note)))
        }
        // A client that drops unknown properties may drop categories too.
        let dropsUnknown = sent.seen == nil && edit.task.resource.sent?.client != request.client
        if edit.changed.contains(.category), !sent.tags.contains(values.category),
            !sent.tags.isEmpty || !dropsUnknown
        {
            details.append(.text(.category, sent.itemCategory(inPlaceOf: values.category)))
        }
        guard chore == .none || chore == .moved else { return details }
        if edit.changed.contains(.date) { details.append(.text(.due, sent.due?.date.text)) }
        if edit.changed.contains(.time) { details.append(.text(.time, sent.due?.time?.text)) }
        // Where no rule is served, removing the date is the only way to end a repetition.
        let removesDate = edit.changed.contains(.date) && sent.due == nil
        if removesDate || !edit.changed.isDisjoint(with: [.rule, .count]) {
            details += Repetition.changes(to: sent.repetition)
        }
        return details
    }

    /// A client that repeats a chore itself may have gone further than one tick does in Larder.
    private func catchUp(with edit: TaskEdit) throws(CommandError) {
        let before = edit.task.row.details
        guard let wanted = edit.sent.due?.date, let due = before.due else { return }
        // From a date that the chore was put off to, the client goes on with the wrong days.
        let start = before.series?.start ?? due
        guard before.repetition?.date(after: due.adding(days: -1), start: start) == due else {
            return
        }
        // A late tick leaves today's occurrence open.
        if let row = editor.row(edit.base.wishes, in: list), row.details.due == tasks.today,
            wanted > tasks.today || edit.finishedDates.contains(tasks.today)
        {
            try editor.run(.tick([ShownRow(row)]), on: list)
        }
        guard let row = editor.row(edit.base.wishes, in: list), row.state != .checked,
            row.details.due ?? wanted < wanted
        else { return }
        try editor.run(.edit([ShownRow(row)], RowEdit(postponingTo: wanted, at: nil)), on: list)
    }

    // MARK: Ticks that have waited

    /// A client may lay a tick that has waited over a newer text. So a tick counts for what was open at its own time.
    private func narrow(_ shown: inout ShownRow, toTickOf edit: TaskEdit) throws(TaskDetour) {
        let items = shown.items.compactMap { tasks.items[$0] }
        guard let seconds = edit.sent.seconds(of: "completed"), 1..<request.seconds ~= seconds,
            items.contains(where: { $0.fields.earliestTime <= Stamp.time(endingSecond: seconds) })
        else { return }
        shown.tickedOn = Moment(seconds: seconds, in: tasks.zone).date
        let row = edit.task.row
        let mayHaveMovedOn = row.details.series?.last != nil && edit.base.due == edit.task.seen.due
        let mayHaveGrown =
            tasks.kind.has(.amounts) && edit.base.hasAmounts(row.amounts)
            && !edit.changed.contains(.summary)
            && (items.count > 1 || items[0].fields[.amendedBy] != nil)
        guard mayHaveMovedOn || mayHaveGrown else { return }
        guard let past = request.past else {
            let entries = items.map {
                ($0.id, tasks.document.entries[EntryKey(.items, $0.id)]?.versions ?? [])
            }
            throw .needsPast(
                of: Dictionary(entries) { first, _ in first },
                milliseconds: UInt64(seconds + 1) * 1_000)
        }
        let wishes = items.compactMap { item -> Wish? in
            guard let versions = past[item.id] else { return item.wish }
            let entry = Entry(versions: versions)
            return entry.isListed ? Wish(ItemView(item.id, entry)) : nil
        }
        guard let earlier = ItemRow(seen: wishes, kind: tasks.kind) else { return }
        if mayHaveMovedOn, earlier.details.occurrence != row.details.occurrence {
            shown.occurrence = ShownRow.Occurrence(due: earlier.details.due)
        }
        if mayHaveGrown {
            shown.items = earlier.ids
            shown.amounts = earlier.amounts
        }
    }
}

extension Stamp {
    /// iCalendar has only whole seconds.
    static func time(endingSecond seconds: Int) -> UInt64 {
        (UInt64(clamping: seconds + 1) * 1_000) << 16
    }
}

extension Fields {
    fileprivate var earliestTime: UInt64 { registers.map(\.content.stamp.time).min() ?? 0 }
}
