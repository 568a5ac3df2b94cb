package import ListCRDT
package import PlainText

/// The file name and UID of a wish: those that a client gave it, or else derived from its id.
package struct ResourceName: Sendable {
    static let bytesMax = 255

    let file, uid: Text

    static func isValid(_ text: Text) -> Bool {
        1...bytesMax ~= text.count && text == text.printable && !text.contains("\n")
    }

    static func isValid(file: Text) -> Bool { isValid(file) && file != "." && file != ".." }

    static func check(file: Text) throws(TodoError) {
        guard isValid(file: file) else {
            throw .invalid("A file name has at most \(bytesMax) bytes, and no control characters.")
        }
    }

    /// The value of `Field.calendarResource`. It is valid only with a third line, which may be empty.
    var stored: String { [file, uid, ""].joined("\n").string }

    /// The id for the wish that a client adds, so that two gateways which get the same request add the same one.
    ///
    /// - Parameter attempt: counts the ids that the list has used for this UID before.
    package static func wish(addedAs uid: Text, in list: DocumentID, attempt: Int = 0) -> EntryID {
        let digest = (Text(list.hex) + uid + (attempt == 0 ? "" : Text("\n\(attempt)"))).digest
        return EntryID(high: digest.high, low: digest.low >> 32 + 1)
    }

    /// The wish that has this UID unless a client has given it another.
    static func wish(derivedFrom uid: Text, in list: DocumentID) -> EntryID? {
        Identifier(hex: uid.string).map { masked($0, in: list) }
    }

    /// The ids that the wish of a UID usually has.
    static func wishes(for uid: Text, in list: DocumentID) -> [EntryID] {
        [wish(addedAs: uid, in: list), wish(derivedFrom: uid, in: list)].compactMap(\.self)
    }

    /// Ids of wishes are unique only within their list. This is its own inverse.
    private static func masked(_ id: Identifier, in list: DocumentID) -> Identifier {
        Identifier(high: id.high ^ list.low, low: id.low ^ list.high)
    }
}

extension ResourceName {
    init(derivedFrom wish: EntryID, in list: DocumentID) {
        let uid = Text(Self.masked(wish, in: list).hex)
        self.init(file: uid + ".ics", uid: uid)
    }

    /// A moved wish keeps the derived name that it had on its first list, by which its subtasks know it.
    init?(broughtBy wish: EntryID, with fields: Fields, to list: DocumentID) {
        guard let first = fields.visitedLists.first, first != list else { return nil }
        self.init(derivedFrom: wish.moved(from: list, to: first), in: first)
    }

    init?(storedIn fields: Fields) {
        guard let text = fields[.calendarResource]?.text,
            case let lines = Text(text).split("\n"), lines.count >= 3,
            Self.isValid(file: lines[0]), Self.isValid(lines[1])
        else { return nil }
        self.init(file: lines[0], uid: lines[1])
    }
}
