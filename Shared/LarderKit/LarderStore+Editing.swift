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
        _ = try await LarderError.catching {
            try await add(to: .id(list.document)) { _, _ in try ItemDraft.checked(typed: text) }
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
        _ = try await LarderError.catching {
            try await edit(.id(row.list.document)) {
                try $0.perform(action, onSeen: row.seen.row, of: $1)
            }
        }
    }
}

/// What the calls above are made of. The command line edits with these, since its options need more
/// than is public.
extension LarderStore {
    package enum Choice: Sendable {
        case id(DocumentID)
        case name(String, to: NameChoice.Purpose, exactly: Bool)
    }

    package func newList(named name: String) async throws -> DocumentID {
        try await replica.edit { try $0.newList(named: name, username: username) }
    }

    package func add(
        to choice: Choice,
        _ read: @escaping @Sendable (ReplicaWriter, DocumentID) throws -> [ItemDraft]
    ) async throws -> (
        list: DocumentID, result: [(draft: ItemDraft, item: EntryID, outcome: Adding.Outcome)]
    ) {
        try await edit(choice) { writer, list in
            let drafts = try read(writer, list)
            let added = try writer.add(writer.sorting(drafts, into: list), to: list, on: .today)
            return zip(drafts, added).map { ($0, $1.item, $1.outcome) }
        }
    }

    /// Finds a list and edits it, in one transaction.
    package func edit<Value: Sendable>(
        _ choice: Choice,
        _ body: @escaping @Sendable (inout ReplicaWriter, DocumentID) throws -> Value
    ) async throws -> (list: DocumentID, result: Value) {
        try await replica.edit { writer in
            switch choice {
            case .id(let list): return (list, try body(&writer, list))
            case .name(let name, let purpose, let isExact):
                writer.takesExactNames = isExact
                let list = try writer.list(named: name, to: purpose)
                return (list, try body(&writer, list))
            }
        }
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
