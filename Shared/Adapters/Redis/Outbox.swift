internal import NIOCore

/// Requests that wait to be written, and the count and size of all that are unanswered, whether
/// written or not. A pure value.
struct Outbox {
    enum Admission {
        /// If `wake` is true, the event loop must be told to write.
        case accepted(wake: Bool)
        case refused(RedisError)
    }

    private let limits: RedisLimits
    private var waiting = CircularBuffer<Request>()
    private var commandCount = 0
    private var byteCount = 0
    private var writeAsked = false
    private var closed = false
    /// Why there is no connection, for people; nil when connected.
    var trouble: String? = "not connected yet"

    init(limits: RedisLimits) {
        self.limits = limits
    }

    var isEmpty: Bool { commandCount == 0 }
    var hasWaiting: Bool { !waiting.isEmpty }
    /// When the oldest waiting request has waited too long.
    var firstDeadline: NIODeadline? { waiting.first?.unsentDeadline }

    mutating func admit(_ request: Request) -> Admission {
        if closed { return .refused(.closed) }
        guard commandCount + request.commandCount <= limits.pendingCommandsMax else {
            return .refused(
                .notSent("\(limits.pendingCommandsMax) commands are pending, the most there may be")
            )
        }
        guard byteCount + request.byteCount <= limits.pendingBytesMax else {
            return .refused(
                .notSent("pending commands would exceed \(limits.pendingBytesMax) bytes"))
        }
        commandCount += request.commandCount
        byteCount += request.byteCount
        waiting.append(request)
        defer { writeAsked = true }
        return .accepted(wake: !writeAsked)
    }

    /// Takes the oldest requests, at most `writeBytesMax` together. A single larger request is
    /// taken alone.
    mutating func takeForWriting() -> [Request] {
        var taken: [Request] = []
        var bytes = 0
        while let next = waiting.first, taken.isEmpty || bytes + next.byteCount <= writeBytesMax {
            bytes += next.byteCount
            taken.append(waiting.removeFirst())
        }
        return taken
    }

    mutating func writeBegins() { writeAsked = false }

    /// Takes out requests that have waited too long. They are sorted by age, so the search ends at
    /// the first one still in time.
    mutating func takeExpired(now: NIODeadline) -> [Request] {
        var expired: [Request] = []
        while let next = waiting.first, next.unsentDeadline <= now {
            expired.append(waiting.removeFirst())
        }
        settle(expired)
        return expired
    }

    mutating func takeAll() -> [Request] {
        let all = Array(waiting)
        waiting.removeAll(keepingCapacity: true)
        settle(all)
        return all
    }

    mutating func settle(commands: Int, bytes: Int) {
        commandCount -= commands
        byteCount -= bytes
    }

    mutating func close() { closed = true }

    private mutating func settle(_ requests: [Request]) {
        for request in requests { settle(commands: request.commandCount, bytes: request.byteCount) }
    }
}
