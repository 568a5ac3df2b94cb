internal import Foundation

/// How often and when a job is tried, and how long it is kept afterwards. Stored as BullMQ's
/// `opts`.
package struct JobOptions: Sendable, Hashable {
    /// How many attempts it has in all, at least 1.
    package var attempts: Int
    package var backoff: Backoff
    /// How long after being added it can first be taken.
    package var delayMilliseconds: UInt64
    package var removeOnComplete: Retention
    package var removeOnFail: Retention
    /// How many lines of its stack trace are kept. Each failed attempt adds one; the newest is
    /// last.
    package var stackTraceLimit: Int
    /// Jobs without a priority (0) are taken first, then those with 1, and so on up to 2,097,151.
    package var priority: UInt64
    /// Whether it goes in front of the jobs that wait, also when it is tried again.
    package var lifo: Bool
    package var deduplication: Deduplication?
    /// How many lines of its log are kept, the newest; nil means all.
    package var logLinesMax: Int?

    package init(
        attempts: Int = 1, backoff: Backoff = .none, delayMilliseconds: UInt64 = 0,
        removeOnComplete: Retention = .all, removeOnFail: Retention = .all,
        stackTraceLimit: Int = 10, priority: UInt64 = 0, lifo: Bool = false,
        deduplication: Deduplication? = nil, logLinesMax: Int? = nil
    ) {
        self.attempts = max(attempts, 1)
        self.backoff = backoff
        self.delayMilliseconds = delayMilliseconds
        self.removeOnComplete = removeOnComplete
        self.removeOnFail = removeOnFail
        self.stackTraceLimit = stackTraceLimit
        self.priority = min(priority, 0x1f_ffff)
        self.lifo = lifo
        self.deduplication = deduplication
        self.logLinesMax = logLinesMax
    }

    /// Whether more than the delay matters when the job is added.
    var isSpecial: Bool { priority > 0 || lifo || deduplication != nil }
}

/// While a job of this name is unfinished, others of the same name are not added: the id of the one
/// that is there is returned instead.
package struct Deduplication: Sendable, Hashable, Encodable {
    package let id: String
    /// Keeps out others for this time, instead of until the job is finished.
    package let milliseconds: UInt64?
    /// Whether the latest job that comes while one is worked on is added once that one is finished.
    /// Then no time is set.
    package let keepsLast: Bool

    private enum CodingKeys: String, CodingKey {
        case id
        case milliseconds = "ttl"
        case keepsLast = "keepLastIfActive"
    }

    package init(id: String, milliseconds: UInt64? = nil, keepsLast: Bool = false) {
        self.id = id
        self.milliseconds = keepsLast ? nil : milliseconds
        self.keepsLast = keepsLast
    }
}

/// Which finished jobs are kept, for people to look at.
package struct Retention: Sendable, Hashable {
    /// How many of the queue's newest finished jobs; nil means any number.
    package let count: Int?
    /// Up to which age; nil means any age.
    package let seconds: Int?
    /// How many are removed at once because of their age.
    package let removedMax: Int

    package init(count: Int? = nil, seconds: Int? = nil, removedMax: Int = 1_000) {
        self.count = count.map { max($0, 0) }
        self.seconds = seconds.map { max($0, 0) }
        self.removedMax = max(removedMax, 1)
    }

    package static let all = Retention()
    package static let none = Retention(count: 0)
    package static func newest(_ count: Int) -> Retention { Retention(count: count) }
}

extension JobOptions {
    /// BullMQ's `opts`, without the options that have their default value.
    package var json: String {
        var members = ["\"attempts\":\(attempts)"]
        if delayMilliseconds > 0 { members.append("\"delay\":\(delayMilliseconds)") }
        if let backoff = backoff.json { members.append("\"backoff\":\(backoff)") }
        if let keep = removeOnComplete.json { members.append("\"removeOnComplete\":\(keep)") }
        if let keep = removeOnFail.json { members.append("\"removeOnFail\":\(keep)") }
        if stackTraceLimit != 10 { members.append("\"stackTraceLimit\":\(stackTraceLimit)") }
        if priority > 0 { members.append("\"priority\":\(priority)") }
        if lifo { members.append("\"lifo\":true") }
        if let rule = deduplication, let json = try? JSONEncoder().encode(rule) {
            members.append("\"de\":\(String(decoding: json, as: UTF8.self))")
        }
        if let logLinesMax { members.append("\"kl\":\(logLinesMax)") }
        return "{" + members.joined(separator: ",") + "}"
    }

    /// Reads the `opts` that any client may have written. Missing or unknown values get their
    /// defaults.
    package init(json: String) {
        let options = LooseJSON(json)
        self.init(
            attempts: Int(options["attempts"]?.count ?? 1),
            backoff: Backoff(json: options["backoff"]),
            delayMilliseconds: options["delay"]?.count ?? 0,
            removeOnComplete: Retention(json: options["removeOnComplete"]),
            removeOnFail: Retention(json: options["removeOnFail"]),
            stackTraceLimit: Int(options["stackTraceLimit"]?.count ?? 10),
            priority: options["priority"]?.count ?? 0, lifo: options["lifo"]?.flag ?? false,
            deduplication: Deduplication(json: options["de"]),
            logLinesMax: options["kl"]?.count.map { Int($0) })
    }
}

extension Deduplication {
    fileprivate init?(json: LooseJSON?) {
        guard let id = json?["id"]?.text else { return nil }
        self.init(
            id: id, milliseconds: json?["ttl"]?.count,
            keepsLast: json?["keepLastIfActive"]?.flag ?? false)
    }
}

extension Retention {
    /// What the exchange script is told.
    var argument: String {
        if count == 0 { return "0" }
        return count == nil && seconds == nil ? "" : "\(count ?? -1) \(seconds ?? -1) \(removedMax)"
    }

    fileprivate var json: String? {
        if count == 0 { return "true" }
        let limit = removedMax == 1_000 ? nil : "\"limit\":\(removedMax)"
        let members = [
            count.map { "\"count\":\($0)" }, seconds.map { "\"age\":\($0)" }, limit,
        ].compactMap { $0 }
        return members.isEmpty ? nil : "{" + members.joined(separator: ",") + "}"
    }

    /// Reads `true`, `false`, a number of jobs, or `{count, age, limit}`. `true` means that none is
    /// kept.
    fileprivate init(json: LooseJSON?) {
        switch json {
        case .flag(true): self = .none
        case .number: self.init(count: json?.count.map { Int($0) })
        default:
            self.init(
                count: json?["count"]?.count.map { Int($0) },
                seconds: json?["age"]?.count.map { Int($0) },
                removedMax: Int(json?["limit"]?.count ?? 1_000))
        }
    }
}
