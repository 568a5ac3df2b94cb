internal import ListCommands
package import ItemRules
package import ListCRDT
internal import PlainText
package import ReplicaStore

extension LarderStore {
    /// Makes a list that this account owns.
    public func makeList(named name: String) async throws(LarderError) -> List.ID {
        List.ID(try await LarderError.catching { try await newList(named: name) })
    }

    /// Adds what a person would type, such as “2 kg apples” or “cake tomorrow”. Several lines are
    /// read as a recipe. Amounts add up with what is on the list, and what was done is open again.
    public func add(_ text: String, to list: List.ID) async throws(LarderError) {
        try await edit(list) { _ = try $0.add(NewItems(text: Text(text)), to: $1) }
    }

    /// Checks off as much as the row showed when it was read. One that repeats moves on to its next
    /// date.
    public func check(_ row: Row) async throws(LarderError) {
        try await edit(row.list) { writer, list in
            let shown = try row.current(in: writer).map { ids in
                var shown = row.shown
                shown.items = ids
                return shown
            }
            try writer.run(.tick(shown), on: list)
        }
    }

    /// Leaves out the occurrence that a repeating row showed when it was read.
    public func skip(_ row: Row) async throws(LarderError) {
        guard row.rule != nil else {
            throw LarderError(
                DeviceError.refused("not_repeating", "“\(row.name.visible)” does not repeat."))
        }
        try await run(.skip([row.shown]), on: row)
    }

    /// Puts a row off to a day such as `2027-02-28`, and perhaps a time such as `16:30`. If it repeats, later
    /// occurrences keep their dates.
    public func postpone(_ row: Row, to day: String, at time: String? = nil)
        async throws(LarderError)
    {
        let clock = time.flatMap { TimeOfDay($0) }
        guard let date = CivilDate(day), time == nil || clock != nil else {
            throw LarderError(
                DeviceError.refused(
                    "invalid_date", "A day is written 2027-02-28, and a time 16:30."))
        }
        try await run(.edit([row.shown], RowEdit(postponingTo: date, at: clock)), on: row)
    }

    /// Opens a row that was checked off. If all of it was taken, all is wanted again.
    public func uncheck(_ row: Row) async throws(LarderError) {
        try await run(.untick([ShownRow(row.seen.row)]), on: row)
    }

    /// Opens all rows of a list, and nothing of them counts as taken any more.
    public func startAgain(_ list: List.ID) async throws(LarderError) {
        try await edit(list) { writer, list in
            try writer.run(.startAgain(writer.rows(of: list).map(ShownRow.init)), on: list)
        }
    }

    /// Removes a row, but not what has been added to it since it was read.
    public func remove(_ row: Row) async throws(LarderError) {
        try await run(.remove([row.shown]), on: row)
    }

    /// Gives a row an amount such as “3” or “1.5 kg”, or none. A bare number keeps the row's unit. What
    /// has been added to the row since it was read comes on top. Raising a row that was checked off opens it,
    /// and lowering one to what is taken checks it off.
    public func setAmount(_ text: String?, of row: Row) async throws(LarderError) {
        let (typed, unit) = (Text(text ?? "").trimmed, row.seen.row.amounts.first?.said.unit ?? "")
        guard let amount = typed.isEmpty ? Amount(0, nil) : Amount(field: typed, unit: unit) else {
            throw LarderError(
                DeviceError.refused("invalid_amount", "“\(typed.string.prefix(40))” is no amount."))
        }
        try await run(.edit([row.shown], RowEdit(amount: .typed(amount))), on: row)
    }

    /// Gives a row a note, or none.
    public func setNote(_ note: String?, of row: Row) async throws(LarderError) {
        let change = FieldChange.text(.note, Text(note ?? "").trimmed.nonEmpty?.string)
        try await run(.edit([row.shown], RowEdit(details: [change])), on: row)
    }

    /// Moves a row to the end of another list. If the server refuses it there, it comes back.
    public func move(_ row: Row, to list: List.ID) async throws(LarderError) {
        try await run(.transfer([row.shown], to: list.document, isCopy: false), on: row)
    }

    /// Adds what a row asks for to another list.
    public func copy(_ row: Row, to list: List.ID) async throws(LarderError) {
        try await run(.transfer([row.shown], to: list.document, isCopy: true), on: row)
    }

    /// “Done shopping”: puts the checked rows away, and remembers them as products. Rows that repeat stay,
    /// and so does everything on a packing list or a recipe.
    public func clearChecked(in list: List.ID) async throws(LarderError) {
        try await edit(list) { try $0.run(.clearTicked(nil), on: $1) }
    }

    /// Throws if the row is gone.
    private func run(_ command: ListCommand, on row: Row) async throws(LarderError) {
        try await edit(row.list) { writer, list in
            _ = try row.current(in: writer)
            try writer.run(command, on: list)
        }
    }

    func edit(
        _ list: List.ID,
        _ body: @escaping @Sendable (inout ReplicaWriter, DocumentID) throws -> Void
    ) async throws(LarderError) {
        _ = try await LarderError.catching { try await edit(Choice.id(list.document), body) }
    }
}

extension LarderStore.Row {
    fileprivate var shown: ShownRow {
        var shown = ShownRow(seen.row)
        shown.amounts = seen.row.amounts
        shown.wasOpen = !isDone
        if seen.row.details.repetition != nil {
            shown.occurrence = ShownRow.Occurrence(due: seen.row.details.due)
        }
        return shown
    }

    /// The rows that its items are in by now. Throws if there are none.
    fileprivate func current(in writer: ReplicaWriter) throws -> [[EntryID]] {
        let ids = Set(seen.row.ids)
        let rows = try writer.rows(of: list.document).map(\.ids).filter {
            !ids.isDisjoint(with: $0)
        }
        guard !rows.isEmpty else {
            throw DeviceError.refused("unknown_item", "“\(name.visible)” is no longer on the list.")
        }
        return rows
    }
}

/// What the calls above are made of. The command line edits with these, since its options need more
/// than is public.
extension LarderStore {
    package enum Choice: Sendable {
        case id(DocumentID)
        case name(String, to: NameChoice.Purpose, exactly: Bool)
    }

    package func newList(named name: String, settings: ListSettings = ListSettings()) async throws
        -> DocumentID
    {
        try await replica.edit {
            try $0.newList(named: name, username: username, settings: settings)
        }
    }

    /// Finds a list and edits it, in one transaction.
    package func edit<Value: Sendable>(
        _ choice: Choice,
        _ body: @escaping @Sendable (inout ReplicaWriter, DocumentID) throws -> Value
    ) async throws -> (list: DocumentID, result: Value) {
        let (list, result, step) = try await replica.edit { writer in
            let list: DocumentID
            switch choice {
            case .id(let id): list = id
            case .name(let name, let purpose, let isExact):
                writer.takesExactNames = isExact
                list = try writer.list(named: name, to: purpose)
            }
            return (list, try body(&writer, list), writer.undoStep)
        }
        history.add(step)
        return (list, result)
    }
}
