package import Redis
package import Ring

/// Where operators ask for changes of the ring, and routers agree on who coordinates them. Nothing
/// here decides anything, so Redis may lose it.
package struct ChangeBoard: Sendable {
    /// What is on the board.
    package struct Sight: Sendable {
        package let request: ChangeRequest?
        /// Whether a backup is being made, for which the table must stay as it is.
        package let isHeld: Bool

        /// - Parameter reply: to `question`.
        package init(_ reply: RedisValue) throws(RedisError) {
            if let failure = reply.failure { throw failure }
            let values = reply.array ?? []
            isHeld = values.last?.string != nil
            do { request = try values.first?.bytes.map(ChangeRequest.init(decoding:)) } catch {
                throw .server("ERR \(Keys.changeRequest) holds no request: \(error)")
            }
        }
    }

    package static let question = RedisCommand(
        "MGET", .string(Keys.changeRequest), .string(Keys.changeHold))
    /// Every key expires after this time, unless it is written again.
    package static let milliseconds: Int64 = 4_000

    private let redis: RedisClient

    package init(redis: RedisClient) { self.redis = redis }

    private static func set(_ key: String, _ value: RedisArgument) -> RedisCommand {
        RedisCommand("SET", .string(key), value, "PX", .int(milliseconds))
    }

    package func post(_ request: ChangeRequest) async throws(RedisError) {
        _ = try await redis.send(Self.set(Keys.changeRequest, .bytes(request.encoded)))
    }

    /// Keeps the coordinator from going on.
    package func hold() async throws(RedisError) {
        _ = try await redis.send(Self.set(Keys.changeHold, "1"))
    }

    /// Takes the turn if nobody has it, or keeps it.
    package func takeTurn(as instance: String) async throws(RedisError) -> Bool {
        try await redis.run(
            Self.taking, keys: [Keys.changeTurn],
            arguments: [.string(instance), .int(Self.milliseconds)]) == .integer(1)
    }

    private static let taking = RedisScript(
        "take-change-turn",
        source: """
            local holder = redis.call('MGET', KEYS[1])[1]
            if holder and holder ~= ARGV[1] then return 0 end
            redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
            return 1
            """)

    package static func command(awaiting shards: [ShardID]) -> RedisCommand {
        set(Keys.changeAwaited, .string(shards.map(\.name).joined(separator: " ")))
    }

    /// The shards without which the change cannot go on. Nil if nobody coordinates it.
    package func awaited() async throws(RedisError) -> [ShardID]? {
        try await redis.send(RedisCommand("GET", .string(Keys.changeAwaited))).string.map {
            $0.split(separator: " ").compactMap { ShardID(String($0)) }
        }
    }
}
