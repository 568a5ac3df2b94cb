/// Why a command failed, sorted by what the caller may do next.
package enum RedisError: Error, Sendable, Equatable {
    /// The command was never sent, so nothing happened. It is safe to try again.
    case notSent(String)
    /// The command was sent and no answer came, so it may have been carried out. Repeat it only if
    /// doing it twice is harmless.
    case indefinite(String)
    /// The server accepts no writes at the moment, mostly because its memory or disk is full.
    /// Nothing happened, and reads still work; with full memory, deletions too. Try again later.
    /// The text begins with Redis' code: `OOM …`.
    case writesRefused(String)
    /// The server answered with an error, so the command itself is at fault. The text begins with
    /// Redis' code: `WRONGTYPE …`.
    case server(String)
    /// The server rejected this program's user, password or database. Nothing happened, and a
    /// person has to correct the configuration.
    case refused(String)
    /// The client was stopped, so nothing happened and it accepts no more commands.
    case closed
}

extension RedisError {
    package var mayHaveHappened: Bool {
        if case .indefinite = self { true } else { false }
    }

    /// The code at the beginning of a server's error: `NOSCRIPT`, `WRONGTYPE`.
    package var code: String? {
        switch self {
        case .server(let message), .writesRefused(let message): message.redisErrorCode
        case .notSent, .indefinite, .refused, .closed: nil
        }
    }

    /// Sorts a server's error line by its code.
    init(answer message: String) {
        self =
            refusalsOfWrites.contains(message.redisErrorCode)
            ? .writesRefused(message) : .server(message)
    }
}

extension RedisError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .notSent(let why): "not sent to Redis: \(why)"
        case .indefinite(let why): "sent to Redis, but not answered: \(why)"
        case .writesRefused(let message): "Redis takes no writes at present: \(message)"
        case .server(let message) where code == "MOVED":
            "Redis is a cluster, whose address begins with redis+cluster://: \(message)"
        case .server(let message): "Redis answered: \(message)"
        case .refused(let why): "Redis refuses this program: \(why)"
        case .closed: "the Redis client was stopped"
        }
    }
}

extension RedisValue {
    /// The error if this reply is one. For replies of a pipeline, which are not thrown.
    package var failure: RedisError? {
        if case .error(let message) = self { RedisError(answer: message) } else { nil }
    }
}

/// In this order: the server's memory is full; it cannot write to its disk; it is a read-only
/// replica; too few replicas follow it.
private let refusalsOfWrites: Set<String> = ["OOM", "MISCONF", "READONLY", "NOREPLICAS"]

extension String {
    var redisErrorCode: String { String(prefix { $0 != " " }) }
}
