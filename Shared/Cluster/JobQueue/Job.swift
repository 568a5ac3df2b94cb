internal import Foundation

/// A job as it is stored in Redis.
package struct Job: Sendable, Hashable, Identifiable {
    package internal(set) var id: String
    package let name: String
    /// JSON text.
    package let data: String
    package let options: JobOptions
    package let priority: UInt64
    package let timestampMilliseconds: UInt64
    package let delayMilliseconds: UInt64
    /// How many attempts have ended, whether the job failed or was completed. Lost workers do not
    /// count.
    package let attemptsMade: Int
    /// How many times a worker has taken it.
    package let attemptsStarted: Int
    /// How many times its worker disappeared.
    package let stalledCount: Int
    /// One line for each failed attempt, the newest last.
    package let stackTrace: [String]
    /// Set if the job must fail as soon as it is taken, because too many of its workers
    /// disappeared.
    package let deferredFailure: String?

    // Only finished jobs have the following.
    package let failedReason: String?
    /// JSON text.
    package let returnValue: String?
    package let processedMilliseconds: UInt64?
    package let finishedMilliseconds: UInt64?

    /// How far it is, as its worker reports it. JSON text.
    package let progress: String?
    /// The name of the worker that took it last.
    package let worker: String?
}

extension Job {
    /// The hash fields that the exchange script returns for a taken job.
    static let takenFields = [
        "name", "data", "opts", "timestamp", "delay", "priority", "ats", "atm", "attemptsMade",
        "stc", "stacktrace",
        "defa",
    ]
    package static let fields =
        takenFields + [
            "failedReason", "returnvalue", "processedOn", "finishedOn", "progress", "pb",
        ]

    /// - Parameter values: the hash's values in the order of `fields`, nil where one is missing.
    ///   The list may be shorter than `fields`.
    /// - Parameter readOptions: parses the field `opts`.
    /// - Returns: nil if there is no such job.
    package init?(
        id: String, values: [String?],
        readOptions: (String) -> JobOptions = { JobOptions(json: $0) }
    ) {
        func value(_ index: Int) -> String? { index < values.count ? values[index] : nil }
        func number(_ index: Int) -> UInt64? { value(index).flatMap { UInt64($0) } }
        func count(_ index: Int) -> Int { Int(clamping: number(index) ?? 0) }
        guard let name = value(0) else { return nil }
        self.id = id
        self.name = name
        data = value(1) ?? "{}"
        options = readOptions(value(2) ?? "{}")
        timestampMilliseconds = number(3) ?? 0
        delayMilliseconds = number(4) ?? 0
        priority = number(5) ?? 0
        attemptsStarted = count(6)
        attemptsMade = value(7) != nil ? count(7) : count(8)
        stalledCount = count(9)
        stackTrace = value(10).map(Self.lines) ?? []
        deferredFailure = value(11)
        failedReason = value(12)
        returnValue = value(13)
        processedMilliseconds = number(14)
        finishedMilliseconds = number(15)
        progress = value(16)
        worker = value(17)
    }

    private static func lines(json: String) -> [String] {
        (try? JSONDecoder().decode([String].self, from: Data(json.utf8))) ?? []
    }

    /// Returns the stack trace with one more line, as JSON.
    func stackTraceJSON(adding line: String) -> String {
        let lines = (stackTrace + [line]).suffix(max(options.stackTraceLimit, 0))
        let json = try? JSONEncoder().encode(Array(lines))
        return json.map { String(decoding: $0, as: UTF8.self) } ?? "[]"
    }
}
