package import PlainText

extension Language {
    /// The names of days in the built-in languages that have a 24-hour clock.
    private static let daysOfTwentyFourHours: Vocabulary = {
        let files = builtIn.filter { $0.hasTwentyFourHours }.map { $0.words }
        let names = files.flatMap { $0["dates.weekdays"].texts + $0["dates.nearDays"].texts }
        return Vocabulary(names.phrase)
    }()

    private var hasTwentyFourHours: Bool { details["clock"].integer == 24 }

    /// Whether “6:15” is in the morning for whoever has typed this line.
    package static func hasTwentyFourHours(in line: [Text]) -> Bool {
        typist?.hasTwentyFourHours == true
            || line.contains { daysOfTwentyFourHours.has($0.trimming { !$0.isLetter }) }
    }
}
