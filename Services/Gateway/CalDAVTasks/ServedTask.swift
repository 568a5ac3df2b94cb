internal import ItemRules
package import ListCRDT
package import PlainText
internal import TimeZones

/// A row as a CalDAV resource.
package struct TaskResource: Sendable {
    package let file: Text
    /// With X-LARDER-SEEN.
    package let text: Text
    /// With its quotes.
    package let etag: String
    package let wishes: [EntryID]
    /// Set while it is as this client has sent it.
    let sent: (client: Text, text: Text)?

    /// A client gets its own text back. Any other needs X-LARDER-SEEN for its edits.
    package func text(for client: Text) -> Text {
        sent?.client == client ? sent?.text ?? text : text
    }
}

/// The wishes that one resource stands for: a row, or a part of one.
struct TaskRow {
    let row: ItemRow
    let isDone: Bool

    /// Tasks that clients have added stay apart, unless the list adds their amounts up and that loses nothing.
    static func all(of row: ItemRow, _ items: TaskItems, in list: TaskList) -> [TaskRow] {
        let isDone = row.state != .open
        var groups = [[row.wishes[0]]]
        for wish in row.wishes.dropFirst() {
            let isOwnTask = items.givenName(of: wish.id) != nil && items[wish.id]?.wasSent == true
            if isOwnTask, !list.addsUp || !list.canJoin(wish.id, with: groups[0].map(\.id)) {
                groups.append([wish])
            } else {
                groups[0].append(wish)
            }
        }
        // Subtasks name their parent by its UID, which is listed only if the task has it.
        let namer = items.namer(among: groups[0].map(\.id)).id
        let parents = groups[0].filter { $0.id != namer && items.hasSubtasks($0.id) }
        groups[0].removeAll { wish in parents.contains { $0.id == wish.id } }
        groups += parents.map { [$0] }
        guard groups.count > 1 else { return [TaskRow(row: row, isDone: isDone)] }
        return groups.compactMap { ItemRow(seen: $0, kind: row.listKind) }.map {
            TaskRow(row: $0, isDone: isDone)
        }
    }
}

/// A resource, with all that an edit of it has to know.
struct ServedTask {
    /// The wish whose name and text it has.
    let item: TaskItem
    let row: ItemRow
    let values: RowValues
    let record: SentTask?
    let todo: Todo
    let seen: SeenTodo
    let resource: TaskResource

    init(_ task: TaskRow, namedBy item: TaskItem, in list: TaskList) {
        let name = list.items.name(of: item.id)
        let values = RowValues(task.row, isDone: task.isDone, fields: item.fields, in: list.zone)
        let sent = list.sent(item.id)
        let updated = sent.flatMap { $0.todo.updated(to: values, keeping: $0.record.kept) }
        let others = task.row.ids.filter { $0 != item.id }.compactMap { list.items[$0] }
        let extras = ([item] + others).lazy.filter { !$0.wasSent }.compactMap {
            $0.wish.draft.calendarProperties
        }.first
        var todo =
            updated ?? sent?.todo ?? values.todo(uid: name.uid, extras: extras, in: list.zone)

        let covered = sent?.record.wishes(in: list.id) ?? []
        let joined = others.filter { !covered.contains($0.id) }.compactMap { list.sent($0.id) }
        for other in joined { todo = todo.joining(other.todo) }
        let revision = sent?.record.revision ?? 0
        var seen = SeenTodo(todo, of: task.row, in: list.id, revision: revision)
        if item.fields[.progress] != nil { seen.series = task.row.details.series }
        seen.hasBroughtUID = item.givenName == nil && item.ownName != nil

        var calendar = todo.calendar
        for index in calendar.children.indices
        where todo.uid != name.uid && calendar.children[index].name == "vtodo" {
            calendar.children[index].set("UID", toText: name.uid)
        }
        calendar.children[todo.taskIndex].set(SeenTodo.property, to: seen.encoded)
        let text = calendar.written
        let isAsSent =
            updated == nil && sent?.record.list == list.id && todo.uid == name.uid
            && Set(covered) == Set(task.row.ids)
        self.item = item
        self.values = values
        self.todo = todo
        self.seen = seen
        row = task.row
        record = sent?.record
        resource = TaskResource(
            file: name.file, text: text, etag: "\"\(text.digest.hex)\"", wishes: task.row.ids,
            sent: isAsSent ? sent.map { ($0.record.sender, $0.todo.text) } : nil)
    }
}
