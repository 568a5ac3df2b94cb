/// One reply in Redis' protocol, RESP2.
package enum RedisValue: Sendable, Equatable {
    case null
    case integer(Int64)
    case status(String)
    case bytes([UInt8])
    case array([RedisValue])
    /// The server's error line, which begins with a code: `WRONGTYPE Operation against …`. Occurs
    /// only inside arrays and in the replies of a pipeline; elsewhere errors are thrown.
    case error(String)
}

extension RedisValue {
    /// The text of a status, or of bytes if they are valid UTF-8.
    package var string: String? {
        switch self {
        case .status(let text): text
        case .bytes(let bytes): String(validating: bytes, as: UTF8.self)
        default: nil
        }
    }

    /// An integer, also when it comes as decimal text, which is how scripts and hashes return
    /// numbers.
    package var int: Int64? {
        if case .integer(let number) = self { number } else { string.flatMap { Int64($0) } }
    }

    package var bytes: [UInt8]? {
        switch self {
        case .bytes(let bytes): bytes
        case .status(let text): Array(text.utf8)
        default: nil
        }
    }

    package var array: [RedisValue]? {
        if case .array(let elements) = self { elements } else { nil }
    }

    /// The reply to `HGETALL`, of a hash of texts.
    package var fields: [String: String] {
        let words = (array ?? []).map { $0.string ?? "" }
        let pairs = stride(from: 0, to: words.count - 1, by: 2).map { (words[$0], words[$0 + 1]) }
        return Dictionary(pairs) { $1 }
    }

    /// The reply to `INFO` or `CLUSTER INFO`.
    package var facts: [String: String] {
        (string ?? "").split(whereSeparator: \.isNewline).reduce(into: [:]) { facts, line in
            let parts = line.split(separator: ":", maxSplits: 1)
            if parts.count == 2 { facts[String(parts[0])] = String(parts[1]) }
        }
    }

    package var isNull: Bool { self == .null }
}
