internal import ItemRules
internal import ListCRDT
internal import ListCommands
internal import ListFiles
internal import PlainText
internal import ReplicaCore

/// Stores the text of a task after its commands have run, with the parts in which it still holds.
extension TaskEditor {
    func edited(_ earlier: TaskList) -> TaskList {
        var now = earlier
        now.update(to: editor.store.document(list), today: tasks.today)
        return now
    }

    /// - Parameter wishes: those that were added for it.
    func keepNew(_ sent: Todo, wishes: [EntryID]) throws -> PutResult {
        let now = edited(tasks)
        guard let task = now.task(wishes[0]), let own = editor.row(wishes, in: list) else {
            throw TodoError.notFound
        }
        var record = SentTask(in: list)
        record.advanceRevision(beyond: sent.seen)
        record.text = sent.text
        record.sender = request.client
        record.wishes = wishes
        // If it joins a row, the row's values differ from these, and take their place.
        let alone = RowValues(
            own, isDone: task.values.isDone, fields: task.item.fields, in: now.zone)
        record.kept = alone.digests
        // A rule without a date has to begin on some day. Any other new date was read from the title.
        if !says(sent, dateOf: alone), sent.due != nil || sent.rule == nil {
            record.kept[.date] = nil
            record.kept[.time] = nil
            record.kept[.summary] = nil
        }
        record.remember(
            SentTask.LastPut(
                client: request.client,
                seen: SeenTodo(sent, of: own, in: list, revision: record.revision)))
        return try store(record, of: sent, in: task.item, now)
    }

    /// - Parameter move: the one that the edit ends.
    func keep(_ edit: TaskEdit, hasAdvanced: Bool, move: SentTask.Move? = nil) throws -> PutResult {
        let now = edited(tasks)
        // A wish that only asked for a chore again ends with its tick.
        guard let task = ([edit.task.item.id] + edit.base.wishes).lazy.compactMap(now.task).first,
            let own = editor.row(edit.base.wishes, in: list)
        else { return PutResult() }
        var merged =
            edit.missed.isEmpty ? edit.sent : edit.sent.taking(edit.missed, from: edit.task.todo)
        if hasAdvanced, !edit.changed.contains(.alarms), let old = edit.task.todo.writtenDue {
            merged = merged.movingAlarms(from: old, of: task.values)
        }
        let isAsSent = merged.text == edit.sent.text && edit.base.wishes == edit.task.row.ids
        var record = SentTask(task.item.fields) ?? SentTask(in: list)
        record.advanceRevision(beyond: edit.sent.seen)
        record.list = list
        record.text = merged.text
        // After a move, its sender needs the X-LARDER-SEEN of this list.
        let isFromOtherList = move != nil || request.movedWish != nil
        record.sender = isAsSent && edit.missed.isEmpty && !isFromOtherList ? request.client : ""
        if record.move?.client == request.client { record.move?.etag = nil }
        record.move = move ?? record.move
        record.wishes = edit.task.row.ids
        record.kept = task.values.digests.filter { holds($0.key, of: merged, edit, in: task) }
        let wasAlwaysOpen = record.movedOnTime == edit.task.item.wish.scheduleMark.completionTime
        if wasAlwaysOpen, !merged.isDone, !edit.isTickedByAmount(in: task) {
            record.movedOnTime = task.item.wish.scheduleMark.completionTime
        }

        var seen = SeenTodo(edit.sent, of: own, in: list, revision: record.revision)
        if !edit.changed.contains(.summary) {
            seen.name = edit.base.name
            seen.amounts = edit.base.amounts
        }
        record.remember(SentTask.LastPut(client: request.client, seen: seen))
        return try store(record, of: merged, in: task.item, now)
    }

    /// For a task that stays on the list.
    func keepDeleted(_ task: ServedTask) throws {
        var record = task.record ?? SentTask(in: list)
        record.advanceRevision(beyond: nil)
        record.list = list
        record.text = task.todo.text
        record.sender = ""
        record.wishes = task.row.ids
        record.kept = task.values.digests
        let seen = SeenTodo(task.todo, of: task.row, in: list, revision: record.revision)
        record.remember(SentTask.LastPut(client: request.client, seen: seen, isDeleted: true))
        _ = try store(record, of: task.todo, in: task.item, tasks)
    }

    /// False if Larder has changed the part in answer to the edit, as when a chore moves on.
    private func holds(_ part: TodoPart, of todo: Todo, _ edit: TaskEdit, in task: ServedTask)
        -> Bool
    {
        let isAsBefore = task.values.digests[part] == edit.task.values.digests[part]
        switch part {
        case .date:
            return says(todo, dateOf: task.values)
                || isAsBefore && todo.due == nil && edit.task.todo.due == nil
        case .time:
            return todo.due?.time == task.values.due?.time
                || isAsBefore && todo.writtenTime == edit.task.todo.writtenTime
        case .status:
            // A chore that its client has moved on looks done only in Larder.
            let isResting = task.values.isDone && !task.row.details.checked
            let staysOpen =
                !todo.isDone && !edit.task.todo.isDone && !edit.isTickedByAmount(in: task)
            return todo.isDone == task.values.isDone || isResting && staysOpen
        case .summary where edit.changed.contains(.summary):
            // Others' changes of the amounts are merged with it.
            let hasNoRival =
                edit.base.digests[.summary] == edit.task.seen.digests[.summary]
                || task.row.amounts.isEmpty
            // A title such as “20” only changes the amount.
            let namesThing =
                !tasks.kind.has(.amounts) || ItemDraft(line: todo.line).thing == task.item.thing
            // If the new amount has opened or ticked the row, the title has to say what is taken.
            let saysTaken =
                todo.isDone == task.values.isDone || task.row.counted?.acquired ?? 0 == 0
            return hasNoRival && namesThing && saysTaken
                && task.row.ids.allSatisfy(edit.base.wishes.contains)
        case .rule: return true
        default: return isAsBefore || edit.changed.contains(part)
        }
    }

    private func says(_ todo: Todo, dateOf row: RowValues) -> Bool {
        todo.due?.normalized(in: tasks.zone) == row.due
    }

    private func store(_ record: SentTask, of todo: Todo, in item: TaskItem, _ before: TaskList)
        throws -> PutResult
    {
        var changes = try record.changes(replacing: item.fields)
        let extras = todo.calendarProperties
        if extras != item.wish.draft.calendarProperties {
            changes.append(.text(.calendarProperties, extras))
        }
        try editor.run(.write(.change(changes), to: EntryKey(.items, item.id)), on: list)
        var result = PutResult()
        let resource = edited(before).listed(request.file)
        result.etag = resource?.sent?.client == request.client ? resource?.etag : nil
        return result
    }
}
