/// When an item is due, how it repeats and whose turn it is, whichever releases have written its fields.
package struct ItemDates: Hashable, Sendable {
    /// What somebody has done to an occurrence.
    package enum Action: String, Sendable { case done, skipped, postponed, reopened }

    package private(set) var due: CivilDate?
    /// That of the open occurrence.
    package private(set) var time: TimeOfDay?
    package let repetition: Repetition?
    private var boxedSeries: Boxed<Series>?
    package private(set) var turns: Turns?
    /// Whether a release that knows no ends has ticked the last occurrence.
    package private(set) var isOver = false

    /// Nil while a schedule is at its start.
    package private(set) var series: Series? {
        @inline(never) get { boxedSeries?.value }
        set { boxedSeries = newValue.map { Boxed($0) } }
    }

    private static var fields: [Field] {
        [.due, .repetition, .weekdays, .rule, .time, .series, .progress, .turns]
    }

    @inline(never) package init(_ fields: Fields) {
        let isPlain = !fields.registers.contains {
            $0.field == .due || $0.field == .repetition || $0.field == .turns
        }
        self.init(texts: isPlain ? [] : Self.fields.map { fields[$0]?.text })
    }

    /// - Parameter text: that of a field.
    package init(reading text: (Field) -> String?) { self.init(texts: Self.fields.map(text)) }

    /// - Parameter texts: those of `fields`, or none.
    @inline(never) private init(texts: [String?]) {
        func text(_ field: Field) -> String? {
            texts.isEmpty ? nil : Self.fields.firstIndex(of: field).flatMap { texts[$0] }
        }
        due = text(.due).flatMap { CivilDate($0) }
        repetition = text(.repetition).flatMap {
            Repetition($0, text(.weekdays), rule: text(.rule))
        }
        time = due == nil && repetition == nil ? nil : text(.time).flatMap { TimeOfDay($0) }
        if let due, let repetition {
            let progress = text(.progress) ?? ""
            let stored = Series(progress, of: repetition)
            var summary: Series.Summary?
            if let storedSummary = text(.series) {
                summary = Series.Summary(storedSummary, of: repetition)
            } else if let stored, stored.hasBegun(storedAs: progress) {
                summary = Series.Summary(stored)
            }
            if let summary { readSeries(summary, stored, due: due, repetition) }
        }
        turns = text(.turns).flatMap { Turns($0, on: occurrence, repetition, start: series?.start) }
    }

    /// The scheduled date of the open occurrence.
    package var occurrence: CivilDate? { series?.open.scheduled ?? due }

    /// Any other date than the summary's two begins the schedule anew.
    private mutating func readSeries(
        _ summary: Series.Summary, _ stored: Series?, due: CivilDate, _ repetition: Repetition
    ) {
        guard due == summary.due || due == summary.previous else { return }
        var found = Series(start: summary.start, open: summary.previous)
        if let stored, Series.Summary(stored) == summary {
            found = due == summary.due ? stored : stored.reopening(time: time, by: repetition)
        } else {
            if let stored, stored.start == summary.start, summary.concerns(stored.open),
                repetition.isScheduled(stored.open, start: summary.start)
            {
                found.open = stored.open
                found.usualTime = stored.usualTime
            } else if let shown = stored?.last?.occurrence, stored?.start == summary.start,
                summary.concerns(shown), repetition.isScheduled(shown, start: summary.start)
            {
                // A release up to 0.5.0 has taken the stored tick back.
                found.open = shown
            }
            if due != summary.previous {
                completeAsOlderRelease(&found, next: due, repetition)
            } else if due != summary.due, due > summary.start, !found.open.isPostponed,
                !repetition.followsCompletion
            {
                // Its untick may return to a date that only the nearest repetition has.
                let next = repetition.exact?.date(after: due.adding(days: -1), start: summary.start)
                found = Series(start: summary.start, open: next ?? due)
            }
        }
        // A new time for the item holds for the open occurrence too.
        if time != found.usualTime, time != found.open.time { found.open.time = nil }
        if found.open.time == nil { found.usualTime = nil }
        series = found
        self.due = found.open.due
        time = found.open.time ?? time
    }

    /// Releases up to 0.5.0 recorded no day, and knew only the nearest repetition. Their tick cannot have been
    /// before the date that precedes `next` by that.
    private mutating func completeAsOlderRelease(
        _ series: inout Series, next: CivilDate, _ repetition: Repetition
    ) {
        let day = repetition.date(before: next, start: series.start)
        let through = max(series.open.scheduled, day)
        var shown = series.open
        // Taking back the tick of a date that only the nearest repetition has must open one of the rule.
        if !repetition.followsCompletion, !shown.isPostponed, shown.due > series.start,
            let scheduled = repetition.exact?.date(
                after: shown.due.adding(days: -1), start: series.start)
        {
            shown = Series.Occurrence(scheduled)
            shown.due = series.open.due
        }
        let completion = Series.Completion(
            occurrence: shown, through: through, day: day, isSkipped: false)
        let knowsRule = repetition.exact == nil || repetition.followsCompletion
        if knowsRule, through < next || repetition.followsCompletion,
            next <= repetition.exact?.until ?? next
        {
            series = Series(start: series.start, open: next)
            series.last = completion
        } else if !repetition.followsCompletion,
            let later = series.following(completion, by: repetition)
        {
            series = later
        } else {
            isOver = true
        }
    }

    /// What has led from `before` to these dates. Nil if it concerns no single occurrence.
    package func action(since before: ItemDates) -> Action? {
        guard let repetition, repetition == before.repetition, series != before.series else {
            return nil
        }
        let isReopened = before.series?.last?.occurrence.scheduled == occurrence
        if isReopened, occurrence != before.occurrence { return .reopened }
        guard let series else { return nil }
        if series.open.isPostponed, occurrence == before.occurrence { return .postponed }
        guard let last = series.last, last != before.series?.last,
            last.occurrence.due == before.due ?? last.day
        else { return nil }
        return last.isSkipped ? .skipped : .done
    }
}

extension Repetition {
    /// False for an occurrence of a repetition that an older release has replaced since.
    @inline(never) fileprivate func isScheduled(_ occurrence: Series.Occurrence, start: CivilDate)
        -> Bool
    {
        let day = occurrence.scheduled
        return followsCompletion || day == start
            || date(after: day.adding(days: -1), start: start) == day
    }
}
