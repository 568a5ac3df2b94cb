internal import GatewayHTTP
internal import ItemRules
internal import ListCRDT

/// The kind, servings and note in a body that makes or changes a list. Null removes one.
struct ListSettingsBody: Decodable, Sendable {
    private enum Key: CodingKey { case kind, servings, note }

    private let kind, note: Given<String>?
    private let servings: Given<Int64>?

    init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: Key.self)
        (kind, note) = try (fields.given(String.self, .kind), fields.given(String.self, .note))
        servings = try fields.given(Int64.self, .servings)
    }

    var hasKind: Bool { kind != nil }
    var isEmpty: Bool { kind == nil && note == nil && servings == nil }

    func ofNewList() throws -> ListSettings {
        try check()
        return ListSettings(
            kind: ListKind(named: kind?.value), servings: servings?.value, note: note?.value)
    }

    /// Leaves out what the list has already.
    func changes(to old: ListSettings) throws -> [FieldChange] {
        try check()
        var changes: [FieldChange] = []
        if let kind, kind.value != old.kind.name { changes.append(.text(.kind, kind.value)) }
        if let note, note.value != old.note { changes.append(.text(.note, note.value)) }
        if let servings, servings.value != old.servings {
            changes.append(.set(.servings, servings.value.map { .int($0) } ?? .null))
        }
        return changes
    }

    private func check() throws {
        guard ListKind(named: kind?.value).name == kind?.value else {
            throw APIError(.invalidField, "The field `kind` is shopping, tasks, packing or recipe.")
        }
        try Self.check(servings: servings?.value)
    }

    static func check(servings: Int64?) throws {
        guard ListSettings.servingCounts ~= servings ?? 1 else {
            throw APIError(
                .invalidField,
                "The field `servings` is a number from 1 to \(ListSettings.servingCounts.upperBound)."
            )
        }
    }
}
