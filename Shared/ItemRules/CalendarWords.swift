package import ListCRDT
package import PlainText

/// Months, weekdays and spans of time in the languages of the app.
package enum CalendarWords {
    /// From 1 to 12.
    package static func month(_ word: Text) -> Int? {
        months.firstIndex { $0.has(word) }.map { $0 + 1 }
    }

    /// From 0, which is Monday.
    package static func weekday(_ word: Text) -> Int? { weekdays.firstIndex { $0.has(word) } }

    static func span(_ word: Text) -> Repetition.Unit? {
        spans.first { $0.words.has(word) }?.unit
    }

    private static let months: [Vocabulary] = [
        "january jan januar jänner janeiro يناير", "february feb februar fevereiro fev فبراير شباط",
        "march mar märz mrz março مارس آذار", "april apr abril abr أبريل نيسان",
        "may mai maio مايو أيار", "june jun juni junho يونيو حزيران",
        "july jul juli julho يوليو تموز",
        "august aug agosto ago أغسطس آب", "september sep sept setembro set سبتمبر أيلول",
        "october oct oktober okt outubro out أكتوبر", "november nov novembro نوفمبر",
        "december dec dezember dez dezembro ديسمبر",
    ]

    private static let weekdays: [Vocabulary] = [
        "monday montag segunda segundas segunda-feira segundas-feiras اثنين الاثنين",
        "tuesday dienstag terça terças terça-feira terças-feiras ثلاثاء الثلاثاء",
        "wednesday mittwoch quarta quartas quarta-feira quartas-feiras أربعاء الأربعاء",
        "thursday donnerstag quinta quintas quinta-feira quintas-feiras خميس الخميس",
        "friday freitag sexta sextas sexta-feira sextas-feiras جمعة الجمعة",
        "saturday samstag sonnabend sábado sábados سبت السبت",
        "sunday sonntag domingo domingos أحد الأحد",
    ]

    private static let spans: [(unit: Repetition.Unit, words: Vocabulary)] = [
        (.day, "day days tag tage dia dias يوم أيام"),
        (.week, "week weeks woche wochen semana semanas أسبوع أسابيع"),
        (.month, "month months monat monate mês meses شهر أشهر"),
        (.year, "year years jahr jahre ano anos سنة سنوات"),
    ]
}

extension CivilDate {
    /// From 0, which is Monday. 1 January 1970 was a Thursday.
    var weekday: Int { (daysSince1970 % 7 + 10) % 7 }

    package func adding(days: Int) -> CivilDate { CivilDate(daysSince1970: daysSince1970 + days) }

    /// This day or one of the next six.
    package func next(weekday: Int) -> CivilDate { adding(days: (weekday - self.weekday + 7) % 7) }
}
