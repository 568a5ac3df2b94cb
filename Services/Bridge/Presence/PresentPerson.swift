import Foundation
package import ListCRDT

/// A person who has a list open.
package struct PresentPerson: Hashable, Comparable, Sendable {
    package let user: UserID
    package let username: String

    package init(user: UserID, username: String) {
        self.user = user
        self.username = username
    }

    package static func < (left: PresentPerson, right: PresentPerson) -> Bool {
        left.username == right.username ? left.user < right.user : left.username < right.username
    }

    /// Each person once, in the order of their names, up to the limit of people named for one list.
    static func listed(_ people: some Sequence<PresentPerson>) -> [PresentPerson] {
        var seen: Set<UserID> = []
        return Array(
            people.sorted().filter { seen.insert($0.user).inserted }.prefix(PresenceBoard.peopleMax)
        )
    }
}

/// The format in which bridges write to Redis who has a list open: `4f3a… ada,90c1… ben`. Spaces
/// and commas, which only the names of guests have, are percent-encoded.
package enum PresenceText {
    private static let plain = CharacterSet(charactersIn: " ,%").inverted

    package static func text(of people: [PresentPerson]) -> String {
        people.map {
            "\($0.user.hex) \($0.username.addingPercentEncoding(withAllowedCharacters: plain) ?? "")"
        }.joined(separator: ",")
    }

    /// Parses the format and leaves out whatever does not fit it.
    package static func people(in text: String) -> [PresentPerson] {
        text.split(separator: ",").prefix(PresenceBoard.peopleMax).compactMap { entry in
            let words = entry.split(separator: " ")
            guard words.count == 2, let user = UserID(hex: String(words[0])),
                let username = words[1].removingPercentEncoding
            else { return nil }
            return PresentPerson(user: user, username: username)
        }
    }

    package static func text(of lists: [DocumentID]) -> String {
        lists.map(\.hex).joined(separator: " ")
    }

    package static func lists(in text: String) -> [DocumentID] {
        text.split(separator: " ").compactMap { DocumentID(hex: String($0)) }
    }
}
