package import ItemRules
package import ListCRDT
package import ListCommands
internal import ListFiles
package import PlainText
internal import ReplicaCore

/// Turns PUT and DELETE into list commands.
package struct TaskEditor<Store: ListStore> {
    private let tasks: TaskList
    private let editor: ListEditor<Store>

    private var list: DocumentID { tasks.id }
    private var today: CivilDate { editor.author.today }

    /// - Parameter tasks: the list as the editor's store has it.
    package init(_ tasks: TaskList, _ editor: ListEditor<Store>) {
        (self.tasks, self.editor) = (tasks, editor)
    }

    /// Returns the wish that it has added, if the resource is new.
    ///
    /// - Parameter sorting: gives drafts their aisles.
    @discardableResult
    package func put(
        _ todo: Todo, as file: Text, if conditions: Preconditions, now: Moment,
        sorting: ([ItemDraft]) -> [ItemDraft]
    ) throws -> EntryID? {
        let found = try find(file, if: conditions)
        guard tasks.names.wish(uid: todo.uid) == found?.wish else { throw TodoError.uidConflict }
        // A task that a client moves here says what it saw of another list.
        let seen = todo.seen?.list == list ? todo.seen : nil
        if let (wish, row) = found {
            let current = SeenTodo(tasks.todo(for: row, namedBy: wish), of: row, in: list)
            if let seen = conditions.namesVersion ? current : seen {
                try update(to: todo, from: seen, namedBy: wish)
            } else if todo.isDone {
                tickOnly(wish, of: row, as: todo)
            } else if current.isDone
                || digest(of: todo) != tasks.names[wish].digest
                    && !current.changedParts(of: todo).isSubset(of: [.category])
            {
                throw TodoError.unknownVersion
            }
        } else if let seen, !conditions.isForNewResource {
            try update(to: todo, from: seen, namedBy: nil)
        } else {
            guard ResourceName.isValid(file: file) else {
                throw TodoError.invalid(
                    "A file name has at most \(ResourceName.bytesMax) bytes, and no control characters."
                )
            }
            // A client that moves a task back deletes it from the other list, even if this fails.
            let isFromOtherList = todo.seen != nil && seen == nil
            guard isFromOtherList || !tasks.names.hasLeft(todo.uid) else { throw TodoError.gone }
            return try add(sorting([draft(of: todo, now: now)]), for: todo, as: file)
        }
        return nil
    }

    /// Without `If-Match`, the client may not have seen an open row's other wishes. “Delete completed tasks” arrives
    /// here too, so a row that looks done is only cleared, which ends no chore and empties no suitcase.
    package func delete(_ file: Text, if conditions: Preconditions) throws(TodoError) {
        guard tasks.wish(named: file) != nil, let (wish, row) = try find(file, if: conditions)
        else { throw .notFound }
        guard row.state == .open else { return editor.clearTicked(among: row.ids, in: list) }
        editor.perform(.remove, on: [conditions.namesVersion ? row.ids : [wish]], in: list)
    }

    private func find(_ file: Text, if conditions: Preconditions) throws(TodoError) -> (
        wish: EntryID, row: ItemRow
    )? {
        let found = tasks.wish(named: file).flatMap { wish in
            let alike = editor.wishes(
                for: editor.wishes([wish], in: list).map(\.draft.thing), in: list)
            return ItemRow.all(alike, today: today, kind: editor.kind(of: list)).first {
                $0.ids.contains(wish)
            }.map { (wish: wish, row: $0) }
        }
        guard conditions.hold(for: found.map { tasks.resource(for: $0.row, namedBy: $0.wish).etag })
        else { throw .preconditionFailed }
        return found
    }

    // MARK: Adding

    private func digest(of todo: Todo) -> Text {
        Text((todo.digests + [todo.rule ?? ""]).joined(" ").digest.hex)
    }

    private func draft(of todo: Todo, now: Moment) -> ItemDraft {
        let reader = LineReader(for: tasks.document, today: today, now: now.time)
        var draft = reader.item(todo.line, hasOwnDate: todo.due != nil)
        let (repetition, note) = repetition(of: todo, note: todo.note)
        (draft.checked, draft.note, draft.category) = (
            todo.isDone, note.nonEmpty?.string, todo.category.nonEmpty?.string
        )
        draft.repetition =
            repetition ?? draft.repetition ?? (todo.isDone ? nil : todo.seen?.repetition)
        draft.due = todo.due?.date ?? draft.due ?? repetition?.first(from: today)
        (draft.time, draft.language) = (todo.due?.time ?? draft.time, Language.typist?.itemTag)
        return draft
    }

    /// As in an import, a rule that says more than a repetition can is also kept in the note.
    private func repetition(of todo: Todo, note: Text) -> (Repetition?, note: Text) {
        guard let rule = todo.rule else { return (nil, note) }
        var isWhole = true
        let found = ICalendar.repetition(rule, due: todo.due?.date, isWhole: &isWhole)
        return (found, isWhole || note.contains(rule) ? note : (note + "\nRRULE: " + rule).trimmed)
    }

    private func add(_ drafts: [ItemDraft], for todo: Todo, as file: Text) throws(CommandError)
        -> EntryID
    {
        let joined = try editor.add(drafts, to: list)[0].item
        let wish =
            editor.undoStep.changes.first { $0.key.collection == .items && $0.before == nil }?.key
            .id ?? joined
        guard !tasks.names.isGiven(wish) else { return wish }
        var changes: [FieldChange] = [
            .text(
                .calendarResource,
                ResourceName(file: file, uid: todo.uid, digest: digest(of: todo)).stored)
        ]
        if !todo.extras.isEmpty {
            changes.append(.text(.calendarProperties, todo.extras.joined("\n").string))
        }
        editor.update(wish, changes, in: list)
        return wish
    }

    // MARK: Editing

    /// The task's own line and date are all that tells what its sender saw.
    private func tickOnly(_ wish: EntryID, of row: ItemRow, as todo: Todo) {
        guard !row.hasPassed(todo.due?.date), let own = editor.row([wish], in: list) else { return }
        editor.tick(
            [wish], having: ItemDraft(line: todo.line).said.amount.map { [$0] } ?? own.amounts,
            in: list)
    }

    private func update(to todo: Todo, from seen: SeenTodo, namedBy wish: EntryID?)
        throws(TodoError)
    {
        guard let row = editor.row(seen.wishes, in: list) else { throw .gone }
        var parts = seen.changedParts(of: todo)
        // A client that drops unknown properties may drop categories too.
        if todo.seen == nil, todo.category.isEmpty { parts.remove(.category) }
        let isLate = todo.isDone != seen.isDone && row.hasPassed(seen.due)
        if isLate { parts.remove(.date) }

        var edit = RowEdit(details: details(of: todo, parts, on: row))
        var amounts = seen.amounts
        if parts.contains(.summary),
            case .change(let name, let amount, _) = row.reading(
                todo.line, having: seen.amounts, named: seen.name)
        {
            (edit.name, edit.amount, edit.wasOpen) = (name, amount, !seen.isDone && !todo.isDone)
            if let name, !parts.contains(.category) {
                editor.guessCategory(of: row.ids, renamedTo: name, in: list)
            }
            if case .written(let typed) = amount { amounts = [typed] }
            if case .replaced(let pairs) = amount { amounts = pairs.map(\.new) + amounts }
        }
        if parts.contains(.extras) {
            editor.update(
                wish ?? row.id, [.text(.calendarProperties, todo.extras.joined("\n").string)],
                in: list)
        }
        if edit.name != nil || edit.amount != nil || !edit.details.isEmpty {
            editor.edit([row.ids], edit, in: list)
        }
        guard todo.isDone != seen.isDone, !isLate else { return }
        if todo.isDone {
            editor.tick(row.ids, having: amounts, in: list)
        } else {
            editor.perform(.untick(anew: true), on: [row.ids], in: list)
        }
    }

    private func details(of todo: Todo, _ parts: Set<SeenTodo.Part>, on row: ItemRow)
        -> [FieldChange]
    {
        let stored = Text(row.details.note ?? "")
        let (repetition, note) = repetition(
            of: todo, note: parts.contains(.note) ? todo.note : stored)
        var details: [FieldChange] = []
        if parts.contains(.note) || note != stored {
            details.append(.text(.note, note.nonEmpty?.string))
        }
        if parts.contains(.category) {
            details.append(.text(.category, todo.category.nonEmpty?.string))
        }
        if parts.contains(.date) { details.append(.text(.due, todo.due?.date.text)) }
        if parts.contains(.time) { details.append(.text(.time, todo.due?.time?.text)) }
        // No rule is served, so removing the date is the only way to end a repetition.
        if repetition != nil || parts.contains(.date) && todo.due == nil {
            details += Repetition.changes(to: repetition)
        }
        return details
    }
}
