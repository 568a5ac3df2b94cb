internal import Redis

/// Writes events of the ring to the stream `larder:events`, for people.
package struct EventLog: Sendable {
    private let sender: BusSender

    package init(sender: BusSender) { self.sender = sender }

    /// Adds an event with fields of plain text. It is lost while Redis is away, so write it to the
    /// service's own log too.
    package func note(_ what: String, _ fields: [(String, String)] = []) {
        let named = [("kind", RedisArgument.string(what)), ("from", .string(sender.instance))]
        sender.post([
            .xadd(
                Keys.events, named + fields.map { ($0.0, .string($0.1)) })
        ])
    }
}
