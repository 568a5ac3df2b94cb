internal import ItemRules
internal import ListCRDT
internal import PlainText

/// The phrases that say how often, and until when.
extension ScheduleScanner {
    private static let until = WordList("tasks.until")
    private static let afterCompletion = WordList("tasks.afterCompletion")
    private static let times = WordList("tasks.times")
    private static let phraseWordsMax = 5
    private static let timesPerDayMax = 4

    /// Takes the longest phrase of a list.
    @discardableResult @inline(never) func take(any phrases: WordList) -> Bool {
        for count in (1...Self.phraseWordsMax).reversed() where phrases.has(next(count)) {
            index += count
            return true
        }
        return false
    }

    func repetition() -> Schedule? {
        if !take("repeat"), !take("repeats") { take("repeating") }
        guard
            let found = attempt(dayInEveryMonth) ?? attempt(every) ?? attempt(habit) ?? attempt(
                adverb)
                ?? attempt(intervalAfterCompletion)
        else { return nil }
        found.partOfDay = found.partOfDay ?? takePartOfDay()
        // Only a weekly repetition can have several days.
        return CalendarWords.weekday(next(2).after("and ") ?? "") == nil ? found : nil
    }

    /// “until 3 May”, “for 2 weeks”, “10 times”, “after it was done”
    func limit() -> Schedule? {
        guard !isAtTimesPerPeriod else { return nil }
        let found = Schedule()
        if take(any: Self.afterCompletion) {
            found.followsCompletion = true
        } else if take(any: Self.until) {
            take(any: Plan.on)
            found.until = day()?.date
            if found.until == nil { return nil }
        } else {
            let isLed = take("for")
            guard let count = take(meaning: word == "a" && isLed ? 1 : bareNumber) else {
                return nil
            }
            if take(any: Self.times) {
                found.count = count
                found.mayCountPerDay = !isLed && count <= Self.timesPerDayMax
            } else {
                found.duration =
                    isLed
                    ? takeSpan().flatMap { Repetition(every: count * $0.interval, $0.unit) } : nil
                if found.duration == nil { return nil }
            }
        }
        return found
    }

    /// “3 times daily”, “2 times every week”
    var isAtTimesPerPeriod: Bool {
        let start = index
        defer { index = start }
        return take(meaning: bareNumber) != nil && take(any: Self.times) && repetition() != nil
    }

    /// “from 3 May”, and “from 3 May to 9 May”
    func range() -> Schedule? {
        guard take("from"), let found = day() else { return nil }
        found.until = attempt { take("to") ? day() : nil }?.date
        return found
    }

    // MARK: Intervals

    private func every() -> Schedule? {
        let start = index
        let isEnglish = word == "every" && Language.typingWords == nil
        // Todoist's mark.
        let followsCompletion = typedWord.hasSuffix("!")
        // “كل يوم” is every day, and also stands before a weekday.
        for count in [2, 1] {
            index = start
            guard
                Plan.every.has(next(count))
                    || ["once a", "once every", "once per"].contains(next(count))
            else { continue }
            index += count
            guard
                let found = attempt(everyPartOfDay) ?? attempt({ daysOfMonth(needsMonth: true) })
                    ?? attempt(yearlyDate) ?? attempt({ interval(isEnglish: isEnglish) })
                    ?? attempt({ daysOfMonth(needsMonth: false, isEnglish: isEnglish) })
            else { continue }
            found.followsCompletion = followsCompletion
            return found
        }
        return nil
    }

    private func everyPartOfDay() -> Schedule? {
        let found = Schedule(Recurrence(every: 1, .day))
        found.partOfDay = takePartOfDay()
        return found.partOfDay == nil ? nil : found
    }

    /// “2 weeks on Monday”, “other Friday”, “3rd day”, “Monday and Thursday”
    private func interval(isEnglish: Bool) -> Schedule? {
        var count = take(meaning: Repetition.other.has(word) ? 2 : nil)
        let isOther = count != nil
        // “Quinta” is both the fifth and Thursday.
        let ordinal = isOther || CalendarWords.weekday(word) != nil ? nil : takeOrdinal()
        count = count ?? ordinal ?? take(meaning: bareNumber)
        let isPortugueseDay = count == nil && word == "dia"
        if var rule = takeSpan() {
            guard ordinal ?? 2 > 1 else { return nil }
            // “todo dia 5”
            if isPortugueseDay, let day = attempt(bareDayOfMonth) { return day }
            rule.interval *= count ?? 1
            return withDays(rule)
        }
        // “Every third Friday” is that of each month in English, and may be either elsewhere.
        guard count == nil || isOther || ordinal == 2 && !isEnglish, let days = takeWeekdays()
        else { return nil }
        var rule = Recurrence(every: count ?? 1, .week)
        rule.weekdays = days
        return Schedule(rule)
    }

    private func takeSpan() -> Recurrence? {
        let rule: Recurrence
        if take("half year") { return Recurrence(every: 6, .month) }
        if let unit = CalendarWords.span(word) {
            rule = Recurrence(every: 1, unit)
        } else if let place = Repetition.pairs.index(of: word) {
            rule = Recurrence(every: 2, Repetition.unit(place))
        } else if word == "fortnight" {
            rule = Recurrence(every: 2, .week)
        } else if word == "quarter" {
            rule = Recurrence(every: 3, .month)
        } else {
            return nil
        }
        index += 1
        return rule
    }

    /// Takes the days that follow an interval, if there are any.
    private func withDays(_ interval: Recurrence) -> Schedule {
        let named = attempt {
            let isLed = take(any: Plan.on)
            switch interval.unit {
            case .day: return interval.interval == 1 ? daysOfEveryWeek(isLed: isLed) : nil
            case .week:
                var rule = interval
                rule.weekdays = takeWeekdays() ?? []
                return rule.weekdays.isEmpty ? nil : Schedule(rule)
            case .month:
                return attempt { daysOfMonth(needsMonth: false, isSure: true) }
                    ?? (isLed ? bareDayOfMonth() : nil)
            case .year:
                let found = attempt(yearlyDate) ?? daysOfMonth(needsMonth: true)
                return found?.rule?.unit == .year ? found : nil
            }
        }
        guard let named else { return Schedule(interval) }
        named.rule?.interval = interval.interval
        return named
    }

    /// After “every day”: “except Sunday”, “from Monday to Friday”, “on weekdays”.
    private func daysOfEveryWeek(isLed: Bool) -> Schedule? {
        let isExcepted = take("except") || take("but")
        if isExcepted { take(any: Plan.on) }
        let isWeekend = CalendarWords.weekend.has(word)
        guard isExcepted || isLed || take("from"), var days = takeWeekdays() else { return nil }
        if isWeekend { days.append(Recurrence.Weekday(6)) }
        guard isExcepted || days.count > 1 else { return nil }
        var rule = Recurrence(every: 1, .week)
        rule.weekdays = (0..<7).map { Recurrence.Weekday($0) }.filter {
            days.contains($0) != isExcepted
        }
        return Schedule(rule)
    }

    /// Of a weekend that is Saturday.
    private func takeWeekdays() -> [Recurrence.Weekday]? {
        for count in (1...Plan.dayWordsMax).reversed() {
            let weekend = CalendarWords.weekend.has(next(count)) ? Repetition(days: 1 << 5) : nil
            guard let days = weekend ?? CalendarWords.days(next(count)) else { continue }
            index += count
            return days.recurrence.weekdays
        }
        return nil
    }

    /// “on Tuesdays and Fridays”, “weekdays”, “dienstags”
    private func habit() -> Schedule? {
        if take("weekdays") { return Repetition(days: 0b11111).map { Schedule($0.recurrence) } }
        for count in (1...Plan.dayWordsMax).reversed() where count == 1 || Plan.mayBegin(word) {
            let words = next(count).words
            guard !words.isEmpty, let days = CalendarWords.habit(words) else { continue }
            index += count
            return Schedule(days.recurrence)
        }
        // “Mondays at 6pm” and “Mon to Fri at 7”, but not “Happy Mondays”.
        let isHabit = CalendarWords.plural(word) != nil || next(2).hasSuffix(" to")
        guard isHabit, let days = takeWeekdays(), word == "at" || number.value != nil else {
            return nil
        }
        var rule = Recurrence(every: 1, .week)
        rule.weekdays = days
        return Schedule(rule)
    }

    /// By itself, “weekly” may be part of the name.
    private func adverb() -> Schedule? {
        var rule = Repetition.adverbs.index(of: word).map {
            Recurrence(every: 1, Repetition.unit($0))
        }
        if word == "fortnightly" { rule = Recurrence(every: 2, .week) }
        if word == "quarterly" { rule = Recurrence(every: 3, .month) }
        if word == "semiannually" { rule = Recurrence(every: 6, .month) }
        let isNightly = word == "nightly"
        guard let rule = isNightly ? Recurrence(every: 1, .day) : rule else { return nil }
        index += 1
        let found = withDays(rule)
        if isNightly { found.partOfDay = Self.hoursOfDay.last }
        found.isCertain = found.rule != rule
        return found
    }

    /// “4 days after it was done”
    private func intervalAfterCompletion() -> Schedule? {
        guard let count = take(meaning: word == "a" ? 1 : bareNumber), var rule = takeSpan(),
            take(any: Self.afterCompletion)
        else { return nil }
        rule.interval *= count
        rule.followsCompletion = true
        return Schedule(rule)
    }

    private func yearlyDate() -> Schedule? {
        guard let date = dayAndMonth()?.date else { return nil }
        var rule = Recurrence(every: 1, .year)
        rule.months = [date.month]
        rule.monthDays = [date.day]
        return Schedule(rule)
    }
}
