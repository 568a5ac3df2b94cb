import ListCRDT
import Redis
import SyncProtocol
import TestSupport
import Testing

@Suite("A gateway whose Redis is full")
struct FullRedisTests {
    @Test("Whoever needs it is told to come back, in either way of syncing; then all goes on")
    func full() async throws {
        try await GatewayHarness.run { gateway in
            let (token, device, list) = try await gateway.founder()
            let push = device.request([list]).encoded()
            let login = #"{"username":"ada","password":"correct horse"}"#
            _ = try await gateway.redis.send(RedisCommand("CONFIG", "SET", "maxmemory", "1"))
            let requests: [@Sendable () async throws -> GatewayHarness.Answer] = [
                { try await gateway.send("POST", "/v1/sessions", login) },
                { try await gateway.send("GET", "/v1/lists", token: token) },
                {
                    try await gateway.send(
                        "POST", "/v1/sync", token: token, type: SyncFormat.mediaType, bytes: push)
                },
                {
                    try await gateway.send(
                        "POST", "/v1/sync", #"{"replica":"1","documents":[]}"#, token: token)
                },
            ]
            for request in requests {
                // A gateway learns from refused writes that Redis is full. In a deployment it
                // writes a heartbeat every two seconds; here this command takes its place.
                await #expect(throws: RedisError.self) {
                    try await gateway.redis.send(RedisCommand("SET", "x", "y"))
                }
                let answer = try await request()
                #expect(
                    answer.status == 503 && answer.code == "busy", "\(answer.status) \(answer.json)"
                )
                #expect(
                    answer.error["retryable"] as? Bool == true
                        && answer.headers["retry-after"] != nil)
            }
            #expect(try await gateway.send("GET", "/v1/openapi.json").status == 200)
            #expect(try await gateway.send("GET", "/v1/lists", token: "nonsense").status == 401)

            _ = try await gateway.redis.send(RedisCommand("CONFIG", "SET", "maxmemory", "0"))
            try await eventually(within: .seconds(20), "the push is taken") {
                try await gateway.send(
                    "POST", "/v1/sync", token: token, type: SyncFormat.mediaType, bytes: push
                )
                .status == 200
            }
            #expect(try await gateway.send("POST", "/v1/sessions", login).status == 200)
        }
    }
}
