package import ListCRDT
package import PlainText

extension Repetition {
    private static let unitNames: [Text] = ["day", "week", "month", "year"]
    private static let dayNames: Text = "Monday Tuesday Wednesday Thursday Friday Saturday Sunday"
    private static let monthNames: Text = """
        January February March April May June July August September October November December
        """

    /// Reads what follows “every” in `words`. Files use this, since the module that reads them in a browser has no
    /// room for `ScheduleScanner`.
    package init?(written text: Text) {
        guard
            let found = Repetition(typed: text.string)
                ?? Self.rule(describedAs: text).flatMap({ Repetition($0) })
        else { return nil }
        self = found
    }

    private static func rule(describedAs text: Text) -> Recurrence? {
        var words = text.replacing(",", with: " ").replacing(
            "after it was done", with: "afterwards"
        ).folded.words[...]
        var rule = Recurrence(every: words.first?.integer.map { Int(clamping: $0) } ?? 1, .week)
        if words.first?.integer != nil { words = words.dropFirst() }
        let unit = words.first.flatMap(CalendarWords.span)
        if unit != nil { words = words.dropFirst() }
        var places: [Int] = []
        while let word = words.popFirst() {
            if let place = word == "last" ? -1 : (1...31).first(where: { ordinal($0) == word }) {
                places.append(place)
            } else if let day = CalendarWords.weekday(word) {
                rule.weekdays += (places.isEmpty ? [0] : places).map {
                    Recurrence.Weekday(day, ordinal: $0)
                }
                places = []
            } else if word == "weekday" {
                rule.weekdays = (0..<5).map { Recurrence.Weekday($0) }
                rule.positions = places
                places = []
            } else if !read(word, before: &words, into: &rule) {
                return nil
            }
        }
        rule.monthDays = places
        let isMonthly =
            !places.isEmpty || !rule.positions.isEmpty || rule.weekdays.contains { $0.ordinal != 0 }
        guard unit != nil || rule.namesDays && rule.interval == 1 else { return nil }
        rule.unit = unit ?? (!rule.months.isEmpty ? .year : isMonthly ? .month : .week)
        return rule
    }

    /// Returns whether the word is known.
    private static func read(
        _ word: Text, before rest: inout ArraySlice<Text>, into rule: inout Recurrence
    ) -> Bool {
        switch word {
        case "on", "the", "and", "of", "day": break
        case "afterwards": rule.followsCompletion = true
        case "until":
            rule.until = CivilDate((rest.popFirst() ?? "").string)
            return rule.until != nil
        case "for":
            rule.count = rest.popFirst()?.integer.map { Int(clamping: $0) }
            return rule.count != nil && rest.popFirst() == "times"
        default:
            guard let month = CalendarWords.month(word) else { return false }
            rule.months.append(month)
        }
        return true
    }

    /// “every 2 weeks”, “every Monday and Thursday”, “every month on the 3rd Friday, 10 times”. A rule that
    /// these words cannot say follows “every” as it is.
    package var words: String {
        let phrase = Self.describe(recurrence)
        let isWhole = exact == nil || Repetition(written: phrase) == self
        return ("every " + (isWhole ? phrase : Text(rule))).string
    }

    private static func describe(_ rule: Recurrence) -> Text {
        let name = unitNames[units.firstIndex(of: rule.unit) ?? 0]
        let span = rule.interval == 1 ? name : Text(number: Int64(rule.interval)) + " " + name + "s"
        var parts = [span]
        if rule.unit == .week, !rule.weekdays.isEmpty {
            let days =
                rule.weekdays.map { $0.day } == [0, 1, 2, 3, 4]
                ? "weekday" : list(rule.weekdays.map(dayName))
            parts = rule.interval == 1 ? [days] : [span, "on", days]
        } else if rule.namesDays {
            parts += ["on the", describeDays(rule)]
            parts += rule.months.map { "of " + monthNames.words[$0 - 1] }
        }
        if rule.followsCompletion { parts.append("after it was done") }
        if let until = rule.until { parts.append("until " + Text(until.text)) }
        if let count = rule.count { parts.append("for " + Text(number: Int64(count)) + " times") }
        return parts.phrase
    }

    private static func describeDays(_ rule: Recurrence) -> Text {
        if !rule.positions.isEmpty { return list(rule.positions.map(ordinal)) + " weekday" }
        if let day = rule.weekdays.first {
            return list(rule.weekdays.map { ordinal($0.ordinal) }) + " " + dayName(day)
        }
        return list(rule.monthDays.map(ordinal)) + (rule.monthDays.last == -1 ? " day" : "")
    }

    private static func dayName(_ day: Recurrence.Weekday) -> Text { dayNames.words[day.day] }

    private static func ordinal(_ number: Int) -> Text {
        guard number > 0 else { return "last" }
        let endings: [Text] = ["th", "st", "nd", "rd"]
        let isRegular = number / 10 == 1 || number % 10 > 3
        return Text(number: Int64(number)) + endings[isRegular ? 0 : number % 10]
    }

    private static func list(_ words: [Text]) -> Text {
        let others = Array(words.dropLast()).joined(", ")
        return [others, others.isEmpty ? "" : "and", words.last ?? ""].phrase
    }
}
