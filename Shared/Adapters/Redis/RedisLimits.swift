/// The limits of one connection. A command beyond one of them fails, at once or when its time is
/// over.
package struct RedisLimits: Sendable {
    /// How long a command may wait for a connection before it fails with `.notSent`.
    package var waitMax = Duration.seconds(1)
    /// How long a written command may stay unanswered. After that the connection is dropped, and
    /// all commands that were written to it fail with `.indefinite`.
    package var answerMax = Duration.seconds(5)
    /// How long opening the TCP connection may take, and then again TLS and log-in together.
    package var connectMax = Duration.seconds(2)
    /// How long a graceful stop waits for outstanding answers.
    package var drainMax = Duration.seconds(5)
    /// Commands of one connection that are accepted and not yet answered. Further ones fail with
    /// `.notSent`.
    package var pendingCommandsMax = 65_536
    /// Encoded bytes of those commands.
    package var pendingBytesMax = 64 << 20
    /// Pause before reconnecting. Each failure doubles it, from `pauseMin` up to `pauseMax`; the
    /// actual pause is a random part of that, at least half.
    package var pauseMin = Duration.milliseconds(25)
    package var pauseMax = Duration.seconds(2)
    /// A server counts as distant from this round-trip time on. Senders and readers then keep several
    /// batches in flight.
    package var distantFrom = Duration.milliseconds(3)

    package init() {}
}

/// Most bytes that are encoded into one write. The rest follows once the socket has taken them.
let writeBytesMax = 1 << 20
/// How late a deadline that has passed may be noticed.
let deadlineDelayMilliseconds: Int64 = 100
