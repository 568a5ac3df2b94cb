import ReplicaStore

/// Says that a command has used lists which it could not pull, and how old they are.
struct Staleness: Encodable {
    /// Milliseconds since 1970, or nil if it is not known.
    var syncedAt: UInt64?
    var reason: String
    /// True if the server needs a newer larder, and absent otherwise.
    var updateRequired: Bool?

    /// A JSON object with the further member `stale`, if it is.
    struct Marked<Result: Encodable>: Encodable {
        var result: Result
        var stale: Staleness?

        func encode(to encoder: any Encoder) throws {
            try result.encode(to: encoder)
            if let stale { try ["stale": stale].encode(to: encoder) }
        }
    }

    func warn() {
        let age = syncedAt.map { "was last synced \(Self.ago($0))" } ?? "may be out of date"
        Terminal.err("larder: this device's copy \(age). \(reason)")
    }

    private static func ago(_ milliseconds: UInt64) -> String {
        let now = ReplicaStore.systemClock()
        let seconds = (now - min(now, milliseconds)) / 1_000
        let units: [(seconds: UInt64, name: String)] = [
            (86_400, "day"), (3_600, "hour"), (60, "minute"),
        ]
        let unit = units.first { seconds >= 2 * $0.seconds } ?? (1, "second")
        return "\(counted(seconds / unit.seconds, unit.name)) ago"
    }
}
