import TestSupport
import Testing

@Suite("Sentinels and their members after a power cut")
struct PowerCutTests {
    @Test("Each knows the last primary by itself, in any order of booting")
    func roles() async throws {
        var dice = SeededRandom(seed: SeededRandom.testSeed)
        // So long that a busy machine causes no failover.
        let group = try await RedisGroup.started(.sentinel, silence: .seconds(60))
        #expect(
            try await group.ask(group.sentinels[0], ["SENTINEL", "FAILOVER", "larder"]) == "OK")
        try await eventually(within: .seconds(60), "another member leads") {
            try await group.primary(of: "") != group.nodes[0]
        }
        try await group.awaitWhole()
        let primary = try await group.primary(of: "")
        try await group.stop()

        for port in (group.nodes + group.sentinels).shuffled(using: &dice) {
            try group.start(port)
            try await eventually(within: .seconds(60), "\(port) answers") {
                try await group.ask(port, ["PING"]) == "PONG"
            }
            if group.sentinels.contains(port) {
                let told = try await group.ask(port, ["SENTINEL", "MASTER", "larder"])
                #expect(told.contains("port\n\(primary)\n") && told.contains("config-epoch\n1\n"))
                #expect(told.contains("num-other-sentinels\n2\n"))
            } else {
                let role = port == primary ? "master" : "slave\n127.0.0.1\n\(primary)"
                #expect(try await group.ask(port, ["ROLE"]).hasPrefix(role))
            }
            try await group.kill(port)
        }
        try group.heal()
        try await group.awaitWhole()
        #expect(try await group.primary(of: "") == primary)
        try await group.stop()
    }
}
