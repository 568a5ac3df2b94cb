import ListCRDT

/// The field names of version 0.1.0 in a live change. They follow the current ones of an entry.
enum LegacyLiveFields {
    /// The fields of lists and shelves that 0.1.0 named by their number.
    private static let numbered: Set<Field> = [
        .createdMilliseconds, .pinned, .archived, .template, .invitationRole,
        .expiresMilliseconds, .invitedBy,
    ]

    static func aliases(_ news: EntryNews) -> [(name: String, value: Value)] {
        var aliases: [(name: String, value: Value)] = []
        for slot in news.registers where numbered.contains(slot.field) {
            aliases.append(("field-\(slot.field.rawValue)", slot.content.value))
        }
        for slot in news.fields.toldCounters {
            aliases.append(("remaining", .int(slot.content.remaining)))
        }
        return aliases
    }
}
