package import ListCRDT

/// Describes a change in words, for people who watch the stream `larder:changes`: `milk: checked;
/// bread: removed`.
package enum ChangeWords {
    /// Entries that one description names.
    private static let entriesMax = 5
    /// Longer texts are cut after this many code points. Characters would be no limit, since a
    /// single one may have any number of code points.
    private static let textMax = 100

    package static func describe(_ delta: Delta) -> String {
        let told = delta.toldEntries
        let named: [String] = told.prefix(entriesMax).map { describe($0.key, $0.value) }
        let more = told.count - named.count
        return (named + (more > 0 ? ["and \(more) more"] : [])).joined(separator: "; ")
    }

    /// The collections that the change touches, each named once: `head items members`.
    package static func touches(_ delta: Delta) -> String {
        var words: [String] = []
        for (key, _) in delta.entries
        where !key.collection.isBookkeeping && words.last != name(of: key.collection) {
            words.append(name(of: key.collection))
        }
        return words.joined(separator: " ")
    }

    package static func name(of collection: DocumentCollection) -> String {
        switch collection {
        case .head: "head"
        case .items: "items"
        case .members: "members"
        case .shops: "shops"
        default: "collection-\(collection.rawValue)"
        }
    }

    private static func describe(_ key: EntryKey, _ change: EntryDelta) -> String {
        guard let told = change.told else {
            return "\(subject(key, Entry(versions: change.versions).shown)): removed"
        }
        let fields = told.fields
        let news =
            told.registers.map {
                words($0.field, $0.field.readable($0.content.value))
            }
            + fields.toldCounters.flatMap { $0.content.amounts.map { "\($0.word) \($0.value)" } }
        return "\(subject(key, fields)): \(news.joined(separator: ", "))"
    }

    private static func subject(_ key: EntryKey, _ fields: Fields) -> String {
        switch key.collection {
        case .head: "list"
        case .members: "member \(fields[.memberName]?.text.map(cut) ?? key.id.hex)"
        case .shops: "shop \(fields[.name]?.text.map(cut) ?? key.id.hex)"
        default: fields[.name]?.text.map(cut) ?? "item \(key.id.hex)"
        }
    }

    private static func words(_ field: Field, _ value: Value) -> String {
        switch (field, value) {
        case (.checked, .bool(let checked)): checked ? "checked" : "unchecked"
        case (.trashed, .bool(let trashed)): trashed ? "to the trash" : "out of the trash"
        case (.position, _): "placed"
        case (.passwordVerifier, _): "password set"
        case (.role, .int(let role)): Role(rawValue: role).map { "role \($0)" } ?? "role \(role)"
        default: "\(field.word) \(text(of: value))"
        }
    }

    package static func text(of value: Value) -> String {
        value.text.map(cut) ?? value.integer.map(String.init)
            ?? (value.truth.map { "\($0)" } ?? "-")
    }

    private static func cut(_ text: String) -> String {
        text.utf8.count <= textMax ? text : String(text.unicodeScalars.prefix(textMax)) + "…"
    }
}
