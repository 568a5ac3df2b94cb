internal import Foundation
package import ListCRDT
internal import Synchronization

/// A time zone by the system's tzdata. Times are in seconds since 1970; a wall-clock time counts as if it were in UTC.
package struct SystemTimeZone: Sendable {
    private enum Source: Sendable {
        case file(ZoneFile)
        case rule(ZoneRule)
        /// For systems without tzdata, and for names such as “GMT+2”.
        case builtIn(TimeZone)
    }

    private static let daySeconds = 86_400
    private static let nameBytesMax = 100
    private static let systemFile = "/etc/localtime"
    /// A service sees an update of tzdata after this long.
    private static let cacheLifetime = Duration.seconds(3_600)
    private static let cacheCountMax = 1_000
    private static let cache = Mutex<
        [String: (zone: SystemTimeZone, read: ContinuousClock.Instant)]
    >([:])

    package static let utc = SystemTimeZone(name: "UTC", source: .rule(ZoneRule(offset: 0)))

    /// Nil for a system's own zone that is only a file or a rule.
    package let name: String?
    private let source: Source

    private init(name: String?, source: Source) {
        self.name = name
        self.source = source
    }

    /// Nil unless there is such a zone, such as “Europe/Berlin”.
    package init?(named name: String) {
        let isPath = name.contains(".") || name.hasPrefix("/") || name == "localtime"
        guard !isPath, name.utf8.count <= Self.nameBytesMax, !name.utf8.contains(0),
            let zone = Self.cached(name, { Self.read(named: name) })
        else { return nil }
        self = zone
    }

    /// That of `TZ`, or else the system's.
    package static var current: SystemTimeZone {
        let setting = ProcessInfo.processInfo.environment["TZ"] ?? systemFile
        return cached(":" + setting) { SystemTimeZone(setting: setting) } ?? utc
    }

    /// Reads a value of `TZ`: a name, a path, or a rule of POSIX.
    package init?(setting: String) {
        let text = String(setting.trimmingPrefix(":"))
        if text.hasPrefix("/") {
            let target = URL(fileURLWithPath: text).resolvingSymlinksInPath().path
            let name = target.firstRange(of: "zoneinfo/").map { String(target[$0.upperBound...]) }
            guard let file = ZoneFile(path: text) else { return nil }
            self.init(name: name, source: .file(file))
        } else if let rule = ZoneRule(text), ZoneFile(path: Self.path(of: text)) == nil {
            self.init(name: nil, source: .rule(rule))
        } else {
            self.init(named: text)
        }
    }

    private static func path(of name: String) -> String {
        (ProcessInfo.processInfo.environment["TZDIR"] ?? "/usr/share/zoneinfo") + "/" + name
    }

    private static func read(named name: String) -> SystemTimeZone? {
        if let file = ZoneFile(path: path(of: name)) {
            return SystemTimeZone(name: name, source: .file(file))
        }
        return TimeZone(identifier: name).map { SystemTimeZone(name: name, source: .builtIn($0)) }
    }

    private static func cached(_ key: String, _ read: () -> SystemTimeZone?) -> SystemTimeZone? {
        if let known = cache.withLock({ $0[key] }), .now - known.read < cacheLifetime {
            return known.zone
        }
        guard let zone = read() else { return nil }
        cache.withLock { cache in
            if cache.count >= cacheCountMax { cache = [:] }
            cache[key] = (zone, .now)
        }
        return zone
    }

    /// By how many seconds its clocks are ahead of UTC.
    package func offset(at instant: Int) -> Int {
        switch source {
        case .file(let file): file.offset(at: instant)
        case .rule(let rule): rule.offset(at: instant)
        case .builtIn(let zone):
            zone.secondsFromGMT(for: Date(timeIntervalSince1970: Double(instant)))
        }
    }

    package func wallClock(at instant: Int) -> Int { instant + offset(at: instant) }

    /// Nil unless the clocks change soon.
    package func clockChange(after instant: Int) -> ClockChange? {
        let before = offset(at: instant)
        let after = offset(at: instant + 60 * ClockChange.minutesAheadMax)
        guard after != before else { return nil }
        let minutesAhead = (1...ClockChange.minutesAheadMax).first {
            offset(at: instant + 60 * $0) == after
        }
        return minutesAhead.map { ClockChange(minutesAhead: $0, minutes: (after - before) / 60) }
    }

    /// Nil if there is no zone of that name.
    package func wallClock(whenZone name: String, shows other: Int64) -> Int64? {
        SystemTimeZone(named: name).map { Int64(wallClock(at: $0.instant(showing: Int(other)))) }
    }

    /// As in RFC 5545, a time that occurs twice is the first, and one that is skipped has the offset from
    /// before the change.
    package func instant(showing wallClock: Int) -> Int {
        let before = wallClock - offset(at: wallClock - Self.daySeconds)
        let after = wallClock - offset(at: wallClock + Self.daySeconds)
        return [before, after].first { self.wallClock(at: $0) == wallClock } ?? before
    }
}
