internal import ItemRules
internal import ListCRDT
internal import PlainText

/// The phrases that name a day. One without a year is the next such day.
extension ScheduleScanner {
    static let ordinals: Vocabulary = "st nd rd th"
    private static let notDates: Vocabulary = "24/7 1/2 1/3 1/4"
    /// Portuguese abbreviations of months.
    private static let notMonths = WordList("tasks.notMonths")

    private var today: CivilDate { reader.today }
    private var nextMonday: CivilDate { today.adding(days: 7 - today.weekday) }
    var month: Int? { Self.notMonths.has(word) ? nil : CalendarWords.month(word) }

    /// Whether the word may be a part of a date.
    var isAtCalendarWord: Bool {
        month != nil || CalendarWords.weekly(word) != nil || CalendarWords.span(word) != nil
            || Plan.near.has(word) || number.value != nil && !number.suffix.isEmpty
    }

    /// “2nd Wednesday” and “last Friday”, which say no month.
    var isAtNthWeekday: Bool {
        ordinal != nil && CalendarWords.weekday(word) == nil
            && CalendarWords.days(next(2).words.last ?? "") != nil
    }

    func day() -> Schedule? {
        let found =
            attempt(nearDay) ?? attempt(dayAndMonth) ?? attempt(weekdayOfOneMonth) ?? attempt(
                weekday)
            ?? attempt(period) ?? attempt(offset) ?? attempt(dayOfMonth)
        if found != nil, let hour = takePartOfDay() { found?.partOfDay = hour }
        return found
    }

    private func nearDay() -> Schedule? {
        if take("yesterday") { return Schedule(date: today.adding(days: -1)) }
        if take("day after tomorrow") || take("depois of amanha") {
            return Schedule(date: today.adding(days: 2))
        }
        let isShort = typedWord.count == 3
        for count in [4, 2, 1] {
            guard let away = Plan.near.index(of: next(count)) else { continue }
            index += count
            return Schedule(date: today.adding(days: away), isCertain: !isShort)
        }
        return nil
    }

    /// “Next Friday” is that of next week, as in Todoist.
    private func weekday() -> Schedule? {
        var (isThis, isNext) = (take("this"), take("next week") || take("next"))
        if isNext { take("on") } else if next(2) == "the weekend" { index += 1 }
        isThis = take("this") || isThis
        let isWeekend = CalendarWords.weekend.has(word)
        guard let weekday = take(meaning: CalendarWords.weekly(word)) else { return nil }
        if let exact = attempt(dayAndMonth) ?? attempt(dayOfMonth) {
            return exact.date?.weekday == weekday ? exact : nil
        }
        isNext = take("next week") || isNext
        let first = isNext ? nextMonday : today.adding(days: isThis || isWeekend ? 0 : 1)
        let isNow = isWeekend && first.weekday == 6
        return Schedule(
            date: isNow ? first : first.next(weekday: weekday), isCertain: isThis || isNext)
    }

    /// “next week”, “end of the month”, “mid January”
    private func period() -> Schedule? {
        if take("mid") { return take(meaning: month).flatMap { date($0, 15, nil) } }
        take("the")
        let isEnd = take("end of")
        if isEnd, let month = take(meaning: month) {
            return Schedule(date: today.adding(months: (month - today.month + 12) % 12).monthEnd)
        }
        if isEnd, !take("the") { take("this") }
        let steps = take("next") ? 1 : 0
        if !isEnd, steps > 0, let month = take(meaning: month) { return date(month, 1, nil) }
        guard isEnd || steps > 0, let unit = CalendarWords.span(word) else { return nil }
        index += 1
        switch unit {
        case .day: return Schedule(date: today.adding(days: steps))
        case .week:
            return Schedule(
                date: isEnd ? max(today, nextMonday.adding(days: 7 * steps - 3)) : nextMonday)
        case .month:
            return Schedule(
                date: isEnd ? today.adding(months: steps).monthEnd : today.adding(months: 1),
                isMonthEnd: isEnd)
        case .year: return date(isEnd ? 12 : 1, isEnd ? 31 : 1, today.year + steps)
        }
    }

    /// “in 3 days”, “+2w”, “in 1 hour and 30 minutes”, “2 weeks from Friday”
    private func offset() -> Schedule? {
        let isLed =
            take("in") || take("after") || take("daqui a") || take("بعد") || word.first == "+"
        var (minutes, days, months, end) = (0, 0, 0, index)
        while true {
            let isHalf = take("half")
            var (count, unit) = number
            if word == "a" || word == "an" { (count, unit) = (1, "") }
            if next(3) == "a couple of" {
                count = 2
                index += 2
            }
            let hasFraction = unit == ".5"
            index += 1
            if unit.isEmpty || hasFraction { (unit, index) = (word, index + 1) }
            unit = Self.plain(unit)
            guard let count, !hasFraction || unit == "hour" else { break }
            if unit == "hour" || unit == "minute" {
                minutes += count * (unit == "minute" ? 1 : isHalf ? 30 : 60)
                if unit == "hour", hasFraction || take("and a half") { minutes += 30 }
            } else if unit == "fortnight" {
                days += 14 * count
            } else if let span = CalendarWords.span(unit), !isHalf {
                days += count * (span == .day ? 1 : span == .week ? 7 : 0)
                months += count * (span == .month ? 1 : span == .year ? 12 : 0)
            } else {
                break
            }
            end = index
            take("and")
        }
        index = end
        guard minutes + days + months > 0, minutes == 0 || reader.now != nil else { return nil }
        var start: CivilDate? = take("from now") || take("later") || isLed ? today : nil
        if start == nil, minutes == 0 {
            if take("before") {
                (days, months) = (-days, -months)
            } else if !take("from"), !take("after"), days % 7 != 0 || !take("on") {
                return nil
            }
            start = months < 0 ? nil : (attempt(nearDay) ?? attempt(dayAndMonth) ?? weekday())?.date
        }
        let onClock = days + months == 0 ? reader.clockChange?.minutesOnClock(after: minutes) : nil
        let total = max(0, (onClock ?? minutes) + (reader.now?.minutes ?? 0))
        return start.map {
            Schedule(
                date: $0.adding(months: months).adding(days: days + total / 1_440),
                time: minutes == 0 ? nil : TimeOfDay(minutes: total))
        }
    }

    /// “9 June”, “the 9th of June 2027”, “Jun 9”, and dates in digits.
    func dayAndMonth() -> Schedule? {
        if let found = attempt(digits) { return found }
        var named = take(meaning: month)
        if named != nil { take("on") }
        take("the")
        guard number.suffix.isEmpty || Self.ordinals.has(number.suffix),
            let day = take(meaning: number.value)
        else { return nil }
        if named == nil {
            take("of")
            named = take(meaning: month)
        }
        let year = take(meaning: 1_970...2_199 ~= word.integer ?? 0 ? number.value : nil)
        return named.flatMap { date($0, day, year) }
    }

    /// “2027-06-09”, “9.6.”, “27/6”, “6/27/27”
    private func digits() -> Schedule? {
        let isDotted = word.contains(".")
        let parts = word.mapped { $0 == "-" || $0 == "." ? "/" : $0 }.split("/")
        let numbers = parts.compactMap { $0.count > 4 ? nil : $0.integer.map { Int($0) } }
        let isShort =
            parts.count == 2 && !Self.notDates.has(word)
            && (word.contains("/") || !isDotted && word.first == "0"
                || isDotted && typedWord.hasSuffix("."))
        guard numbers.count == parts.count, isShort || parts.count == 3 else { return nil }
        index += 1
        if !isShort, parts[0].count == 4 { return date(numbers[1], numbers[2], numbers[0]) }
        guard isShort || parts[2].count % 2 == 0,
            let isMonthFirst = numbers[1] > 12
                ? true
                : isDotted || numbers[0] > 12 || numbers[0] == numbers[1]
                    ? false : reader.isMonthFirst
        else { return nil }
        let year = isShort ? nil : numbers[2] + (parts[2].count == 2 ? 2_000 : 0)
        let found = date(numbers[isMonthFirst ? 0 : 1], numbers[isMonthFirst ? 1 : 0], year)
        found?.isCertain = !isShort
        return found
    }

    /// “the 27th”, “the 1st of the month”, “the last day”. Not “the 2nd floor”.
    func dayOfMonth() -> Schedule? {
        let hasArticle = take("the")
        let found = Schedule(date: today.monthEnd, isMonthEnd: true, isCertain: false)
        let isClosed = typedWord.hasSuffix(":")
        if !take("last") {
            guard Self.ordinals.has(number.suffix), let day = take(meaning: number.value) else {
                return nil
            }
            (found.date, found.isMonthEnd) = (
                (0...62).map { today.adding(days: $0) }.first { $0.day == day }, false
            )
        }
        let hasDay = take("day")
        if take("of the month") || take("of month") {
            found.isCertain = true
        } else if found.isMonthEnd && !hasDay && !(hasArticle && word.isEmpty)
            || !isClosed && !["", "at", "every", "to", "with"].contains(word) && number.value == nil
        {
            return nil
        }
        return found.date == nil ? nil : found
    }

    private func date(_ month: Int, _ day: Int, _ year: Int?) -> Schedule? {
        for ahead in 0...8 {
            if let date = CivilDate(
                checkingYear: year ?? today.year + ahead, month: month, day: day),
                year != nil || date >= today
            {
                return Schedule(date: date)
            }
        }
        return nil
    }
}

extension CivilDate {
    fileprivate var monthEnd: CivilDate { adding(days: 1 - day).adding(months: 1).adding(days: -1) }
}
