/// How far a repeating item has come in its schedule.
package struct Series: Hashable, Sendable {
    package struct Occurrence: Hashable, Sendable {
        /// Its date by the schedule.
        package let scheduled: CivilDate
        package var due: CivilDate
        /// Set if it was put off to another time than the item's usual one.
        package var time: TimeOfDay?

        package init(_ date: CivilDate) {
            scheduled = date
            due = date
        }

        package var isPostponed: Bool { due != scheduled || time != nil }
    }

    package struct Completion: Hashable, Sendable {
        /// The one that was shown.
        package let occurrence: Occurrence
        /// All occurrences up to this day are over with it.
        package let through: CivilDate
        /// When it was ticked or skipped.
        package let day: CivilDate
        package let isSkipped: Bool
    }

    /// Occurrences are counted from here, so that the 31st comes back after February.
    package let start: CivilDate
    package var open: Occurrence
    private var boxedLast: Boxed<Completion>?
    /// The item's own time. It is set only while `open.time` stands in its place.
    package var usualTime: TimeOfDay?

    package var last: Completion? {
        @inline(never) get { boxedLast?.value }
        @inline(never) set { boxedLast = newValue.map { Boxed($0) } }
    }

    /// The date of the last tick's occurrence, unless the open one has been put off.
    package var tickedDate: CivilDate? { open.isPostponed ? nil : last?.occurrence.due }

    package init(start: CivilDate, open: CivilDate? = nil) {
        self.start = start
        self.open = Occurrence(open ?? start)
    }

    /// Completes the open occurrence, and all before today. Nil if the schedule has no further one.
    ///
    /// - Parameter leavesToday: whether today's stays open, unless it is the one that was shown.
    package func completing(
        on today: CivilDate, by repetition: Repetition, leavesToday: Bool, isSkipped: Bool
    ) -> Series? {
        if repetition.followsCompletion {
            return completingInterval(on: today, by: repetition, isSkipped: isSkipped)
        }
        // Last night's may have been put off to this morning.
        let isAheadOfToday = open.time?.minutes ?? .max < usualTime?.minutes ?? 0
        let coversToday = !leavesToday || open.due == today && !isAheadOfToday
        let through = max(open.scheduled, coversToday ? today : today.adding(days: -1))
        let completion = Completion(
            occurrence: open, through: through, day: today, isSkipped: isSkipped)
        return following(completion, by: repetition)
    }

    private func completingInterval(on today: CivilDate, by repetition: Repetition, isSkipped: Bool)
        -> Series?
    {
        let counted = isSkipped ? max(today, open.scheduled) : today
        let next = repetition.next(after: counted, from: nil)
        guard next <= repetition.exact?.until ?? next else { return nil }
        let through = max(today, open.scheduled)
        var series = Series(start: next)
        series.last = Completion(
            occurrence: open, through: through, day: today, isSkipped: isSkipped)
        return series
    }

    func following(_ completion: Completion, by repetition: Repetition) -> Series? {
        guard let next = repetition.date(after: completion.through, start: start) else {
            return nil
        }
        var series = Series(start: start, open: next)
        series.last = completion
        return series
    }

    /// As it was before its last completion.
    ///
    /// - Parameter time: the item's usual time.
    package func reopening(time: TimeOfDay?, by repetition: Repetition) -> Series {
        guard let shown = last?.occurrence else { return self }
        var series = Series(start: repetition.followsCompletion ? shown.scheduled : start)
        series.open = shown
        series.usualTime = shown.time == nil ? nil : time
        return series
    }

    /// Whether the occurrence that was due on this day has been completed.
    package func hasCompleted(_ shown: CivilDate) -> Bool {
        guard shown != open.due else { return false }
        guard let last else { return shown < open.scheduled && !open.isPostponed }
        return shown <= last.through || shown == last.occurrence.due
    }
}
