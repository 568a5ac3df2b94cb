import Redis
import TestSupport
import Testing

@Suite("Polling")
struct PollTests {
    @Test("It answers as a pipeline would: after changes and restarts, with any bytes, with errors")
    func likePipeline() async throws {
        let server = try await RedisServer.started()
        let key = RedisArgument.bytes(Array("a')\\\n".utf8) + [0, 0x31, 255])
        let reads = [RedisCommand("MGET", key, "none"), RedisCommand("HGETALL", key)]
        try await withClient(of: server) { redis in
            #expect(try await redis.poll(reads) == [.array([.null, .null]), .array([])])
            for value in ["one", "one", "two"] {
                _ = try await redis.send(RedisCommand("SET", key, .string(value)))
                let replies = try await redis.poll(reads)
                #expect(replies[0] == .array([.bytes(Array(value.utf8)), .null]))
                #expect(replies[1].failure?.code == "WRONGTYPE")
                _ = try await redis.send(RedisCommand("SCRIPT", "FLUSH"))
            }
        }
        try await server.stop()
    }

    @Test("Polls that are made together keep their own arguments, answers and failures")
    func together() async throws {
        let server = try await RedisServer.started()
        try await withClient(of: server) { redis in
            for _ in 1...3 {
                let joining = "return KEYS[1] .. table.concat(ARGV)"
                async let one = redis.poll(lua: joining, keys: ["k"], arguments: ["a", "b"])
                async let two = redis.poll(lua: joining, keys: ["k"], arguments: ["c"])
                async let count = redis.poll(lua: "return #ARGV", keys: [])
                await #expect(throws: RedisError.self) {
                    try await redis.poll(lua: "return redis.call('NONSENSE')", keys: [])
                }
                let answers = try await (one.string, two.string, count.int)
                #expect(answers == ("kab", "kc", 0))
            }
        }
        try await server.stop()
    }
}
