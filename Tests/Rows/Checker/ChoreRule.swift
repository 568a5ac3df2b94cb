import ListCRDT
import RowLaws

/// A repetition, with its days as a person would find them in a calendar.
struct ChoreRule: Sendable {
    let text: String
    private var count = Int.max
    private let has: (@Sendable (_ date: CivilDate, _ start: CivilDate) -> Bool)?

    private init(
        _ text: String, count: Int = .max, has: (@Sendable (CivilDate, CivilDate) -> Bool)?
    ) {
        self.text = text
        self.count = count
        self.has = has
    }

    private static func every(_ days: Int, _ text: String, count: Int = .max) -> ChoreRule {
        ChoreRule(text, count: count) { ($0.daysSince1970 - $1.daysSince1970).isMultiple(of: days) }
    }

    static let all = [
        every(1, "P1D"), every(3, "P3D"), every(7, "P1W"),
        every(7, "FREQ=WEEKLY;COUNT=6", count: 6),
        ChoreRule("P1W:MO,TH") { date, _ in [0, 3].contains(date.weekday) },
        ChoreRule("FREQ=WEEKLY;INTERVAL=2;BYDAY=MO,TH") { date, start in
            let weeks = (date.daysSince1970 - start.daysSince1970 + start.weekday) / 7
            return weeks.isMultiple(of: 2) && [0, 3].contains(date.weekday)
        },
        ChoreRule("P1M") { $0.day == min($1.day, $0.monthLength) },
        ChoreRule("FREQ=MONTHLY;BYDAY=1SA") { date, _ in date.weekday == 5 && date.day <= 7 },
        ChoreRule("FREQ=MONTHLY;BYMONTHDAY=-1") { date, _ in date.adding(days: 1).day == 1 },
        ChoreRule("FREQ=DAILY;INTERVAL=4;FROM=COMPLETION", has: nil),
    ]
    /// What is left of the course of six when it is moved.
    static let remainders = (1...5).map { every(7, "FREQ=WEEKLY;COUNT=\($0)", count: $0) }

    func schedule(from start: CivilDate) -> Occurrences.Schedule {
        let next = has.map { has in
            { (day: Int) -> Int in
                let dates = (0...).lazy.map(start.adding(days:)).filter { has($0, start) }
                return dates.prefix(count).first { $0.daysSince1970 > day }?.daysSince1970 ?? .max
            }
        }
        return Occurrences.Schedule(text, start: start.daysSince1970, next: next)
    }
}
