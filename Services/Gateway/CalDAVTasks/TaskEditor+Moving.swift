internal import ItemRules
package import ListCRDT
internal import ListCommands
package import PlainText
internal import ReplicaCore

/// A task that a client adds to one list, and deletes from another.
package struct ArrivingTask {
    /// What the PUT has added, if it came before the DELETE.
    struct Copy {
        let wishes: [EntryID]
        let etag: String
        let stamp: Stamp
    }

    let todo: Todo
    let file, client: Text
    var copy: Copy?

    package init(_ todo: Todo, _ request: TaskRequest) {
        self.todo = todo
        file = request.file
        client = request.client
    }
}

/// The same task on the list that it leaves.
package struct LeavingTask {
    let list: DocumentID
    /// The wish that has its name.
    let wish: EntryID
    package let wishes: [EntryID]
    /// What its client had.
    let base: SeenTodo
}

/// Most clients move a task by a PUT and a DELETE. The host then calls `leave`, moves the wishes, and calls `arrive`.
extension TaskEditor {
    /// Lists again what a DELETE has removed, and returns the wishes of its task.
    ///
    /// - Parameter deleted: as `TaskList.deletion` gives them.
    @discardableResult
    package func restore(_ deleted: [EntryID]) throws -> [EntryID] {
        for key in deleted.map({ EntryKey(.items, $0) }) {
            guard let entry = tasks.document.entry(key), !entry.isListed, entry.shown.movedTo == nil
            else { continue }
            try editor.run(.write(.change([.restoration]), to: key), on: list)
        }
        return deleted.first.flatMap(edited(tasks).task)?.row.ids ?? []
    }

    /// Restores the task. Throws `notFound` if there is none to move.
    package func leave(_ deleted: [EntryID], as arriving: ArrivingTask) throws -> LeavingTask {
        try restore(deleted)
        let now = edited(tasks)
        guard let task = deleted.first.flatMap(now.task), !hasEdited(task, beside: arriving.copy)
        else { throw TodoError.notFound }
        let base = sender(of: arriving, on: now).base(of: arriving.todo, for: task, isMoving: true)
        // Its title has the amounts of all that its client saw, also of those that a DELETE leaves.
        let all = deleted + base.wishes.filter { !deleted.contains($0) }
        let wishes = all.filter { now.items[$0] != nil }
        guard wishes.count <= TaskList.movedWishesMax else { throw TodoError.notFound }
        return LeavingTask(list: list, wish: task.item.id, wishes: wishes, base: base)
    }

    /// Puts the moved wishes in the place of the copy, with what the client has changed on the way.
    package func arrive(_ leaving: LeavingTask, as arriving: ArrivingTask) throws {
        let wish = leaving.wish.moved(from: leaving.list, to: list)
        guard let item = tasks.items[wish] else { throw TodoError.notFound }
        for copy in arriving.copy?.wishes ?? [] where tasks.items[copy] != nil {
            try editor.run(.write(.change([.replacement]), to: EntryKey(.items, copy)), on: list)
        }
        let name = ResourceName(file: arriving.file, uid: arriving.todo.uid).stored
        if item.givenName?.stored != name {
            let naming = FieldChange.text(.calendarResource, name)
            try editor.run(.write(.change([naming]), to: EntryKey(.items, wish)), on: list)
        }
        let sender = sender(of: arriving, on: edited(tasks))
        guard let task = sender.tasks.task(wish) else { throw TodoError.notFound }
        let edit = TaskEdit(of: task, to: arriving.todo, from: leaving.base.moved(to: list))
        let chore = ChoreChange(edit, by: arriving.client, today: tasks.today)
        if !edit.changed.isEmpty { try sender.apply(edit, chore) }
        let move = SentTask.Move(
            client: arriving.client, source: leaving.list, etag: arriving.copy?.etag)
        _ = try sender.keep(edit, hasAdvanced: chore == .advanced, move: move)
    }

    /// A client that edits the original after it has added the copy wants both.
    private func hasEdited(_ task: ServedTask, beside copy: ArrivingTask.Copy?) -> Bool {
        guard let copy, let put = task.record?.lastPut(of: request.client), !put.isDeleted,
            put.seen.revision == task.seen.revision
        else { return false }
        return task.item.fields.register(.calendarState)?.stamp ?? .zero > copy.stamp
    }

    private func sender(of arriving: ArrivingTask, on now: TaskList) -> TaskEditor {
        var put = TaskRequest(
            file: arriving.file, if: Preconditions(), client: arriving.client,
            seconds: request.seconds)
        put.past = [:]
        return TaskEditor(now, editor, put)
    }
}

extension TaskList {
    /// A larger row is only added and deleted.
    static let movedWishesMax = 100

    /// What a DELETE is about: the digest of its task's UID, and its wishes, first the one with that
    /// UID. Nil if it will be refused.
    package func deletion(_ given: TaskRequest) -> (uidDigest: Text, wishes: [EntryID])? {
        let request = acceptingETagOfCopy(in: given)
        guard let task = wish(named: request.file).flatMap(task),
            request.conditions.hold(for: task.resource.etag),
            task.row.ids.count <= Self.movedWishesMax
        else { return nil }
        let own = task.item.id
        let others = request.conditions.namesVersion || task.todo.isDone ? task.row.ids : []
        return (uid(of: own).shortDigest, [own] + others.filter { $0 != own })
    }

    /// The task that a PUT has added as this wish. Nil if it has left, or if somebody has edited its
    /// item since: that would be lost with the copy.
    package func arrivingTask(addedAs wish: EntryID) -> ArrivingTask? {
        guard let task = task(wish), let (record, todo) = sent(wish), !record.sender.isEmpty,
            let added = task.item.fields.register(.calendarResource)?.stamp
        else { return nil }
        let isAsAdded = record.wishes.allSatisfy { id in
            guard let item = items[id], item.wish.draft.acquired == 0 else { return false }
            return item.fields.registers.allSatisfy {
                $0.field.isOfSentTask || $0.field == .calendarProperties
                    || $0.content.stamp <= added
            }
        }
        guard isAsAdded else { return nil }
        let put = TaskRequest(
            file: task.resource.file, if: Preconditions(), client: record.sender, seconds: 0)
        var arriving = ArrivingTask(todo, put)
        arriving.copy = ArrivingTask.Copy(
            wishes: record.wishes, etag: task.resource.etag, stamp: added)
        return arriving
    }

    /// Whether that client has brought the wish here from `source`, by a PUT and a DELETE.
    package func wasMoved(_ wish: EntryID, from source: DocumentID, by client: Text) -> Bool {
        let move = items[wish].flatMap { SentTask($0.fields) }?.move
        return move?.client == client && move?.source == source
    }

    /// The moved wish has another ETag than the copy that it has replaced, which is no conflict for the
    /// copy's client. Its request is merged like one without `If-Match`.
    func acceptingETagOfCopy(in request: TaskRequest) -> TaskRequest {
        guard request.conditions.namesVersion,
            let item = wish(named: request.file).flatMap({ items[$0] }), item.wish.wasMoved,
            let move = SentTask(item.fields)?.move, move.client == request.client,
            let etag = move.etag, request.conditions.hold(for: etag)
        else { return request }
        var accepted = request
        accepted.conditions = Preconditions()
        return accepted
    }
}

extension TaskRequest {
    /// Whether a PUT that has followed its item may have been meant to bring it back. Nothing in it
    /// then tells on which list its client has the task.
    package func mayMoveBack(_ todo: Todo) -> Bool {
        todo.seen == nil && !conditions.namesVersion && (try? ResourceName.check(file: file)) != nil
    }
}

extension Todo {
    /// The digests of the UIDs that it may have had on another list. A client may give it a new one as it
    /// moves it. With a new title too, it is another task that began as a copy.
    package func uidDigests(whenPutInto list: DocumentID) -> [Text] {
        guard let seen, seen.list != list, !seen.isOf(uid: uid),
            seen.digests[.summary] == digests[.summary], let former = seen.servedUIDDigest,
            former != uid.shortDigest
        else { return [uid.shortDigest] }
        return [uid.shortDigest, former]
    }
}
