package import ListCRDT
internal import TimeZones

private var instant: Int { Int(ReplicaStore.systemClock() / 1_000) }

/// What this device's clock shows, in seconds since it showed 1970.
private var wallClock: Int { SystemTimeZone.current.wallClock(at: instant) }

extension CivilDate {
    /// The date on this device's clock.
    package static var today: CivilDate { CivilDate(daysSince1970: wallClock / 86_400) }
}

extension TimeOfDay {
    /// The time on this device's clock.
    package static var now: TimeOfDay { TimeOfDay(minutes: wallClock / 60) }
}

extension ClockChange {
    /// That of this device's clock.
    static var next: ClockChange? { SystemTimeZone.current.clockChange(after: instant) }
}
