extension Series {
    /// The start, and when the item was due before its last tick and after. These two are equal unless it
    /// looks ticked. Its text is “P1M 2027-01-31 2027-01-31 2027-02-28”.
    ///
    /// Releases up to 0.6.0 have stored it in `Field.series`, and those up to 0.5.0 knew nothing else.
    /// So where an item still has one, `Field.progress` counts only if the two agree. Writing
    /// `Field.progress` ends a stored summary.
    struct Summary: Equatable {
        let start, previous, due: CivilDate

        init(_ series: Series) {
            start = series.start
            previous = series.tickedDate ?? series.open.due
            due = series.open.due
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

        /// Whether its tick was of this occurrence. One that was brought forward stays so over several ticks.
        func concerns(_ occurrence: Occurrence) -> Bool {
            previous == occurrence.due
                || occurrence.due < previous && previous < occurrence.scheduled
        }
    }

    /// The member `series` of an exported item.
    package func summaryText(of repetition: Repetition) -> String {
        let summary = Summary(self)
        return [repetition.text, summary.start.text, summary.previous.text, summary.due.text]
            .joined(by: " ")
    }
}

extension Fields {
    /// The field that the last tick has written beside the date.
    var fieldOfSeries: Field { hasStoredSummary ? .series : .progress }

    private var hasStoredSummary: Bool { self[.series] ?? .null != .null }

    /// An unsent edit of an earlier release may write both fields, and then keeps its summary.
    mutating func endStoredSummary(before stamp: Stamp) {
        guard hasStoredSummary, self.stamp(of: .series) < stamp else { return }
        overwrite(.series, with: Register(stamp: stamp, value: .null))
    }
}
