internal import ItemRules
internal import ListCRDT
internal import ListFiles
internal import PlainText

/// A wish, with what CalDAV reads of its entry.
final class TaskItem: Sendable {
    let wish: Wish
    let fields: Fields
    let thing: Text
    let givenName: ResourceName?
    /// The given name, or the one that it has brought from another list.
    let ownName: ResourceName?
    let wasSent: Bool
    /// Of the tasks that a client has made it a subtask of, or related it to.
    let relatedUIDs: [Text]

    init(_ id: EntryID, _ entry: Entry, in list: DocumentID) {
        wish = Wish(ItemView(id, entry))
        fields = entry.shown
        thing = wish.draft.thing
        givenName = ResourceName(storedIn: fields)
        ownName = givenName ?? ResourceName(broughtBy: id, with: fields, to: list)
        wasSent = fields[.calendarState]?.text != nil
        let extras = wasSent ? wish.draft.calendarProperties : nil
        relatedUIDs = ICalendar.properties(Text(extras ?? "")).filter { $0.name == "related-to" }
            .map { ICalendar.unescaped($0.value).printable }
    }

    var id: EntryID { wish.id }

    /// In the order of the list.
    static func precedes(_ left: TaskItem, _ right: TaskItem) -> Bool {
        let first = left.fields[.position]?.data ?? []
        let second = right.fields[.position]?.data ?? []
        return first == second ? left.id < right.id : first.lexicographicallyPrecedes(second)
    }
}

/// Finds the wishes of a list by their things and names. No two have the same file name or UID, even if moves have
/// brought equal ones together: the lowest id keeps it.
struct TaskItems: Sendable {
    private let list: DocumentID
    private(set) var all: [EntryID: TaskItem] = [:]
    private var things: [Text: [EntryID]] = [:]
    /// The wishes that have an `ownName`.
    private var files: [Text: [EntryID]] = [:]
    private var uids: [Text: [EntryID]] = [:]
    /// By the UID of their parent.
    private var subtasks: [Text: [EntryID]] = [:]

    init(of list: DocumentID) { self.list = list }

    subscript(id: EntryID) -> TaskItem? { all[id] }

    /// In the order of the list.
    func items(for thing: Text) -> [TaskItem] {
        (things[thing] ?? []).compactMap { all[$0] }.sorted(by: TaskItem.precedes)
    }

    /// Returns the things whose tasks may have changed.
    mutating func replace(_ id: EntryID, by new: TaskItem?) -> [Text] {
        let old = all[id]
        if let old { index(old) { $0.filter { $0 != id } } }
        all[id] = new
        if let new { index(new) { $0 + [id] } }
        let names = [old?.ownName, new?.ownName, ResourceName(derivedFrom: id, in: list)]
        let rivals = names.compactMap(\.self).flatMap {
            (files[$0.file] ?? []) + (uids[$0.uid] ?? [])
        }
        let parents = ((old?.relatedUIDs ?? []) + (new?.relatedUIDs ?? [])).compactMap(wish(uid:))
        return ([old, new] + (rivals + parents).map { all[$0] }).compactMap { $0?.thing }
    }

    private mutating func index(_ item: TaskItem, _ change: ([EntryID]) -> [EntryID]) {
        func update(_ table: inout [Text: [EntryID]], _ key: Text) {
            let ids = change(table[key] ?? [])
            table[key] = ids.isEmpty ? nil : ids
        }
        update(&things, item.thing)
        for uid in item.relatedUIDs { update(&subtasks, uid) }
        guard let name = item.ownName else { return }
        update(&files, name.file)
        update(&uids, name.uid)
    }

    /// The one of these wishes whose name and text their task has.
    func namer(among ids: [EntryID]) -> TaskItem {
        let items = ids.compactMap { all[$0] }
        return items.first { givenName(of: $0.id) != nil } ?? items.first(where: \.wasSent)
            ?? items[0]
    }

    func hasSubtasks(_ id: EntryID) -> Bool {
        !subtasks.isEmpty && subtasks[name(of: id).uid] != nil
    }

    func name(of id: EntryID) -> ResourceName {
        ownName(of: id) ?? ResourceName(derivedFrom: id, in: list)
    }

    func givenName(of id: EntryID) -> ResourceName? {
        all[id]?.givenName == nil ? nil : ownName(of: id)
    }

    private func ownName(of id: EntryID) -> ResourceName? {
        guard let name = all[id]?.ownName else { return nil }
        let owners = [
            files[name.file]?.min(), uids[name.uid]?.min(), derived(name.uid),
            name.file.before(".ics").flatMap(derived),
        ]
        return owners.allSatisfy { $0 ?? id == id } ? name : nil
    }

    func wish(file: Text) -> EntryID? {
        [files[file]?.min(), file.before(".ics").flatMap(derived)].compactMap(\.self).first {
            name(of: $0).file == file
        }
    }

    func wish(uid: Text) -> EntryID? {
        [uids[uid]?.min(), derived(uid)].compactMap(\.self).first { name(of: $0).uid == uid }
    }

    private func derived(_ uid: Text) -> EntryID? {
        ResourceName.wish(derivedFrom: uid, in: list).flatMap { all[$0]?.id }
    }
}
