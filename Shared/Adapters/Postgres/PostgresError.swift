/// Why a call failed, sorted by what the caller may do about it.
package enum PostgresError: Error, Sendable, Equatable {
    /// Nothing was run: no connection was available in time, or the task was cancelled before
    /// anything was sent.
    case unavailable(String)
    /// The connection was lost, or its deadline passed, after statements were sent. They may have
    /// been committed.
    case indefinite(String)
    /// The server refused a statement. Neither it nor the transaction around it took effect.
    case server(sqlState: String, message: String)
    /// The results are larger than the caller accepts. Ask for less at once.
    case tooMuch(bytesMax: Int)
    /// The program or its configuration is wrong; trying again will not help.
    case misuse(String)
}

extension PostgresError {
    /// The five-character code of the server's refusal.
    package var sqlState: String? {
        if case .server(let sqlState, _) = self { sqlState } else { nil }
    }

    /// Whether the server cannot read its own files: an internal error, such as a wrong checksum, an
    /// I/O error, or a missing file.
    package var isDamage: Bool {
        sqlState.map { $0.hasPrefix("XX") || ["58030", "58P01"].contains($0) } ?? false
    }
}

extension PostgresError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .unavailable(let reason): "Postgres is unavailable, nothing was done: \(reason)"
        case .indefinite(let reason): "Postgres did not confirm, it may have been done: \(reason)"
        case .server(let sqlState, let message): "Postgres refused (\(sqlState)): \(message)"
        case .tooMuch(let bytesMax):
            "Postgres has more to tell than the \(bytesMax) bytes that are taken at once"
        case .misuse(let reason): "Postgres is used wrongly: \(reason)"
        }
    }
}
