internal import ItemRules
internal import ListCRDT
internal import PlainText

/// A date as spreadsheets and other programs write it. A time behind it is a `CellTime`.
enum CellDate {
    case certain(CivilDate)
    /// “03/04/2027”. Either is nil if there is no such day.
    case either(dayFirst: CivilDate?, monthFirst: CivilDate?)
    /// “Mar 22”
    case yearless(month: Int, day: Int)

    private static let fillers = WordList(imports: "cells.inDates")

    init?(_ cell: Text) {
        guard cell.count <= 80, let (numbers, month) = Self.parts(cell) else { return nil }
        let values = numbers.map { Int(clamping: $0.integer ?? 0) }
        let isYearFirst = numbers.first?.count == 4
        if let month, values.count == 1, numbers[0].count <= 2 {
            self = .yearless(month: month, day: values[0])
            return
        }
        guard values.count == (month == nil ? 3 : 2), let last = numbers.last,
            isYearFirst || last.count == 2 || last.count == 4
        else { return nil }
        let year =
            isYearFirst ? values[0] : values[values.count - 1] + (last.count == 2 ? 2_000 : 0)
        let rest = isYearFirst ? Array(values.dropFirst()) : Array(values.dropLast())
        let date = { (month: Int, day: Int) in CivilDate(checkingYear: year, month: month, day: day)
        }
        let isDotted = cell.contains(".") && !cell.contains("/") && !cell.contains("-")
        if month == nil, !isYearFirst, !isDotted, rest[0] != rest[1] {
            guard date(rest[1], rest[0]) ?? date(rest[0], rest[1]) != nil else { return nil }
            self = .either(dayFirst: date(rest[1], rest[0]), monthFirst: date(rest[0], rest[1]))
            return
        }
        let found =
            month.map { date($0, rest[0]) }
            ?? (isYearFirst ? date(rest[0], rest[1]) : date(rest[1], rest[0]))
        guard let found else { return nil }
        self = .certain(found)
    }

    /// Nil if it has other words.
    private static func parts(_ cell: Text) -> (numbers: [Text], month: Int?)? {
        var (rest, numbers, month): (Text, [Text], Int?) = (cell.latinDigits, [], nil)
        while !rest.isEmpty, numbers.count + (month == nil ? 0 : 1) < 3 {
            _ = rest.pop { !$0.isLetter && $0.digit == nil }
            let number = rest.pop { $0.digit != nil }
            if rest.first == ":" { break }
            if !number.isEmpty { numbers.append(number) }
            guard number.isEmpty, let word = rest.pop(while: { $0.isLetter }).nonEmpty else {
                continue
            }
            if month == nil, let found = CalendarWords.month(word) {
                month = found
            } else if !fillers.has(word), CalendarWords.weekday(word) == nil {
                return nil
            }
        }
        let isTime = rest.contains(":") || rest.after("T")?.first?.digit != nil
        return isTime || !rest.contains { $0.isLetter || $0.digit != nil } ? (numbers, month) : nil
    }

    /// The order that it must have.
    var order: FileOptions.DateOrder? {
        guard case .either(let dayFirst, let monthFirst) = self else { return nil }
        return dayFirst == nil ? .mdy : monthFirst == nil ? .dmy : nil
    }

    var isAmbiguous: Bool { if case .either = self { order == nil } else { false } }

    /// Without a year it is the next such day.
    func date(_ given: FileOptions.DateOrder?, today: CivilDate) -> CivilDate? {
        switch self {
        case .certain(let date): date
        case .either(let dayFirst, let monthFirst): order ?? given == .mdy ? monthFirst : dayFirst
        case .yearless(let month, let day):
            (0...8).compactMap { CivilDate(checkingYear: today.year + $0, month: month, day: day) }
                .first { $0 >= today }
        }
    }
}
