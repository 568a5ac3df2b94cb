internal import GatewayHTTP
internal import ListCRDT
internal import TimeZones

/// The caller's calendar and clock. Only a personal token can have a time zone.
extension Caller {
    /// The date in the zone of their token, or else in UTC.
    func today(at milliseconds: UInt64) -> CivilDate {
        let ahead = zone?.offset(at: Int(milliseconds / 1_000)) ?? 0
        return CivilDate(milliseconds: milliseconds, clocksAheadSeconds: ahead)
    }

    /// - Parameter given: the `today` of the request, which goes before the token's zone.
    func today(_ given: String?, at milliseconds: UInt64) throws -> CivilDate {
        try given.map { try ItemPlan.date($0, "today") } ?? today(at: milliseconds)
    }

    /// Nil unless their token has a zone.
    func timeOfDay(at milliseconds: UInt64) -> TimeOfDay? {
        zone.map { TimeOfDay(minutes: $0.wallClock(at: Int(milliseconds / 1_000)) / 60) }
    }
}
