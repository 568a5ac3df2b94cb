package import ListCRDT
package import PlainText

/// What the head of a list says besides its name.
package struct ListSettings: Sendable {
    package static let servingCounts: ClosedRange<Int64> = 1...999

    package var kind: ListKind
    package let servings: Int64?
    /// A recipe's method, or a link to it.
    package let note: String?
    package var photo: Identifier?
    /// The text from which a recipe was read, unless it is too long to be stored.
    package var original: String?

    package init(
        kind: ListKind = .unspecified, servings: Int64? = nil, note: String? = nil,
        photo: Identifier? = nil, original: String? = nil
    ) {
        let fits = original?.utf8.count ?? 0 <= ListLimits.valueBytes
        self.original = fits ? original.words?.string : nil
        self.photo = photo
        (self.kind, self.note) = (kind, note.words?.string)
        self.servings = Self.servingCounts ~= servings ?? 0 ? servings : nil
    }

    package init(head entry: Entry?) {
        let head = entry?.shown
        self.init(
            kind: ListKind(named: head?[.kind]?.text), servings: head?[.servings]?.integer,
            note: head?[.note]?.text, photo: Identifier(hex: head?[.photo]?.text ?? ""),
            original: head?[.original]?.text)
    }

    package init(_ json: JSON) {
        self.init(
            kind: ListKind(named: json["kind"].string), servings: json["servings"].integer,
            note: json["note"].string, photo: Identifier(hex: json["photo"].string ?? ""),
            original: json["original"].string)
    }

    package var members: [JSON.Member] {
        [
            ("kind", JSON(kind.name)), ("servings", JSON(number: servings)), ("note", JSON(note)),
            ("photo", JSON(photo?.hex)), ("original", JSON(original)),
        ]
    }

    /// Sets those that it has.
    package var changes: [FieldChange] {
        var changes: [FieldChange] = []
        if let name = kind.name { changes.append(.text(.kind, name)) }
        if let servings { changes.append(.set(.servings, .int(servings))) }
        if let note { changes.append(.text(.note, note)) }
        if let photo { changes.append(.text(.photo, photo.hex)) }
        if let original { changes.append(.text(.original, original)) }
        return changes
    }
}

extension ListView {
    package var kind: ListKind { ListKind(named: kindName) }
    package var settings: ListSettings {
        ListSettings(kind: kind, servings: servings, note: note, photo: photo, original: original)
    }

    package func rows(on today: CivilDate) -> [ItemRow] {
        ItemRow.all(items.map(Wish.init), today: today, kind: kind)
    }
}

extension Document {
    package var listKind: ListKind { ListSettings(head: entries[.head]).kind }
}
