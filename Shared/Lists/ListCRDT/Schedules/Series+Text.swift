/// A series is stored twice. `Field.series` has what releases up to 0.5.0 read and write, and
/// `Field.progress` has all of it. The second counts only while it agrees with the first.
extension Series {
    private static let none = "-"

    /// As in `Field.series`: “P1M 2027-01-31 2027-01-31 2027-02-28” has the start, and when the item
    /// was due before its last tick and after. These two are equal unless it looks ticked.
    struct Summary: Equatable {
        let start, previous, due: CivilDate

        init(_ series: Series) {
            start = series.start
            previous = series.tickedDate ?? series.open.due
            due = series.open.due
        }

        /// Whether its tick was of this occurrence. One that was brought forward stays so over several ticks.
        func concerns(_ occurrence: Occurrence) -> Bool {
            previous == occurrence.due
                || occurrence.due < previous && previous < occurrence.scheduled
        }

        /// Nil if it is that of another repetition.
        init?(_ text: String, of repetition: Repetition) {
            let words = text.fields()
            let dates = words.dropFirst().compactMap { CivilDate($0) }
            guard words.count == 4, dates.count == 3, words[0].hasSameBytes(as: repetition.text)
            else { return nil }
            start = dates[0]
            previous = dates[1]
            due = dates[2]
        }
    }

    package func summaryText(of repetition: Repetition) -> String {
        let summary = Summary(self)
        return [repetition.text, summary.start.text, summary.previous.text, summary.due.text]
            .joined(by: " ")
    }

    /// As in `Field.progress`. Later releases may append words.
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

    /// Nil if it is that of another repetition, which an older release has replaced.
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
