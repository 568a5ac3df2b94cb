package import ListCRDT

extension ItemDraft {
    /// Who is to do it. An assignee stands in for the member whose turn it is, until the next tick.
    /// What does not repeat has no turns, so it is for all who were named.
    package var responsible: [UserID] {
        if let assignee { return [assignee] }
        let members = turns?.members ?? []
        return repetition == nil ? members : Array(members.prefix(1))
    }

    /// With the member whose turn has come since, if an earlier occurrence is still open.
    package func responsible(on today: CivilDate) -> [UserID] {
        guard let due, due < today, let occurrence, occurrence < today,
            repetition?.followsCompletion == false, let text = turns?.text(on: occurrence),
            let latest = Turns(text, on: today, repetition, start: series?.start)?.members.first,
            latest != turns?.members.first, !responsible.contains(latest)
        else { return responsible }
        return responsible + [latest]
    }

    /// The scheduled date of the open occurrence.
    package var occurrence: CivilDate? { series?.open.scheduled ?? due }

    /// The time of the occurrences that were not put off.
    package var usualTime: TimeOfDay? { series?.open.time == nil ? time : series?.usualTime }

    /// The value of `Field.progress`. It is stored from the start on, so that a merge can tell a new date from
    /// the tick of a release that wrote none.
    package var progressText: String? {
        guard let repetition, let due else { return nil }
        return series?.storedText(of: repetition) ?? Series(start: due).text(of: repetition)
    }

    package mutating func take(_ dates: ItemDates) {
        due = dates.due
        time = dates.time
        repetition = dates.repetition
        series = dates.series
        turns = dates.turns
        if dates.isOver { checked = true }
    }

    /// As it is at its first occurrence from `day` on, with nothing completed or put off. Nil unless it
    /// has one.
    func resuming(on day: CivilDate) -> ItemDraft? {
        guard let repetition, let occurrence else { return nil }
        let start = series?.start ?? occurrence
        let next =
            repetition.followsCompletion
            ? day : repetition.date(after: day.adding(days: -1), start: start)
        guard let date = start >= day && !repetition.followsCompletion ? start : next else {
            return nil
        }
        var draft = self
        draft.time = usualTime
        draft.due = date
        draft.series =
            date == start || repetition.followsCompletion ? nil : Series(start: start, open: date)
        draft.turns = turns.flatMap {
            Turns($0.text(on: occurrence), on: date, repetition, start: start)
        }
        return draft
    }

    /// For a template or a duplicate: a chore keeps its days, and is next due on the first of them.
    func restarting(on today: CivilDate) -> ItemDraft {
        var fresh = self
        fresh.time = usualTime
        fresh.series = nil
        guard let repetition, let due else { return fresh }
        guard repetition.exact?.count == nil, var resumed = resuming(on: today) else {
            // A course of ten, or one that has ended, is wanted in whole again.
            let course = repetition.recurrence
            var rule = course
            rule.count = nil
            rule.until = nil
            var endless = self
            endless.repetition = Repetition(rule)
            let start = endless.resuming(on: today)?.due ?? due
            let shift = start.daysSince1970 - (series?.start ?? due).daysSince1970
            rule.count = course.count
            rule.until = course.until?.adding(days: shift)
            fresh.due = start
            fresh.repetition = Repetition(rule)
            return fresh
        }
        resumed.turns = turns
        return resumed
    }

    /// What is left of a course of so many times, once some are done.
    package var remainder: Recurrence? {
        guard let series, let repetition, var rule = repetition.exact, let count = rule.count
        else { return nil }
        let done = repetition.dateCount(
            after: series.start, through: series.open.scheduled, start: series.start)
        rule.count = count - done
        return 1..<count ~= done ? rule : nil
    }

    func repetition(after given: [FieldChange]) -> Repetition? {
        let text = given.text(for: .repetition) ?? repetition?.text
        let weekdays = given.text(for: .weekdays) ?? repetition?.weekdays
        let rule = given.text(for: .rule) ?? repetition?.exact?.text
        return text.flatMap { Repetition($0, weekdays, rule: rule) }
    }

    /// The changes with what follows from them: a time needs a date, another date or repetition begins
    /// the schedule anew, and leaves it the same member's turn.
    func rescheduling(_ given: [FieldChange], today: CivilDate) -> [FieldChange] {
        var changes = given
        func set(_ field: Field, _ text: String?) {
            changes = changes.filter { $0.field != field } + [.text(field, text)]
        }
        let setsDate = given.text(for: .due) != nil
        let newTime = given.text(for: .time).map { TimeOfDay($0 ?? "") }
        var date = given.text(for: .due).map { CivilDate($0 ?? "") } ?? due
        if date == nil, newTime ?? nil != nil {
            date = today
            set(.due, today.text)
        } else if setsDate, date == nil, time != nil {
            set(.time, nil)
        }

        let newRepetition = repetition(after: given)
        // A rule that was replaced by way of `repeat` alone must not come back.
        if newRepetition != repetition, newRepetition?.exact == nil { set(.rule, nil) }
        let changesDays = newRepetition?.withoutLastDay != repetition?.withoutLastDay
        let isPostponed = series?.open.isPostponed ?? false
        let movesDate = setsDate && (date != due || isPostponed)
        let takesTickBack = !changesDays && !isPostponed && date == series?.last?.occurrence.due
        var kept = series
        if newTime != nil {
            kept?.open.time = nil
            kept?.usualTime = nil
        }
        let start = newRepetition.flatMap { kept?.start(for: $0, after: repetition) }
        if changesDays, !movesDate, let kept, let start, let newRepetition,
            isPostponed || start != due
        {
            // The new repetition begins with the occurrence that was put off, not with its new date.
            var restarted = Series(start: start)
            restarted.open = kept.open
            restarted.usualTime = kept.usualTime
            set(.progress, restarted.storedText(of: newRepetition))
        } else if changesDays || movesDate, !takesTickBack, repetition ?? newRepetition != nil {
            if !changesDays, let remainder { set(.rule, remainder.text) }
            set(.progress, newRepetition.flatMap { date.map { Series(start: $0) }?.text(of: $0) })
        } else if kept != series {
            set(.progress, newRepetition.flatMap { kept?.storedText(of: $0) })
        }

        let newTurns = given.text(for: .turns).map { Turns($0 ?? "", on: nil, nil) }
        if let turns = newTurns ?? (changesDays || movesDate ? turns : nil) {
            set(.turns, turns.text(on: movesDate ? date : occurrence ?? date))
            let replacesAssignee = newTurns != nil && !given.contains { $0.field == .assignee }
            if replacesAssignee, assignee != nil { set(.assignee, nil) }
        }
        return changes
    }
}

extension Series {
    /// The open occurrence. If that is the 28th only because February is short, an earlier month keeps the 31st.
    fileprivate func start(for new: Repetition, after old: Repetition?) -> CivilDate {
        let scheduled = open.scheduled
        guard old?.unit == .month, new.unit == .month, old?.exact == nil, new.exact == nil,
            scheduled.day < start.day
        else { return scheduled }
        for steps in 1...12 {
            let earlier = start.adding(
                months: scheduled.monthsSinceYear0 - start.monthsSinceYear0 - steps * new.count)
            if earlier.day == start.day { return earlier }
        }
        return scheduled
    }
}

extension Repetition {
    fileprivate var withoutLastDay: Recurrence {
        var rule = recurrence
        rule.until = nil
        return rule
    }
}

extension FieldChange {
    /// The register that it sets.
    package var field: Field? {
        if case .set(let field, _) = self { field } else { nil }
    }
}

extension [FieldChange] {
    /// Nil if they leave the field, and `.some(nil)` if they empty it.
    func text(for field: Field) -> String?? {
        for case .set(field, let value) in reversed() { return .some(value.text) }
        return nil
    }
}
