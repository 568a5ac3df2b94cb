package import Foundation
package import ListCRDT
package import ListFiles
internal import PlainText

/// A date, and perhaps a time on the household's clock. Without a time zone, times are floating (RFC 5545, 3.3.5).
package struct Moment: Hashable, Sendable {
    package let date: CivilDate
    let time: TimeOfDay?

    package init(_ date: CivilDate, _ time: TimeOfDay?) { (self.date, self.time) = (date, time) }

    package init(seconds: Int, in zone: TimeZone?) {
        let local = Double(seconds + Self.offset(of: zone, at: seconds))
        self.init(
            CivilDate(daysSince1970: Int((local / 86_400).rounded(.down))),
            TimeOfDay(minutes: Int((local / 60).rounded(.down))))
    }

    /// Nil if it is no DATE or DATE-TIME. A time in a zone that is not known stays as it is written.
    package init?(_ property: ICalendar.Property, in zone: TimeZone?) {
        let (day, clock) = property.value.trimmed.cut(at: "T") ?? (property.value.trimmed, "")
        guard let date = CivilDate(compact: day) else { return nil }
        self.init(date, nil)
        guard !clock.isEmpty else { return }
        let digits = clock.before("Z") ?? clock
        guard digits.count == 6, let number = digits.integer, number >= 0,
            let time = TimeOfDay(hour: Int(number / 10_000), minute: Int(number / 100 % 100))
        else { return nil }
        self = Moment(date, time)
        if let zone, let written = digits == clock ? Self.zone(of: property.head) : .gmt {
            self = Moment(seconds: seconds(in: written), in: zone)
        }
    }

    /// Some clients put a prefix before the zone's name: “/mozilla.org/20050126_1/Europe/Berlin”.
    private static func zone(of head: Text) -> TimeZone? {
        guard let name = head.cut(at: ";TZID=")?.tail.split(";")[0], name.count <= 100 else {
            return nil
        }
        let parts = name.replacing("\"", with: "").split("/")
        return [3, 2, 1].lazy.map { Array(parts.suffix($0)).joined("/") }.filter {
            !$0.contains(".")
        }.compactMap { TimeZone(identifier: $0.string) }.first
    }

    private static func offset(of zone: TimeZone?, at seconds: Int) -> Int {
        zone?.secondsFromGMT(for: Date(timeIntervalSince1970: Double(seconds))) ?? 0
    }

    /// Since 1970.
    package func seconds(in zone: TimeZone?) -> Int {
        let local = date.daysSince1970 * 86_400 + (time?.minutes ?? 0) * 60
        return local - Self.offset(of: zone, at: local - Self.offset(of: zone, at: local))
    }

    /// As it comes back from a client. That differs for the hour that the clocks skip.
    func normalized(in zone: TimeZone?) -> Moment {
        time == nil ? self : Moment(seconds: seconds(in: zone), in: zone)
    }

    func property(_ head: Text, in zone: TimeZone?) -> ICalendar.Property {
        guard time != nil else { return (head.folded, head + ";VALUE=DATE", compact, 0) }
        return (
            head.folded, head, Self.stamp(seconds: seconds(in: zone)).dropLast(zone == nil ? 1 : 0),
            0
        )
    }

    /// “20270102T093005Z”
    static func stamp(seconds: Int) -> Text {
        Moment(seconds: seconds, in: nil).compact
            + Text(number: Int64(100 + abs(seconds % 60))).dropFirst() + "Z"
    }

    var compact: Text {
        Text(date.text + (time.map { "T" + $0.text } ?? "")).mapped {
            $0 == "-" || $0 == ":" ? nil : $0
        }
    }
}
