package import ItemRules
internal import ListCRDT
package import PlainText

/// What text and CSV say behind a repetition, if the item's date does not tell its later dates:
/// “, since 2027-01-31, put off from 2027-02-28 21:00”.
package struct SchedulePosition {
    private static let startMark: Text = ", since "
    private static let postponementMark: Text = ", put off from "
    /// So many tell 29 February from the 28th.
    private static let comparedDates = 5

    private var start, scheduled: CivilDate?
    private var usualTime: TimeOfDay?
    private var movesTime = false

    package static func words(of draft: ItemDraft) -> Text {
        guard let series = draft.series, let repetition = draft.repetition else { return "" }
        var words: Text = ""
        if needsStart(series, repetition) { words += startMark + Text(series.start.text) }
        if series.open.isPostponed {
            let time = series.open.time == nil ? "" : series.usualTime?.text ?? "all day"
            words += postponementMark + [Text(series.open.scheduled.text), Text(time)].phrase
        }
        return words
    }

    private static func needsStart(_ series: Series, _ repetition: Repetition) -> Bool {
        guard !repetition.followsCompletion, series.start != series.open.scheduled else {
            return false
        }
        if repetition.exact?.count != nil { return true }
        var day = series.open.scheduled
        for _ in 0..<comparedDates {
            let next = repetition.date(after: day, start: series.start)
            if next != repetition.date(after: day, start: series.open.scheduled) { return true }
            day = next ?? day
        }
        return false
    }

    /// Takes `words(of:)` off the end of a text.
    package static func cut(from text: Text) -> (rest: Text, position: SchedulePosition) {
        var rest = text
        var position = SchedulePosition()
        if let (head, when) = rest.cut(atLast: postponementMark) {
            let (day, time) = when.cut(at: " ") ?? (when, "")
            position.scheduled = CivilDate(day.string)
            position.usualTime = TimeOfDay(time.string)
            position.movesTime = !time.isEmpty
            if position.scheduled != nil { rest = head }
        }
        if let (head, day) = rest.cut(atLast: startMark), let start = CivilDate(day.string) {
            position.start = start
            rest = head
        }
        return (rest, position)
    }

    /// The draft must have its date and its time.
    package func apply(to draft: inout ItemDraft) {
        guard let due = draft.due, let first = start ?? scheduled else { return }
        var series = Series(start: first, open: scheduled ?? due)
        series.open.due = due
        if movesTime, draft.time != nil {
            series.open.time = draft.time
            series.usualTime = usualTime
        }
        draft.series = series
    }
}
