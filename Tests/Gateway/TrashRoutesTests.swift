import Bus
import Foundation
import Gateway
import ListCRDT
import Redis
import Testing

@Suite("Deleting lists for good")
struct TrashRoutesTests {
    @Test("Only an owner with a session deletes a list, and only one that is in the trash")
    func rights() async throws {
        try await GatewayHarness.run { gateway in
            let ada = try await gateway.register("ada").token
            let bob = try await gateway.register("bob").token
            let kept = try await gateway.groceries(of: ada)
            let list = try await gateway.groceries(of: ada)
            let invitation = try await gateway.send(
                "POST", "/v1/lists/\(list)/invitations", #"{"role":"editor"}"#, token: ada)
            _ = try await gateway.send(
                "POST", "/v1/invitations/\(invitation.text("token"))", token: bob)
            let script = try await gateway.send(
                "POST", "/v1/tokens", #"{"name":"script"}"#, token: ada
            ).text("token")
            func delete(_ path: String, as token: String) async throws -> GatewayHarness.Answer {
                try await gateway.send("DELETE", path, token: token)
            }

            #expect(try await delete("/v1/trash/\(list)", as: ada).code == "not_in_trash")
            let unknown = "/v1/trash/\(DocumentID(high: 6, low: 6).hex)"
            #expect(try await delete(unknown, as: ada).code == "list_not_found")
            #expect(try await delete("/v1/lists/\(list)", as: ada).status == 204)
            #expect(try await delete("/v1/trash/\(list)", as: bob).code == "forbidden")
            #expect(try await delete("/v1/trash", as: bob).json["lists"] as? [String] == [])
            for path in ["/v1/trash", "/v1/trash/\(list)"] {
                #expect(try await delete(path, as: script).code == "forbidden")
            }

            #expect(try await delete("/v1/trash", as: ada).json["lists"] as? [String] == [list])
            let id = try #require(DocumentID(hex: list))
            #expect(gateway.ring.document(id)?.entries.isEmpty == true)
            #expect(try await delete("/v1/trash/\(list)", as: ada).code == "forbidden")
            for (token, left) in [(ada, [kept]), (bob, [])] {
                let lists = try await gateway.send("GET", "/v1/lists", token: token).array("lists")
                #expect(lists.compactMap { $0["id"] as? String } == left)
            }
        }
    }

    @Test("An old entry leaves no bytes in a stream, and no newer one goes with it")
    func streams() async throws {
        try await GatewayHarness.run { gateway in
            let redis = gateway.redis
            let now = BusClock.now
            let stream = RedisArgument.string(Keys.changes)
            func add(_ text: String, at time: UInt64) async throws {
                _ = try await redis.send(
                    RedisCommand("XADD", stream, .string("\(time)-1"), "what", .string(text)))
            }
            func isInDump() async throws -> Bool {
                let dump = try await redis.send(RedisCommand("DUMP", stream)).bytes ?? []
                return Data(dump).range(of: Data("pregnancy test".utf8)) != nil
            }
            _ = try await redis.send(RedisCommand("CONFIG", "SET", "rdbcompression", "no"))
            try await add("pregnancy test", at: now - RedisPruner.keptMilliseconds - 1)
            for number in 0..<5 as Range<UInt64> {
                try await add("tea", at: now - 60_000 + number)
            }
            #expect(try await isInDump())
            let newer = RedisCommand("XRANGE", stream, .string("\(now - 60_000)"), "+")
            let before = try await redis.send(newer)

            try await RedisPruner(redis: redis).prune()
            #expect(try await !isInDump())
            #expect(try await redis.send(RedisCommand("XLEN", stream)).int == 5)
            #expect(try await redis.send(newer) == before)
        }
    }
}
