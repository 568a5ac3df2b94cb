internal import ItemRules
internal import ListCRDT

/// What the phrases of a line say. As a class it takes less code in WebAssembly.
final class Schedule {
    var date: CivilDate?
    var time: TimeOfDay?
    var rule: Recurrence?
    /// The usual hour of “morning” or “evening”, and an hour that may be either.
    var partOfDay, bareHour: Int?
    /// Whether the time has minutes, which the 24-hour clock does not leave in doubt.
    var hasMinutes = false
    /// Whether it is due today, unless it has a date.
    var isToday = false
    var isMonthEnd: Bool
    /// Whether its words can mean nothing else.
    var isCertain: Bool
    /// The three ways to end a repetition: on a date, after so many times, and after so long.
    var until: CivilDate?
    var count: Int?
    var duration: Repetition?
    var followsCompletion = false
    /// Whether the count may be that of each day, as in “daily 3 times”.
    var mayCountPerDay = false

    @inline(never) init(
        date: CivilDate? = nil, time: TimeOfDay? = nil, partOfDay: Int? = nil, bareHour: Int? = nil,
        isMonthEnd: Bool = false, isCertain: Bool = true
    ) {
        self.date = date
        self.time = time
        self.partOfDay = partOfDay
        self.bareHour = bareHour
        self.isMonthEnd = isMonthEnd
        self.isCertain = isCertain
    }

    convenience init(_ rule: Recurrence) {
        self.init()
        self.rule = rule
    }

    private var hasEnd: Bool { until != nil || count != nil || duration != nil }
    var limitsRepetition: Bool { hasEnd || followsCompletion }

    /// False if both say the same part.
    func merge(_ other: Schedule) -> Bool {
        guard date == nil || other.date == nil, time == nil || other.time == nil,
            rule == nil || other.rule == nil, !hasEnd || !other.hasEnd
        else { return false }
        date = date ?? other.date
        time = time ?? other.time
        rule = rule ?? other.rule
        partOfDay = partOfDay ?? other.partOfDay
        bareHour = bareHour ?? other.bareHour
        until = until ?? other.until
        count = count ?? other.count
        duration = duration ?? other.duration
        hasMinutes = hasMinutes || other.hasMinutes
        mayCountPerDay = mayCountPerDay || other.mayCountPerDay
        isToday = isToday || other.isToday
        isCertain = isCertain || other.isCertain
        isMonthEnd = isMonthEnd || other.isMonthEnd
        followsCompletion = followsCompletion || other.followsCompletion
        return true
    }

    /// Since the start of its day. “At 5” is in the afternoon, and “at 8” in the morning unless that is over.
    private func minutes(_ reader: LineReader) -> Int? {
        guard let given = time?.minutes else { return partOfDay.map { 60 * $0 } }
        // “tonight at 12”, “tonight at 1am”
        let isNight = partOfDay ?? 0 > 12
        if isNight, given / 60 % 12 < 4, given < 780 { return 1_440 + given % 720 }
        guard let bareHour else { return given }
        if let partOfDay { return given + (partOfDay < 12 ? 0 : 720) }
        let isTonight =
            rule == nil && date ?? reader.today == reader.today
            && given + 1..<given + 720 ~= reader.now?.minutes ?? 0
        return given + (bareHour < 7 || isTonight ? 720 : 0)
    }

    /// Whether it can mean tonight as well as tomorrow morning, as “9:30” does once that has passed.
    private func isInDoubt(readAs minutes: Int?) -> Bool {
        // “every Friday night at 1”
        if minutes ?? 0 >= 1_440 { return rule?.namesDays == true }
        let isMovedToEvening = partOfDay == nil && minutes != time?.minutes
        return isMovedToEvening && hasMinutes && date == nil && !isToday && bareHour ?? 0 >= 9
    }

    /// Returns false, and changes nothing, if its parts contradict each other or leave its day in doubt.
    func apply(to draft: inout ItemDraft, _ reader: LineReader) -> Bool {
        let minutes = minutes(reader)
        guard !isInDoubt(readAs: minutes) else { return false }
        let clock = minutes.map { TimeOfDay(minutes: $0) }
        guard date != nil || clock != nil || rule != nil || isToday else { return false }
        var due = date ?? reader.today
        if minutes ?? 0 >= 1_440 { due = due.adding(days: 1) }
        let hasPassed =
            date == nil && due == reader.today && clock?.minutes ?? .max < reader.now?.minutes ?? 0

        var repetition: Repetition?
        var series: Series?
        if var rule {
            if isMonthEnd, rule.unit == .month, !rule.namesDays { rule.monthDays = [-1] }
            guard let pattern = Repetition(rule) else { return false }
            if hasPassed {
                due = rule.namesDays ? due.adding(days: 1) : pattern.next(after: due, from: nil)
            }
            let earliest = due
            due = pattern.first(from: due)
            // Who says “every 30th” in February means its last day first. The schedule then starts in January.
            let february = due.adding(months: -1)
            let skipsFebruary =
                rule.unit == .month && rule.interval == 1 && rule.monthDays == [due.day]
                && february.month == 2 && february.day < due.day && february >= earliest
            if skipsFebruary {
                guard count == nil, duration == nil else { return false }
                series = Series(start: due.adding(months: -2), open: february)
                due = due.adding(months: -2)
            }
            repetition = finishing(rule, from: due)
            guard repetition?.date(after: due.adding(days: -1), start: due) == due else {
                return false
            }
        } else if hasPassed {
            due = due.adding(days: 1)
        }
        draft.due = series?.open.due ?? due
        draft.series = series
        draft.time = clock
        draft.repetition = repetition
        return true
    }

    private func finishing(_ pattern: Recurrence, from due: CivilDate) -> Repetition? {
        var rule = pattern
        // Who says “every 30th” does not mean to skip February.
        if rule.monthDays == [due.day], rule.months.count <= 1 {
            rule.monthDays = []
            rule.months = []
        }
        rule.count = count
        rule.until = until ?? duration?.next(after: due, from: nil).adding(days: -1)
        if followsCompletion { rule.followsCompletion = true }
        return Repetition(rule)?.simplified(from: due)
    }
}
