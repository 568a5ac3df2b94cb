package import ListCRDT
package import PlainText

/// A date, and perhaps a time on a wall clock.
package struct ClockTime: Hashable, Sendable {
    /// Takes what the clocks of a zone show, in seconds since they showed 1970, and returns what the reader's
    /// own show then. Nil if there is no such zone.
    package typealias Conversion = @Sendable (_ seconds: Int64, _ zone: Text) -> Int64?

    private static let daySeconds: Int64 = 86_400
    private static let zoneNameBytesMax = 100

    package let date: CivilDate
    package let time: TimeOfDay?

    package init(_ date: CivilDate, _ time: TimeOfDay?) {
        self.date = date
        self.time = time
    }

    package init(seconds: Int64) {
        let rest = (seconds % Self.daySeconds + Self.daySeconds) % Self.daySeconds
        date = CivilDate(daysSince1970: Int(clamping: (seconds - rest) / Self.daySeconds))
        time = TimeOfDay(minutes: Int(rest / 60))
    }

    package var seconds: Int64 {
        Int64(date.daysSince1970) * Self.daySeconds + Int64(time?.minutes ?? 0) * 60
    }

    /// Reads a DATE or a DATE-TIME of iCalendar, as it is written.
    package init?(iCalendar value: Text) {
        let (day, clock) = value.trimmed.cut(at: "T") ?? (value.trimmed, "")
        guard let date = CivilDate.compact(day.string) else { return nil }
        self.init(date, nil)
        guard !clock.isEmpty else { return }
        let digits = clock.before("Z") ?? clock
        guard digits.count == 6, let number = digits.integer, number >= 0,
            let time = TimeOfDay(hour: Int(number / 10_000), minute: Int(number / 100 % 100))
        else { return nil }
        self.init(date, time)
    }

    /// The value of this property on the reader's clock. Nil if its zone is not known.
    package func converted(as property: ICalendar.Property, by convert: Conversion) -> ClockTime? {
        let isUniversal = property.value.trimmed.hasSuffix("Z")
        let named = property.head.cut(at: ";TZID=")?.tail.split(";")[0]
        guard time != nil, let zone = isUniversal ? "UTC" : named else { return self }
        guard zone.count <= Self.zoneNameBytesMax else { return nil }
        // Some clients put a prefix before the name: “/mozilla.org/20050126_1/Europe/Berlin”.
        let parts = zone.replacing("\"", with: "").split("/")
        for count in [3, 2, 1] {
            if let local = convert(seconds, Array(parts.suffix(count)).joined("/")) {
                return ClockTime(seconds: local)
            }
        }
        return nil
    }
}
