internal import ItemRules
internal import ListCRDT
internal import PlainText

/// The last task that a client has sent for a wish, as `Field.calendarState` and `Field.calendarText` keep it.
struct SentTask {
    /// What one client has sent last. It has no newer X-LARDER-SEEN until it fetches the task.
    struct LastPut {
        let client: Text
        let seen: SeenTodo
        /// Whether the client has deleted the task since, and Larder has kept it.
        var isDeleted = false
    }

    /// The last move that a client has made by adding and deleting.
    struct Move {
        let client: Text
        let source: DocumentID
        /// That of the copy which it had added. The client has no other until it fetches the task.
        var etag: String?
    }

    private static let clientsMax = 4
    private static let bytesPerField = ListLimits.valueBytes

    var text: Text = ""
    /// Counts the changes of this record.
    private(set) var revision = 0
    var list: DocumentID
    /// The client that has sent exactly `text`. Empty if others' changes were merged into it.
    var sender: Text = ""
    /// Those that the text stands for.
    var wishes: [EntryID] = []
    /// For each part, the text holds while the row has this digest in `RowValues`.
    var kept: [TodoPart: Text] = [:]
    /// That of a chore's last tick, if clients have made all ticks by moving its date. It was then never served as completed.
    var movedOnTime: UInt64 = 0
    var move: Move?
    /// The latest first.
    private var lastPuts: [LastPut] = []

    init(in list: DocumentID) { self.list = list }

    /// Nil if there is none, or if it is damaged. Any editor's device can write the fields.
    init?(_ fields: Fields) {
        guard let stored = fields[.calendarState]?.text,
            let state = try? JSON(parsing: Text(stored)),
            let list = DocumentID(hex: state["list"].string ?? ""),
            let revision = state["revision"].integer, 1..<1 << 40 ~= revision
        else { return nil }
        self.list = list
        self.revision = Int(revision)
        // After concurrent edits, the end of a longer text may be left in the later fields.
        let bytes = Field.calendarText.flatMap { fields[$0]?.data ?? [] }
        let count = max(0, Int(clamping: state["bytes"].integer ?? 0))
        text = Text(bytes: Bytes(Array(bytes.prefix(count))))
        sender = state["sender"].text ?? ""
        wishes = (state["wishes"].text ?? "").words.compactMap { EntryID(hex: $0.string) }
        kept = [TodoPart: Text](encoded: state["kept"].text ?? "")
        movedOnTime = UInt64(state["movedOn"].string ?? "") ?? 0
        move = DocumentID(hex: state["move"]["from"].string ?? "").map {
            Move(
                client: state["move"]["client"].text ?? "", source: $0,
                etag: state["move"]["etag"].string)
        }
        lastPuts = (state["puts"].elements ?? []).compactMap { put in
            SeenTodo(encoded: put["seen"].text ?? "").map {
                LastPut(
                    client: put["client"].text ?? "", seen: $0, isDeleted: put["deleted"].isTrue)
            }
        }
    }

    func wishes(in other: DocumentID) -> [EntryID] {
        wishes.map { $0.moved(from: list, to: other) }
    }

    /// A task that is added again has the X-LARDER-SEEN of its earlier item, which must not count as newer.
    mutating func advanceRevision(beyond seen: SeenTodo?) {
        revision = max(revision, Int(Int32(clamping: seen?.revision ?? 0))) + 1
    }

    func lastPut(of client: Text) -> LastPut? { lastPuts.first { $0.client == client } }

    mutating func remember(_ put: LastPut) {
        let others = lastPuts.filter { $0.client != put.client }
        lastPuts = [put] + others.prefix(Self.clientsMax - 1)
    }

    /// They write every field of the text, so that concurrent edits do not mix.
    ///
    /// - Parameter fields: those that the wish has.
    func changes(replacing fields: Fields) throws(TodoError) -> [FieldChange] {
        guard text.count <= Field.calendarText.count * Self.bytesPerField else { throw .tooLarge }
        var changes = [FieldChange.text(.calendarState, state.string)]
        var rest = text.bytes.withBuffer { Array($0) }[...]
        for field in Field.calendarText where !rest.isEmpty || fields[field] ?? .null != .null {
            let piece = Array(rest.prefix(Self.bytesPerField))
            changes.append(.set(field, piece.isEmpty ? .null : .bytes(piece)))
            rest = rest.dropFirst(Self.bytesPerField)
        }
        return changes
    }

    /// A row of very many wishes leaves no room for the oldest of `lastPuts`.
    private var state: Text {
        let puts = lastPuts.map { put in
            JSON(members: [
                ("client", .string(put.client)), ("seen", .string(put.seen.encoded)),
                ("deleted", JSON(flag: put.isDeleted)),
            ])
        }
        let moved = move.map {
            JSON(members: [
                ("client", .string($0.client)), ("from", JSON($0.source.hex)),
                ("etag", JSON($0.etag)),
            ])
        }
        let written = JSON(members: [
            ("list", JSON(list.hex)), ("revision", JSON(number: Int64(revision))),
            ("bytes", JSON(number: Int64(text.count))), ("sender", .string(sender)),
            ("wishes", JSON(wishes.prefix(1_000).map(\.hex).joined(separator: " "))),
            ("kept", .string(kept.encoded)), ("movedOn", JSON(String(movedOnTime))),
            ("puts", .array(puts)), ("move", moved ?? .null),
        ]).written()
        guard written.count > Self.bytesPerField, !lastPuts.isEmpty else { return written }
        var shorter = self
        shorter.lastPuts.removeLast()
        return shorter.state
    }
}
