internal import ItemRules
package import ListCRDT
package import PlainText
package import TimeZones

/// One state of a list as a calendar of tasks. An update renders only the things whose items have changed.
package struct TaskList: Sendable {
    /// How many tasks add up to one. Each is compared with all the others.
    private static let joinedMax = 20

    package let id: DocumentID
    let zone: SystemTimeZone?
    package private(set) var document = Document(kind: .list)
    package private(set) var today: CivilDate
    private(set) var kind = ListKind.unspecified
    private(set) var items: TaskItems
    /// By the things that they are for.
    private(set) var rendered: [Text: [TaskResource]] = [:]
    /// The sum of the digests of its id, and of all file names with their ETags.
    private(set) var checksum: UInt64
    /// Of all texts.
    package private(set) var bytes = 0

    /// - Parameter document: all of it.
    package init(_ id: DocumentID, _ document: Document, today: CivilDate, zone: SystemTimeZone?) {
        self.id = id
        self.zone = zone
        self.today = today
        items = TaskItems(of: id)
        checksum = Text(id.hex).digest.low
        update(to: document, today: today)
    }

    /// `new` may be an earlier state of the list, too.
    package mutating func update(to new: Document, today: CivilDate) {
        let (gone, come) = document.entries.changes(to: new.entries, in: .items)
        document = new
        let changed = Set(gone + come).map { ($0, new.entries[EntryKey(.items, $0)]) }
        _ = replace(changed, kind: new.listKind, today: today)
    }

    /// Leaves `document` as it is. Returns the things that it has rendered anew.
    mutating func replace(_ entries: [(EntryID, Entry?)], kind new: ListKind, today day: CivilDate)
        -> Set<Text>
    {
        var things = Set<Text>()
        for (id, entry) in entries {
            let item = entry.flatMap { $0.isListed ? TaskItem(id, $0, in: self.id) : nil }
            things.formUnion(items.replace(id, by: item))
        }
        if new != kind || day != today {
            let affected = items.all.values.filter {
                new != kind || $0.wish.draft.repetition != nil
            }
            things.formUnion(affected.map(\.thing))
        }
        kind = new
        today = day
        for thing in things { render(thing) }
        return things
    }

    private mutating func render(_ thing: Text) {
        let new = rows(for: thing).map {
            ServedTask($0, namedBy: items.namer(among: $0.row.ids), in: self).resource
        }
        for resource in rendered[thing] ?? [] {
            checksum &-= resource.checksum
            bytes -= resource.bytes
        }
        for resource in new {
            checksum &+= resource.checksum
            bytes += resource.bytes
        }
        rendered[thing] = new.isEmpty ? nil : new
    }

    private func rows(for thing: Text) -> [TaskRow] {
        ItemRow.all(items.items(for: thing).map(\.wish), today: today, kind: kind).flatMap {
            TaskRow.all(of: $0, items, in: self)
        }
    }

    // MARK: Resources

    /// In the order of the list.
    package var resources: [TaskResource] {
        let placed = rendered.values.joined().compactMap { resource in
            items[resource.wishes[0]].map { (item: $0, resource: resource) }
        }
        return placed.sorted { TaskItem.precedes($0.item, $1.item) }.map(\.resource)
    }

    /// The wish that has this file name, whether or not its row is listed by it.
    package func wish(named file: Text) -> EntryID? { items.wish(file: file) }

    package func listed(_ file: Text) -> TaskResource? {
        wish(named: file).flatMap { items[$0] }.flatMap { rendered[$0.thing] }?.first {
            $0.file == file
        }
    }

    /// A task that has joined another row is no longer listed, but its client can still fetch it after the PUT.
    package func resource(_ file: Text) -> TaskResource? {
        listed(file) ?? wish(named: file).flatMap(task)?.resource
    }

    /// The listed one that stands for this wish.
    package func resource(of wish: EntryID) -> TaskResource? {
        items[wish].flatMap { rendered[$0.thing] }?.first { $0.wishes.contains(wish) }
    }

    /// With the name and the text of this wish.
    func task(_ wish: EntryID) -> ServedTask? {
        guard let item = items[wish],
            let row = rows(for: item.thing).first(where: { $0.row.ids.contains(wish) })
        else { return nil }
        return ServedTask(row, namedBy: item, in: self)
    }

    // MARK: What clients have sent

    var addsUp: Bool { kind.has(.products) }

    /// Nil also if the stored text is damaged. The task is then served from its fields.
    func sent(_ wish: EntryID) -> (record: SentTask, todo: Todo)? {
        guard let record = items[wish].flatMap({ SentTask($0.fields) }),
            let todo = try? Todo(parsing: record.text, in: zone)
        else { return nil }
        return (record, todo)
    }

    func canJoin(_ wish: EntryID, with others: [EntryID]) -> Bool {
        guard let own = sent(wish) else { return true }
        guard others.count(where: { items[$0]?.wasSent == true }) < Self.joinedMax else {
            return false
        }
        let all = others.compactMap(sent)
        let isCovered = all.contains { $0.record.wishes(in: id).contains(wish) }
        // A subtask does not join what was added in Larder, either.
        let mayJoinUnsent = !all.isEmpty || own.todo.task["related-to"] == nil
        return isCovered || mayJoinUnsent && all.allSatisfy { $0.todo.canJoin(own.todo) }
    }
}

extension TaskResource {
    fileprivate var checksum: UInt64 { (file + Text(etag)).digest.low }
    fileprivate var bytes: Int { text.count + (sent?.text.count ?? 0) }
}
