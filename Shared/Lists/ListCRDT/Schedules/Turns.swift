/// The members who do a repeating item in turns.
///
/// Its text is their ids, and a date on which it is the first one's turn. Whose turn it is on another date
/// follows from the number of occurrences between the two. So a tick only moves the item's date, and ticks
/// agree even if they are concurrent.
package struct Turns: Hashable, Sendable {
    package static let counts = 2...20

    /// Beginning with the one whose turn it is.
    package private(set) var members: [UserID]

    package init?(_ members: [UserID]) {
        guard Self.counts ~= members.count else { return nil }
        self.members = members
    }

    /// - Parameter due: the scheduled date of an occurrence.
    /// - Parameter start: that of the schedule, if it is known.
    package init?(
        _ text: String, on due: CivilDate?, _ repetition: Repetition?, start: CivilDate? = nil
    ) {
        let words = text.fields()
        let stored = words.compactMap { UserID(hex: $0) }
        self.init(stored)
        guard let first = CivilDate(words[words.count - 1]), let due, let repetition else { return }
        self = advanced(
            by: repetition.dateCount(after: first, through: due, start: start ?? min(first, due)))
    }

    /// As it is so many occurrences later.
    package func advanced(by count: Int) -> Turns {
        var turns = self
        let shift = count % members.count + members.count
        for index in members.indices {
            turns.members[index] = members[(index + shift) % members.count]
        }
        return turns
    }

    package func text(on due: CivilDate?) -> String {
        members.reduce("") { $0 + $1.hex + " " } + (due?.text ?? "")
    }
}
