package import Redis

package enum JobQueueError: Error, Sendable {
    // These four are the caller's mistake. Nothing was added.
    case invalidQueueName(String)
    case invalidJobID(String)
    case tooManyJobs(Int, max: Int)
    case invalidSchedule(String)
    /// Too many jobs are unfinished, so nothing was added. Try again later.
    case full
    /// The call to Redis failed. The `RedisError` says whether it may have taken effect all the
    /// same.
    case redis(RedisError)
    /// Redis returned something that our scripts never return.
    case unexpectedReply(String)
}

extension JobQueueError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .invalidQueueName(let name):
            "“\(name)” cannot name a queue: a name is not empty and has no colon"
        case .invalidJobID(let id):
            "“\(id)” cannot be a job's own id: it is not empty, no integer, and has no colon"
        case .tooManyJobs(let count, let max): "\(count) jobs in one call; the most is \(max)"
        case .invalidSchedule(let why): "the schedule cannot be followed: \(why)"
        case .full: "the queue is full: its workers are too slow, or none is up"
        case .redis(let error): "\(error)"
        case .unexpectedReply(let what): "Redis answered \(what)"
        }
    }
}

extension JobQueueError {
    /// Whether the call may have taken effect although it failed.
    package var mayHaveHappened: Bool {
        switch self {
        case .redis(let error): error.mayHaveHappened
        case .unexpectedReply: true
        case .invalidQueueName, .invalidJobID, .tooManyJobs, .invalidSchedule, .full: false
        }
    }
}
