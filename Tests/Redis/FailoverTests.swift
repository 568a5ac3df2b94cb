import Redis
import TestSupport
import Testing

@Suite("Sentinels and clusters", .serialized)
struct FailoverTests {
    /// So long that a busy machine causes no failover.
    private static let never = Duration.seconds(60)
    private static let script = RedisScript("count", source: "return redis.call('INCR', KEYS[1])")
    /// With three primaries, each has one of these.
    private static let keys = ["b", "c", "a"]

    @Test("Slots are those of the cluster specification, with its rules for hash tags")
    func slots() {
        func slot(_ key: String) -> Int { RedisSlot.of(Array(key.utf8)) }
        #expect(slot("123456789") == 0x31C3)
        #expect(slot("{user1000}.following") == slot("user1000"))
        #expect(slot("foo{{bar}}zap") == slot("{bar"))
        #expect(slot("foo{bar}{zap}") == slot("bar"))
        #expect(slot("foo{}{bar}") != slot("bar") && slot("foo{}{bar}") != slot(""))
    }

    @Test("In a cluster, commands find their node, also while their slot moves")
    func cluster() async throws {
        let group = try await RedisGroup.started(.cluster, silence: Self.never)
        try await withClient(at: group.url()) { redis in
            try await spreads(redis, group)
            try await followsMovingSlot(redis, group)
        }
        let plain = "redis://tests:tests@127.0.0.1:\(group.nodes[0])"
        #expect(try await failure(at: plain).contains("begins with redis+cluster://"))
        #expect(try await failure(at: group.url(password: "wrong")).contains("WRONGPASS"))
        try await group.stop()
    }

    @Test(
        "Over TLS, a node that is told by its IP address has a certificate for that or the URL's name",
        arguments: [
            ("DNS:localhost", "localhost", true), ("IP:127.0.0.1", "localhost", true),
            ("DNS:localhost", "127.0.0.1", false), ("DNS:other.test", "localhost", false),
        ])
    func tls(names: String, host: String, isTrusted: Bool) async throws {
        var options = RedisServer.Options(tls: true)
        options.names = names
        options.arguments = [
            "--cluster-enabled", "yes", "--tls-cluster", "yes", "--cluster-announce-ip",
            "127.0.0.1", "--cluster-port", "\(try LoopbackPort.free())",
        ]
        let server = try await RedisServer.started(options)
        func ask(_ words: String...) async throws -> String {
            let all = ["--tls", "--insecure", "-p", "\(server.port)", "CLUSTER"] + words
            return try await CommandResult.of("/usr/bin/redis-cli", all, environment: [:]).output
        }
        _ = try await ask("ADDSLOTSRANGE", "0", "16383")
        try await eventually(within: .seconds(20), "the node serves all slots") {
            try await ask("INFO").contains("cluster_state:ok")
        }
        let url = server.url.replacing("rediss://127.0.0.1", with: "rediss+cluster://\(host)")
        let client = try makeClient(at: url, limits: .patient)
        try await client.whileRunning {
            try await eventually(within: .seconds(20), "the certificate was judged") {
                guard let trouble = client.trouble else { return isTrusted }
                return !isTrusted && trouble.contains("failedToValidateHostname")
            }
            guard isTrusted else { return }
            let count = try await client.send(RedisCommand("INCR", "a"))
            #expect(count == .integer(1))
        }
        try await server.stop()
    }

    private func spreads(_ redis: RedisClient, _ group: RedisGroup) async throws {
        let counts = (Self.keys + Self.keys).map { RedisCommand("INCR", .string($0)) }
        let replies = try await redis.pipeline([RedisCommand("PING")] + counts)
        #expect(replies == [.status("PONG")] + [1, 1, 1, 2, 2, 2].map(RedisValue.integer))
        for (key, node) in zip(Self.keys, group.nodes) {
            #expect(try await group.ask(node, ["KEYS", "*"]) == key)
            #expect(try await redis.run(Self.script, keys: [key]) == .integer(3))
            #expect(try await redis.poll([RedisCommand("GET", .string(key))]).first?.int == 3)
        }
        var (found, cursor): ([String], ScanCursor?) = ([], ScanCursor())
        while let from = cursor {
            let page = try await redis.scan(from: from, matching: "*", count: 1, type: "string")
            (found, cursor) = (found + page.keys, page.next)
        }
        #expect(found == Self.keys)
    }

    private func followsMovingSlot(_ redis: RedisClient, _ group: RedisGroup) async throws {
        let (from, to) = (group.nodes[0], group.nodes[1])
        let slot = "\(RedisSlot.of(Array("b".utf8)))"
        let source = try await group.ask(from, ["CLUSTER", "MYID"])
        let target = try await group.ask(to, ["CLUSTER", "MYID"])
        try await group.ask(to, ["CLUSTER", "SETSLOT", slot, "IMPORTING", source])
        try await group.ask(from, ["CLUSTER", "SETSLOT", slot, "MIGRATING", target])
        // One key is still at the source, and the new one belongs to the target already.
        try await group.ask(to, ["SCRIPT", "FLUSH"])
        #expect(try await redis.run(Self.script, keys: ["{b}new"]) == .integer(1))
        let both = ["b", "{b}new"].map { RedisCommand("INCR", .string($0)) }
        #expect(try await redis.pipeline(both) == [.integer(4), .integer(2)])
        #expect(try await group.ask(to, ["CLUSTER", "COUNTKEYSINSLOT", slot]) == "1")

        // This must wait until both keys are in one place.
        async let together = redis.send(RedisCommand("MGET", "b", "{b}new"))
        try await eventually("the command is put off") {
            try await group.ask(from, ["INFO", "errorstats"]).contains("TRYAGAIN")
        }
        try await group.ask(
            from, ["MIGRATE", "127.0.0.1", "\(to)", "b", "0", "20000", "AUTH2", "tests", "tests"])
        for node in [to, from] {
            try await group.ask(node, ["CLUSTER", "SETSLOT", slot, "NODE", target])
        }
        #expect(try await together.array?.map(\.int) == [4, 2])
        #expect(try await redis.run(Self.script, keys: ["b"]) == .integer(5))
    }

    @Test(
        "A primary that hangs is left when another is promoted, by a blocked reader too",
        arguments: RedisGroup.Kind.allCases)
    func hangs(kind: RedisGroup.Kind) async throws {
        let group = try await RedisGroup.started(kind)
        var limits = RedisLimits.patient
        limits.answerMax = .seconds(600)
        try await withClient(at: group.url(), limits: limits) { redis in
            let tail = StreamTail(redis, stream: "s", from: .after("0"))
            async let entries = tail.next()
            let former = try await group.primary(of: "s")
            try await eventually(within: .seconds(30), "the reader blocks") {
                try await group.ask(former, ["INFO", "clients"]).contains("blocked_clients:1")
            }
            try await group.pause(former)
            try await eventually(within: .seconds(120), "a write is taken") {
                (try? await redis.send(.xadd("s", [("n", "1")]))) != nil
            }
            #expect(try await entries?.first?.text("n") == "1")
            let replicas = try #require(try await redis.failoverReadiness()).replicas
            #expect(!replicas.keys.map(\.port).contains(former))
            #expect(try #require(replicas.values.min()) < (kind == .cluster ? 1 : 2))
        }
        try await group.stop()
    }

    @Test("A promoted server is not its own replica, though a sentinel still lists it as one")
    func staleSentinel() {
        let listed = ["7001", "7002"].map { port in
            [
                "name": "redis:\(port)", "ip": "redis", "port": port, "flags": "slave",
                "master-link-status": "ok",
            ]
        }
        let promoted = RedisEndpoint(host: "redis", port: 7001)
        var readiness = FailoverReadiness(replicas: [:])
        readiness.count(listed, of: promoted)
        #expect(readiness == FailoverReadiness(replicas: [promoted: 1]))
    }

    @Test("One sentinel is enough to find the primary, and what is wrong is told")
    func sentinels() async throws {
        let group = try await RedisGroup.started(.sentinel, silence: Self.never)
        let url = group.url()
        #expect(try await failure(at: url + "x").contains("No such master"))
        let login = "?sentinel_username=peer&sentinel_password="
        #expect(try await failure(at: url + login + "wrong").contains("WRONGPASS"))
        let single = "redis+cluster://tests:tests@127.0.0.1:\(group.nodes[0])"
        #expect(try await failure(at: single).contains("cluster support disabled"))

        for sentinel in group.sentinels.prefix(2) { try await group.kill(sentinel) }
        try await withClient(at: url + "/2" + login + "peer") { redis in
            _ = try await redis.send(RedisCommand("SET", "k", "v"))
            #expect(try await group.ask(group.nodes[0], ["-n", "2", "GET", "k"]) == "v")
            try await eventually(within: .seconds(30), "two sentinels are missed") {
                try await redis.failoverReadiness()?.silent.map(\.port)
                    == Array(group.sentinels.prefix(2))
            }
        }
        try await group.stop()
    }

    private func failure(at url: String) async throws -> String {
        try await withClient(at: url, connected: false) { redis in
            let answer = await outcome { try await redis.send(RedisCommand("GET", "a")) }
            guard case .failure(let error) = answer else { return "no failure" }
            return error.description
        }
    }
}
