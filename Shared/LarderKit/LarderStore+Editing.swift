package import ItemRules
internal import ListCRDT
internal import PlainText
internal import ReplicaStore

extension LarderStore {
    /// Makes a list that this account owns.
    public func makeList(named name: String) async throws(LarderError) -> List.ID {
        let username = username
        return List.ID(try await edit { try $0.newList(named: name, username: username) })
    }

    /// Adds what a person would type, such as “2 kg apples” or “cake tomorrow”. Several lines are
    /// read as a recipe. Amounts add up with what is on the list, and what was done is open again.
    public func add(_ text: String, to list: List.ID) async throws(LarderError) {
        try await edit { writer in
            let drafts = try writer.sorting(ItemDraft.checked(typed: text), into: list.document)
            _ = try writer.add(drafts, to: list.document, on: .today)
        }
    }

    /// Checks off as much as the row showed when it was read. One that repeats moves on to its next
    /// date.
    public func check(_ row: Row) async throws(LarderError) { try await perform(.tick, on: row) }

    /// Opens a row that was checked off.
    public func uncheck(_ row: Row) async throws(LarderError) {
        try await perform(.untick(anew: false), on: row)
    }

    /// Removes a row, but not what has been added to it since it was read.
    public func remove(_ row: Row) async throws(LarderError) { try await perform(.remove, on: row) }

    private func perform(_ action: RowAction, on row: Row) async throws(LarderError) {
        try await edit { try $0.perform(action, onSeen: row.seen.row, of: row.list.document) }
    }

    private func edit<Value: Sendable>(
        _ body: @escaping @Sendable (inout ReplicaWriter) throws -> Value
    ) async throws(LarderError) -> Value {
        try await LarderError.catching { try await replica.edit(body) }
    }
}

extension ItemDraft {
    /// The items of a line or a recipe. Throws if there are none.
    package static func checked(typed text: String) throws -> [ItemDraft] {
        _ = try ReplicaWriter.checked(text, of: "item")
        let drafts = all(typed: Text(text), today: .today)
        guard !drafts.isEmpty else {
            throw DeviceError.refused("empty_name", "These lines have only headings, and no item.")
        }
        return drafts
    }
}
