/// The text of a series, as in `Field.progress`.
extension Series {
    private static let none = "-"
    /// Follows the text of a series that has come back to its start. An item that has never left its
    /// start has the same text without it.
    private static let reopenedMark = "reopened"

    private var isAtStart: Bool { self == Series(start: start) }

    /// The value of `Field.progress`.
    package func storedText(of repetition: Repetition) -> String {
        isAtStart ? text(of: repetition) + " " + Self.reopenedMark : text(of: repetition)
    }

    /// Whether the value of `Field.progress` that it was read from says more than the first date.
    func hasBegun(storedAs text: String) -> Bool {
        !isAtStart || text.fields().place(of: Self.reopenedMark) != nil
    }

    /// Later releases may append words.
    package func text(of repetition: Repetition) -> String { repetition.text + " " + text }

    package var text: String {
        var words = [start.text, usualTime?.text ?? Self.none] + Self.words(of: open)
        if let last {
            words += Self.words(of: last.occurrence)
            words += [last.through.text, last.day.text, last.isSkipped ? "skipped" : "done"]
        }
        return words.joined(by: " ")
    }

    private static func words(of occurrence: Occurrence) -> [String] {
        [occurrence.scheduled.text, occurrence.due.text, occurrence.time?.text ?? none]
    }

    /// Nil if it is that of another repetition.
    package init?(_ text: String, of repetition: Repetition) {
        var words = text.fields()
        guard words.count > 5, words.removeFirst().hasSameBytes(as: repetition.text) else {
            return nil
        }
        func occurrence(at place: Int) -> Occurrence? {
            guard let scheduled = CivilDate(words[place]), let due = CivilDate(words[place + 1])
            else { return nil }
            var found = Occurrence(scheduled)
            found.due = due
            found.time = TimeOfDay(words[place + 2])
            return found
        }
        guard let start = CivilDate(words[0]), let open = occurrence(at: 2)
        else { return nil }
        self.init(start: start)
        self.open = open
        usualTime = TimeOfDay(words[1])
        guard words.count >= 11, let shown = occurrence(at: 5), let through = CivilDate(words[8]),
            let day = CivilDate(words[9])
        else { return }
        let isSkipped = words[10].hasSameBytes(as: "skipped")
        last = Completion(occurrence: shown, through: through, day: day, isSkipped: isSkipped)
    }
}
