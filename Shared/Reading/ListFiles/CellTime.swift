internal import ListCRDT
internal import PlainText

/// The time of day behind a `CellDate`: “14:30”, “2:30 PM”, “23:00:00.000+0100”.
struct CellTime {
    private let time: TimeOfDay
    /// By how much the writer's clock was ahead of UTC, if the cell says so.
    private var offsetMinutes: Int?

    /// Whether a cell has one, even one that cannot be read.
    static func isIn(_ cell: Text) -> Bool { cell.contains(":") }

    init?(_ cell: Text) {
        guard let (head, tail) = cell.latinDigits.cut(at: ":") else { return nil }
        let twoDigits = head.dropFirst(max(0, head.count - 2))
        let hour =
            twoDigits.integer == nil || twoDigits.first == "-" ? twoDigits.dropFirst() : twoDigits
        var rest = tail
        let minute = rest.pop { $0.digit != nil }
        _ = rest.pop { $0.digit != nil || $0 == ":" || $0 == "." }
        rest = rest.trimmed.folded
        let half = rest.after(any: ["am", "pm"])
        let marker = half == nil ? "" : rest.dropLast(half?.count ?? 0)
        guard let time = TimeOfDay(clock: hour + ":" + minute + marker) else { return nil }
        self.time = time

        let zone = (half ?? rest).trimmed
        guard !zone.isEmpty else { return }
        let offset = (zone.after(any: ["z", "utc", "gmt"]) ?? zone).replacing(":", with: "")
        let digits = offset.isEmpty ? "0" : offset.after(any: ["+", "-"])
        guard let digits, digits.count <= 4, let number = digits.integer.map({ Int($0) }) else {
            return nil
        }
        let minutes = digits.count <= 2 ? 60 * number : number / 100 * 60 + number % 100
        offsetMinutes = offset.first == "-" ? -minutes : minutes
    }

    /// On the reader's clock. Programs write a whole day as its midnight: their own, or that of UTC.
    func local(on date: CivilDate, by convert: ClockTime.Conversion) -> ClockTime? {
        if time.minutes == 0 { return ClockTime(date, nil) }
        let written = ClockTime(date, time)
        guard let offsetMinutes else { return written }
        guard let seconds = convert(written.seconds - Int64(60 * offsetMinutes), "UTC") else {
            return nil
        }
        let local = ClockTime(seconds: seconds)
        return local.time?.minutes == 0 ? ClockTime(local.date, nil) : local
    }
}

extension TimeOfDay {
    /// Reads “9”, “9:30” and “9:30 pm”.
    init?(clock text: Text) {
        let lower = text.trimmed.folded
        let twelveHours = lower.before("am") ?? lower.before("pm")
        let digits = (twelveHours ?? lower).trimmed
        let (hours, minutes) = digits.cut(at: ":") ?? (digits, "00")
        guard var hour = hours.integer, let minute = minutes.integer, minutes.count == 2 else {
            return nil
        }
        if twelveHours != nil {
            guard 1...12 ~= hour else { return nil }
            hour = hour % 12 + (lower.hasSuffix("pm") ? 12 : 0)
        }
        self.init(hour: Int(clamping: hour), minute: Int(clamping: minute))
    }
}
