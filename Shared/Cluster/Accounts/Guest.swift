package import ListCRDT

/// Somebody who uses one list by its link, without an account.
package struct Guest: Hashable, Sendable {
    /// In Unicode scalars.
    package static let nameLengthMax = 40
    /// Ends a guest's username, and is all of it until they give a name. So guests are marked
    /// wherever a name is shown, and no account can have their name.
    package static let mark = "(guest)"

    package let list: DocumentID
    package let link: EntryID
    /// The owner against whose storage quota their edits count.
    package let host: UserID
    /// Guests may only read until they give a name.
    package let isNamed: Bool

    package init(list: DocumentID, link: EntryID, host: UserID, username: String) {
        (self.list, self.link, self.host) = (list, link, host)
        isNamed = username != Self.mark
    }

    /// The username for a typed name. Nil if that is empty or too long. What would disturb a line of
    /// text is dropped and not refused, because the name may have been typed offline.
    package static func username(for typed: String) -> String? {
        let joiners: Set<Unicode.Scalar> = ["\u{200C}", "\u{200D}"]
        let words = typed.unicodeScalars.split(whereSeparator: \.properties.isWhitespace).map {
            $0.filter { scalar in
                ![.control, .format].contains(scalar.properties.generalCategory)
                    || joiners.contains(scalar)
            }
        }
        let name = words.filter { !$0.allSatisfy(\.properties.isDefaultIgnorableCodePoint) }.map {
            String(String.UnicodeScalarView($0))
        }
        .joined(separator: " ")
        return (1...nameLengthMax).contains(name.unicodeScalars.count) ? "\(name) \(mark)" : nil
    }
}
