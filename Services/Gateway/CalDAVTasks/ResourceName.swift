internal import ListCRDT
internal import PlainText

/// The file name and UID of a wish: those that a client gave it, or else derived from its id.
struct ResourceName {
    static let bytesMax = 255

    let file, uid: Text
    /// Of the task as its client first sent it.
    var digest: Text = ""

    static func isValid(_ text: Text) -> Bool {
        1...bytesMax ~= text.count && text == text.printable && !text.contains("\n")
    }

    static func isValid(file: Text) -> Bool { isValid(file) && file != "." && file != ".." }

    /// The value of `Field.calendarResource`.
    var stored: String { [file, uid, digest].joined("\n").string }
}

extension ResourceName {
    init?(storedIn entry: Entry) {
        guard let text = entry.shown[.calendarResource]?.text,
            case let lines = Text(text).split("\n"), lines.count >= 3,
            Self.isValid(file: lines[0]), Self.isValid(lines[1])
        else { return nil }
        self.init(file: lines[0], uid: lines[1], digest: lines[2])
    }
}

/// The names of all wishes of a list. No two share a file name or a UID, even if moves have brought equal ones together.
struct ResourceNames: Sendable {
    private let list: DocumentID
    private let document: Document
    private var given: [EntryID: ResourceName] = [:]
    private var files: [Text: EntryID] = [:]
    private var uids: [Text: EntryID] = [:]

    init(_ list: DocumentID, _ document: Document) {
        (self.list, self.document) = (list, document)
        for (key, entry) in document.entries where key.collection == .items {
            guard let name = ResourceName(storedIn: entry),
                wish(file: name.file) ?? wish(uid: name.uid) == nil
            else { continue }
            (given[key.id], files[name.file], uids[name.uid]) = (name, key.id, key.id)
        }
    }

    subscript(wish: EntryID) -> ResourceName {
        let uid = Text(masked(wish).hex)
        return given[wish] ?? ResourceName(file: uid + ".ics", uid: uid)
    }

    func isGiven(_ wish: EntryID) -> Bool { given[wish] != nil }

    func wish(file: Text) -> EntryID? { files[file] ?? file.before(".ics").flatMap(listed) }
    func wish(uid: Text) -> EntryID? { uids[uid] ?? listed(uid) }

    /// Whether the list remembers the wish of this UID as moved, or as ticked and removed.
    func hasLeft(_ uid: Text) -> Bool {
        let ids = [TaskList.entry(for: uid, in: list), derived(uid)]
        return document.entries.contains { key, entry in
            (key.collection == .moved || key.collection == .retired)
                && (ids.contains(key.id) || ResourceName(storedIn: entry)?.uid == uid)
        }
    }

    /// Ids of wishes are unique only within their list. This is its own inverse.
    private func masked(_ id: Identifier) -> Identifier {
        Identifier(high: id.high ^ list.low, low: id.low ^ list.high)
    }

    private func derived(_ uid: Text) -> EntryID? { Identifier(hex: uid.string).map(masked) }

    private func listed(_ uid: Text) -> EntryID? {
        derived(uid).flatMap { document.entries[EntryKey(.items, $0)] == nil ? nil : $0 }
    }
}
