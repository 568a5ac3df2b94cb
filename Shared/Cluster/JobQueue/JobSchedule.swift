internal import Foundation
internal import TimeZones

/// Adds a job again and again. Bull calls it a job scheduler.
package struct JobSchedule: Sendable, Hashable, Identifiable {
    package enum Rule: Sendable, Hashable {
        /// In steps of so many milliseconds, beginning at once. With an offset, so many milliseconds
        /// after each whole multiple of the step since 1970.
        case every(UInt64, offset: UInt64? = nil)
        /// By a `CronPattern` and the clocks of a time zone, such as `Europe/Berlin`. Nil is UTC.
        case pattern(String, timeZone: String? = nil)
    }

    /// Not empty, and without `:`.
    package let id: String
    package let rule: Rule
    /// The name of the jobs.
    package let name: String
    /// JSON text.
    package let data: String
    package let options: JobOptions
    /// No job is due before or after these, in milliseconds since 1970.
    package let start, end: UInt64?
    /// How many jobs it adds in all.
    package let limit: Int?

    package init(
        id: String, _ rule: Rule, name: String, data: String = "{}",
        options: JobOptions = JobOptions(), start: UInt64? = nil, end: UInt64? = nil,
        limit: Int? = nil
    ) {
        self.id = id
        self.rule = rule
        self.name = name
        self.data = data
        self.options = options
        self.start = start
        self.end = end
        self.limit = limit
    }
}

/// A schedule as it stands in the queue.
package struct StandingSchedule: Sendable, Hashable {
    package let schedule: JobSchedule
    /// When its latest job is due. If that has passed, the job waits for a worker, or it was the
    /// last one.
    package let dueMilliseconds: UInt64
    /// How many jobs it has added, with the latest.
    package let added: Int
}

/// A job that a worker has taken, and whose schedule needs to be told when the next one is due.
package struct PatternRun: Sendable, Hashable {
    let job, schedule, pattern, timeZone: String
    let dueMilliseconds: UInt64
}

extension JobSchedule.Rule {
    /// When the first job after `milliseconds` is due by a pattern. Throws if only another client
    /// understands it.
    func next(after milliseconds: UInt64) throws(JobQueueError) -> UInt64? {
        guard case .pattern(let text, let zone) = self else { return nil }
        guard let pattern = CronPattern(text) else {
            throw .invalidSchedule("“\(text)” is no pattern of five or six fields")
        }
        guard let zone = zone.map({ SystemTimeZone(named: $0) }) ?? .utc else {
            throw .invalidSchedule("there is no time zone “\(zone ?? "")”")
        }
        return pattern.next(after: milliseconds, in: zone)
    }
}

// The fields of Bull's hash for a schedule.
extension JobSchedule {
    static let fields = [
        "name", "data", "opts", "every", "offset", "pattern", "tz", "startDate", "endDate", "limit",
        "ic",
    ]

    /// The names and values that tell the rule.
    var ruleFields: [String] {
        var fields: [(String, String?)] =
            switch rule {
            case .every(let step, let offset):
                [("every", "\(step)"), ("offset", offset.map { "\($0 % max(step, 1))" })]
            case .pattern(let pattern, let zone): [("pattern", pattern), ("tz", zone)]
            }
        fields += [
            ("startDate", start.map { "\($0)" }), ("endDate", end.map { "\($0)" }),
            ("limit", limit.map { "\($0)" }),
        ]
        return fields.flatMap { name, value in value.map { [name, $0] } ?? [] }
    }
}

extension StandingSchedule {
    /// - Parameter values: those of `JobSchedule.fields`.
    init(id: String, dueMilliseconds: UInt64, values: [String?]) {
        let known = Dictionary(uniqueKeysWithValues: zip(JobSchedule.fields, values))
            .compactMapValues {
                $0
            }
        func number(_ field: String) -> UInt64? { known[field].flatMap { UInt64($0) } }
        let rule: JobSchedule.Rule =
            number("every").map { .every($0, offset: number("offset")) }
            ?? .pattern(known["pattern"] ?? "", timeZone: known["tz"])
        schedule = JobSchedule(
            id: id, rule, name: known["name"] ?? id, data: known["data"] ?? "{}",
            options: JobOptions(json: known["opts"] ?? "{}"), start: number("startDate"),
            end: number("endDate"), limit: number("limit").map { Int(clamping: $0) })
        self.dueMilliseconds = dueMilliseconds
        added = Int(clamping: number("ic") ?? 0)
    }
}
