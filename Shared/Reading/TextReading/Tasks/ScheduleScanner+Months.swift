internal import ItemRules
internal import ListCRDT
internal import PlainText

/// The phrases that name days of a month: “the 1st and 15th”, “the last day”, “the third Friday”.
extension ScheduleScanner {
    /// The first to the fifth, and then the last.
    private static let ordinalWords = WordList("tasks.ordinals")
    private static let lastPlace = 5
    private static let afterDay: Vocabulary = "at every to with starting from until for in after"

    var bareNumber: Int? { number.suffix.isEmpty ? number.value : nil }

    /// -1 for the last.
    var ordinal: Int? {
        if let place = Self.ordinalWords.index(of: word) {
            return place == Self.lastPlace ? -1 : place + 1
        }
        let isDotted = number.suffix.isEmpty && typedWord.hasSuffix(".")
        // Dutch and French write “15e”.
        let hasEnding = Self.ordinals.has(number.suffix) || number.suffix == "e"
        return hasEnding || isDotted ? number.value : nil
    }

    func takeOrdinal() -> Int? { take(meaning: ordinal) }

    /// “on the 1st of every month”, “the last Friday of the month”
    func dayInEveryMonth() -> Schedule? {
        if !take(any: Plan.on) { take("at") }
        return daysOfMonth(needsMonth: true, needsEvery: true)
    }

    /// “the first Saturday of March” and “of next month”
    func weekdayOfOneMonth() -> Schedule? {
        guard var rule = daysWithinMonth(allowsBare: false), !rule.weekdays.isEmpty,
            take("of") || take("in")
        else { return nil }
        let today = reader.today
        let near =
            take("next month")
            ? today.adding(months: 1).month : take("this month") ? today.month : nil
        guard let month = near ?? take(meaning: month), bareNumber == nil else { return nil }
        rule.months = [month]
        let date = rule.date(after: today.adding(days: -1), start: today)
        return near != nil && date ?? today > today.adding(months: 2)
            ? nil : date.map { Schedule(date: $0) }
    }

    /// - Parameter needsMonth: whether words such as “of the month” have to follow.
    /// - Parameter needsEvery: whether “the 15th of the month” is one date.
    /// - Parameter isSure: whether the words before have said that it is monthly.
    func daysOfMonth(
        needsMonth: Bool, needsEvery: Bool = false, isEnglish: Bool = true, isSure: Bool = false
    )
        -> Schedule?
    {
        let isSecondInWords = typedWord.folded == "second"
        guard var rule = daysWithinMonth(allowsBare: needsMonth) else { return nil }
        let namesOneDate = rule.weekdays.isEmpty && !rule.monthDays.contains(-1)
        let beforeMonth = index
        let hasOf = take("of") || take("in")
        let saysEvery = take(any: Plan.every)
        if saysEvery {
            rule.interval = take(meaning: Repetition.other.has(word) ? 2 : bareNumber) ?? 1
        } else {
            take("the")
        }
        if hasOf || saysEvery, CalendarWords.span(word) == .month {
            index += 1
            return needsEvery && !saysEvery && namesOneDate ? nil : Schedule(rule)
        }
        if hasOf, saysEvery || !needsEvery, rule.interval == 1, let month = take(meaning: month) {
            rule.unit = .year
            rule.months = [month]
            return Schedule(rule)
        }
        index = beforeMonth
        rule.interval = 1
        guard !needsMonth else { return nil }
        if isSure { return Schedule(rule) }

        // “Every second Tuesday” may be every other one, and “every 2nd floor” is no date.
        let mayBeInterval =
            (isSecondInWords || !isEnglish) && rule.weekdays.contains { $0.ordinal > 1 }
        let isComplete =
            !namesOneDate || word.isEmpty || Self.afterDay.has(word) || number.value != nil
        return isComplete && !mayBeInterval ? Schedule(rule) : nil
    }

    /// The 15 of “every month on 15”, unless it is a time.
    func bareDayOfMonth() -> Schedule? {
        if CalendarWords.span(word) == .day { index += 1 }
        guard attempt({ time(after: "") }) == nil, let day = take(meaning: bareNumber) else {
            return nil
        }
        var rule = Recurrence(every: 1, .month)
        rule.monthDays = [day == 31 ? -1 : day]
        return Schedule(rule)
    }

    private func daysWithinMonth(allowsBare: Bool) -> Recurrence? {
        var rule = Recurrence(every: 1, .month)
        take("the")
        if take("end") {
            rule.monthDays = [-1]
            return next(2) == "of every" ? rule : nil
        }
        if allowsBare, CalendarWords.span(word) == .day { index += 1 }
        let beginsWithWeekday = CalendarWords.weekday(word) != nil
        var places: [Int] = []
        while true {
            let start = index
            if !places.isEmpty, take(any: CalendarWords.and) { take("the") }
            // “Segunda” is both the second and Monday.
            let isWeekday = !places.isEmpty && CalendarWords.weekday(word) != nil
            guard !isWeekday,
                let place = takeOrdinal() ?? take(meaning: allowsBare ? bareNumber : nil)
            else {
                index = start
                break
            }
            places.append(place)
        }
        guard !places.isEmpty else { return nil }

        if take(any: CalendarWords.workdays) {
            rule.weekdays = (0..<5).map { Recurrence.Weekday($0) }
            rule.positions = places
        } else if let day = take(meaning: CalendarWords.weekday(word)) {
            rule.weekdays = places.map { Recurrence.Weekday(day, ordinal: $0) }
        } else {
            guard !beginsWithWeekday else { return nil }
            if CalendarWords.span(word) == .day { index += 1 }
            // Who says the 31st means the last day.
            rule.monthDays = places.map { $0 == 31 ? -1 : $0 }
        }
        return rule
    }
}
