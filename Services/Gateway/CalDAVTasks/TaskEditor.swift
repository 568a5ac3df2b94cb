internal import ItemRules
package import ListCRDT
package import ListCommands
internal import ListFiles
package import PlainText
internal import ReplicaCore
internal import TextReading
internal import TimeZones

/// What a PUT or a DELETE says besides its body.
package struct TaskRequest {
    package let file: Text
    package var conditions: Preconditions
    /// Tells one client from another.
    package let client: Text
    /// Since 1970.
    package let seconds: Int
    /// The list that `Todo.formerList` names, if the caller may read it.
    package var formerList: NewItems.FormerList?
    /// The answer to `TaskDetour.moved`: the wish on its new list.
    package var movedWish: EntryID?
    /// False if the caller cannot edit it there.
    package var followsMoves = true
    /// Set if this client has moved it there itself. It has no old version then, and is moving it back.
    package var isMovingBack = false
    /// Set if the person has just deleted this task from another list.
    package var wasDeletedElsewhere = false
    /// The answer to `TaskDetour.needsPast`. A wish that was not there yet has no versions, and one whose past is not known is left out.
    package var past: [EntryID: [Version]]?

    package init(file: Text, if conditions: Preconditions, client: Text, seconds: Int) {
        self.file = file
        self.conditions = conditions
        self.client = client
        self.seconds = seconds
    }
}

/// Ends a PUT that has to be made again, with more in its `TaskRequest`.
package enum TaskDetour: Error, Equatable {
    case moved(to: DocumentID, wish: EntryID)
    /// The task is new here, and `TaskRequest.wasDeletedElsewhere`.
    case endsMove
    /// The task was ticked at this time. It needs the versions that the servers had then in place of these.
    case needsPast(of: [EntryID: [Version]], milliseconds: UInt64)
}

package struct PutResult: Sendable {
    package var isNew = false
    /// The wish that has the name of a new task, unless that has moved here.
    package var added: EntryID?
    /// Set if the edit has followed its wish to another list: its id here, and the ETag that it had there.
    package var followed: (wish: EntryID, etag: String)?
    /// Nil unless the task is served as it was sent (RFC 4791, 5.3.4).
    package var etag: String?

    package init() {}
}

/// Turns PUT and DELETE into list commands.
package struct TaskEditor<Store: InMemoryListStore> {
    let tasks: TaskList
    let editor: ListEditor<Store>
    let request: TaskRequest

    var list: DocumentID { tasks.id }

    /// - Parameter tasks: the list as the editor's store has it.
    package init(_ tasks: TaskList, _ editor: ListEditor<Store>, _ request: TaskRequest) {
        self.tasks = tasks
        self.editor = editor
        self.request = tasks.acceptingETagOfCopy(in: request)
    }

    @discardableResult
    package func put(_ todo: Todo) throws -> PutResult {
        if let wish = request.movedWish {
            let others = todo.seen?.moved(to: list).wishes.filter { $0 != wish } ?? []
            _ = try restore([wish] + (tasks.isRemoved(wish) ? others : []), as: todo)
            return PutResult()
        }
        guard let task = tasks.wish(named: request.file).flatMap(tasks.task) else {
            return try putMissing(todo)
        }
        // A client uploads a task as new if it has edited it, and the listing lacks it.
        let isAnew = request.conditions.isForNewResource && tasks.listed(request.file) == nil
        try require(isAnew ? nil : task)
        guard tasks.items.wish(uid: todo.uid) == task.item.id else { throw TodoError.uidConflict }
        return try update(task, to: todo)
    }

    private func require(_ task: ServedTask?) throws(TodoError) {
        guard request.conditions.hold(for: task?.resource.etag) else { throw .preconditionFailed }
    }

    /// The file is new, or its item has left. An edit is never refused for that, since some clients then stop syncing.
    private func putMissing(_ todo: Todo) throws -> PutResult {
        if request.wasDeletedElsewhere, (try? requireFree(for: todo)) != nil {
            throw TaskDetour.endsMove
        }
        let seen = todo.seen.flatMap {
            $0.list == list && $0.isOf(uid: todo.uid) && !request.isMovingBack ? $0 : nil
        }
        let isForNew = request.conditions.isForNewResource
        // A client that moves a task back has no version of this list. It deletes the other one in any case.
        let mayHaveLeft = seen != nil || todo.seen == nil && !isForNew && !request.isMovingBack
        let ids = seen?.wishes ?? (mayHaveLeft ? tasks.formerWishes(uid: todo.uid) : [])
        let move = ids.lazy.compactMap(move).first
        if let move, request.followsMoves { throw move }
        // A client that has moved the task here may still have the version of its former list.
        let own = todo.seen?.moved(to: list) ?? tasks.lastPut(of: request.client, uid: todo.uid)
        let removed = tasks.removed(own?.wishes ?? [], file: request.file, uid: todo.uid)
        // Others' wishes may be left of its row.
        if removed.isEmpty || todo.isDone, !isForNew || tasks.addsUp,
            let rest = seen?.wishes.lazy.compactMap(tasks.task).first
        {
            try require(nil)
            _ = try update(rest, to: todo)
            return PutResult()
        }
        let cleared = ids.lazy.compactMap(tasks.clearedFields).first
        let lastPut = cleared.flatMap { SentTask($0) }?.lastPut(of: request.client)
        // A client that had it as completed takes its DELETE back.
        let wasOpen = (lastPut?.seen ?? seen)?.isDone != true
        let isPutAway =
            wasOpen && (seen != nil || cleared != nil) && !isForNew && !tasks.kind.has(.tasks)
        if todo.isDone, mayHaveLeft, move != nil || isPutAway { return PutResult() }

        try requireFree(for: todo)
        guard !removed.isEmpty else { return try add(todo) }
        var result = try restore(removed, as: todo)
        result.isNew = true
        return result
    }

    /// Edits the task of the first wish. Like a device's late edit, that lists removed wishes again, with
    /// all that was done to them.
    private func restore(_ wishes: [EntryID], as todo: Todo) throws -> PutResult {
        try restore(wishes.filter(tasks.isRemoved))
        let now = edited(tasks)
        guard let task = wishes.first.flatMap(now.task) else { throw TodoError.notFound }
        return try TaskEditor(now, editor, request).update(task, to: todo)
    }

    private func requireFree(for todo: Todo) throws(TodoError) {
        try require(nil)
        guard tasks.items.wish(uid: todo.uid) == nil else { throw .uidConflict }
        try ResourceName.check(file: request.file)
    }

    private func move(of wish: EntryID) -> TaskDetour? {
        tasks.target(of: wish).map { .moved(to: $0, wish: wish.moved(from: list, to: $0)) }
    }

    // MARK: Adding

    private func add(_ todo: Todo) throws -> PutResult {
        var items = newItems(for: todo)
        var result = try editor.run(.add(items), on: list)
        if result.created.isEmpty {
            // It has only made a chore due again, and needs a wish for its name.
            items.isLiteral = true
            result = try editor.run(.add(items), on: list)
        }
        let name = ResourceName(file: request.file, uid: todo.uid)
        let naming = FieldChange.text(.calendarResource, name.stored)
        try editor.run(.write(.change([naming]), to: EntryKey(.items, result.created[0])), on: list)
        var answer = try keepNew(todo, wishes: result.created)
        answer.isNew = true
        answer.added = result.created[0]
        return answer
    }

    private func newItems(for todo: Todo) -> NewItems {
        let hasAmounts = tasks.kind.has(.amounts)
        let asWritten = hasAmounts ? ItemDraft(line: todo.line) : ItemDraft(name: todo.line.string)
        let drafts = todo.servedItems ?? (todo.isDone ? [asWritten] : nil)
        var items = NewItems(drafts.map { .drafts($0) } ?? .line(todo.line))
        // Otherwise it might replace or untick another task.
        items.isLiteral = !tasks.addsUp || todo.isDone || repeatsOpenTask(todo)
        items.formerList = request.formerList
        items.now = Moment(seconds: request.seconds, in: tasks.zone).time
        items.clockChange = tasks.zone?.clockChange(after: request.seconds)
        items.details.isChecked = todo.isDone
        items.details.note = todo.itemNote(todo.note)
        items.details.category = todo.itemCategory(inPlaceOf: "")
        // A chore that its client moves here keeps the repetition that was not served.
        let hasHiddenRule = !todo.isDone && todo.rule == nil && todo.seen?.digests[.rule] == nil
        items.details.series = todo.servedSeries
        let isAsServed = hasHiddenRule || items.details.series != nil
        items.details.repetition = isAsServed ? todo.seen?.repetition : todo.repetition
        items.details.due = todo.due?.date
        items.details.defaultDue = todo.repetition?.first(from: tasks.today)
        items.details.time = todo.due?.time
        return items
    }

    /// Adding a bare name again replaces one's earlier wish for it.
    private func repeatsOpenTask(_ todo: Todo) -> Bool {
        let typed = LineReader(tasks.kind, today: tasks.today).item(todo.line)
        return typed.said.amount == nil
            && tasks.items.items(for: typed.thing).contains { item in
                let draft = item.wish.draft
                let isBare = draft.said.amount == nil && draft.repetition == nil
                return item.givenName != nil && isBare && !draft.checked
            }
    }

    // MARK: Deleting and renaming

    /// “Delete completed tasks” arrives here too, so what the client may have as completed is only cleared. That ends no
    /// chore and empties no suitcase. Without `If-Match`, it may not have seen an open row's other wishes.
    package func delete() throws {
        guard let task = tasks.wish(named: request.file).flatMap(tasks.task) else {
            throw TodoError.notFound
        }
        try require(task)
        let lastPut = task.record?.lastPut(of: request.client)
        guard task.todo.isDone || mayHaveAsCompleted(task, lastPut) else {
            var removed = ShownRow(request.conditions.namesVersion ? task.row.ids : [task.item.id])
            removed.isSingleItem = !request.conditions.namesVersion
            try editor.run(.remove([removed]), on: list)
            return
        }
        try editor.run(.clearTicked([ShownRow(task.row)]), on: list)
        let isKept = !editor.wishes([task.item.id], in: list).isEmpty
        let isRepeat = lastPut?.isDeleted == true && lastPut?.seen.revision == task.seen.revision
        // A new version makes the client fetch the task again. One that is done gets that when it is open again.
        if isKept, !task.todo.isDone, !isRepeat { try keepDeleted(task) }
    }

    /// Whether it was ticked once and is open again, and the client has not shown that it knows so.
    private func mayHaveAsCompleted(_ task: ServedTask, _ lastPut: SentTask.LastPut?) -> Bool {
        guard !request.conditions.namesVersion else { return false }
        // It has ticked the task itself, and a higher amount has opened that.
        if let seen = lastPut?.seen, seen.isDone, !seen.hasAmounts(task.seen.amounts) {
            return true
        }
        let fields = task.item.fields
        let wasPacked = tasks.kind.has(.keepsTicked) && fields[.checked] != nil
        guard wasPacked || task.wasServedAsCompletedChore else { return false }
        guard let lastPut, !lastPut.isDeleted, !lastPut.seen.isDone,
            lastPut.seen.revision == task.seen.revision
        else { return true }
        let stamps = [Field.calendarState, .due, .checked].map {
            fields.register($0)?.stamp ?? .zero
        }
        return stamps[0] != stamps.max()
    }

    /// Gives a wish the file name of the request, for MOVE.
    package func rename(_ wish: EntryID, uid: Text) throws {
        guard tasks.items[wish] != nil else { throw TodoError.notFound }
        let name = ResourceName(file: request.file, uid: uid)
        let naming = RowEdit(details: [.text(.calendarResource, name.stored)])
        try editor.run(.edit([ShownRow([wish])], naming), on: list)
    }
}

extension ServedTask {
    /// A chore that is unticked, or added again before it is due, has lost its last tick.
    fileprivate var wasServedAsCompletedChore: Bool {
        guard let series = row.details.series else { return false }
        let isOnlyPutOff =
            series.last == nil && series.open.isPostponed && series.open.scheduled == series.start
        let isOnlyMovedOn =
            series.last != nil && item.wish.scheduleMark.completionTime == record?.movedOnTime
        return !isOnlyPutOff && !isOnlyMovedOn
    }
}

extension TaskList {
    /// The task that a MOVE to this file replaces, which must be another version of the same one (RFC 4791, 5.3.2.1).
    ///
    /// - Parameter own: the moved wish, if it is on this list.
    package func replaced(at file: Text, uid: Text, moving own: EntryID?) throws(TodoError)
        -> TaskResource?
    {
        try ResourceName.check(file: file)
        let namesake = items.wish(uid: uid).flatMap { $0 == own ? nil : $0 }
        guard namesake == wish(named: file) else { throw .uidConflict }
        return resource(file)
    }

    package func uid(of wish: EntryID) -> Text { items.name(of: wish).uid }
}
