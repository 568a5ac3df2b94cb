/// A connection that belongs to one caller. When the caller's task is cancelled or its service
/// shuts down gracefully, a running command ends at once, on the server too.
package final class DedicatedConnection: Sendable {
    private let lane: Lane
    private let client: RedisClient
    private let answerMax: Duration

    init(_ lane: Lane, client: RedisClient, answerMax: Duration) {
        self.lane = lane
        self.client = client
        self.answerMax = answerMax
    }

    deinit { client.release(lane) }

    package nonisolated(nonsending) func send(_ command: RedisCommand) async throws(RedisError)
        -> RedisValue
    {
        try await blocking(command, upTo: .zero)
    }

    /// Sends a command that blocks on the server. `upTo` is the blocking time that the command
    /// itself names; the answer may take that long and the usual time for an answer.
    ///
    /// If the call is cut short, an answer on its way is lost: BZPOPMIN may already have removed
    /// its element. Prefer commands whose effect can still be seen afterwards.
    package nonisolated(nonsending) func blocking(
        _ command: RedisCommand, upTo: Duration
    ) async throws(RedisError) -> RedisValue {
        try await perform(.one(command), upTo: upTo)
    }

    /// Sends a command that blocks, and a script that the server runs as soon as it has answered
    /// that. Returns the script's answer.
    package nonisolated(nonsending) func run(
        _ script: RedisScript, keys: [String], arguments: [RedisArgument],
        after command: RedisCommand, upTo: Duration
    ) async throws(RedisError) -> RedisValue {
        let evaluation = try await client.command(script, keys, arguments)
        let answers = try await perform(.many([command, evaluation]), upTo: upTo).array ?? []
        // The server has restarted or is another one, and does not know the script.
        if answers.last?.failure?.code == "NOSCRIPT" {
            return try await send(try await client.commandAfterLoss(of: script, keys, arguments))
        }
        if let failure = answers.lazy.compactMap(\.failure).first { throw failure }
        return answers.last ?? .null
    }

    private nonisolated(nonsending) func perform(
        _ payload: Request.Payload, upTo: Duration
    ) async throws(RedisError) -> RedisValue {
        try await lane.perform(payload, answerMax: upTo + answerMax)
    }
}
