import Abuse
import Foundation
import TestStack
import TestSupport
import Testing

extension Stack {
    /// Redis comes back empty or as its copy, and so do a gateway and a bridge that know nothing.
    fileprivate func loseRedis(returningToCopy: Bool) async throws {
        for name in ["gateway", "bridge"] { try await end(name, SIGKILL) }
        try await redis.kill()
        if returningToCopy { try redis.returnToCopy() } else { try redis.forgetData() }
        try await redis.start()
        for name in ["gateway", "bridge"] { try start(name) }
        for name in layout.services { try await awaitReady(name) }
    }

    fileprivate func logIn(_ name: String) async throws -> HTTP.Answer {
        try await HTTP.send(
            "POST", "\(address)/v1/sessions",
            json: ["username": name, "password": "a password of \(name)"])
    }

    fileprivate func refresh(_ session: HTTP.Answer) async throws -> HTTP.Answer {
        try await ask(
            "POST", "/v1/sessions/refresh", ["refreshToken": session.text("refreshToken")])
    }

    /// Repeats a request while the ring is recovering.
    fileprivate func ask(
        _ method: String, _ path: String, _ json: [String: any Sendable]? = nil,
        token: String? = nil, headers: [String: String] = [:]
    ) async throws -> HTTP.Answer {
        var answer: HTTP.Answer?
        try await eventually(within: .seconds(60), "\(path) is answered") {
            answer = try await HTTP.send(
                method, self.address + path, token: token, json: json, headers: headers)
            return answer?.status != 503
        }
        return try #require(answer)
    }

    /// The first column of a query about each shard's schema, which it names as `$`.
    fileprivate func eachShard(_ query: String) async throws -> [Int] {
        var found: [Int] = []
        for number in 1...layout.shards {
            let url = zones[(number - 1) % zones.count].url
            let done = try await CommandResult.of(
                "/usr/bin/psql", ["-XAtc", query.replacing("$", with: "shard_s\(number)"), url],
                environment: [:])
            found.append(try #require(Int(done.output.dropLast()), "\(done)"))
        }
        return found
    }
}

extension HTTP.Answer {
    fileprivate func text(_ name: String) -> String { json[name] as? String ?? "" }
}

extension Integration {
    @Suite("Redis is disposable")
    struct DisposableRedisTests {
        @Test(
            "Emptied or rolled back, it logs nobody out, revives no session and doubles no edit",
            arguments: [false, true])
        func lost(returningToCopy: Bool) async throws {
            try await Stack.run { stack in
                let ana = try await Person.registered("ana", at: stack)
                let locked = try await Person.registered("bob", at: stack)
                let (stolen, bobs) = (try await stack.logIn("ana"), try await stack.logIn("bob"))
                _ = try await Person.registered("cem", at: stack)
                let first = try await stack.logIn("cem")
                let list = try await ana.newList("Groceries")
                try await stack.redis.copyData()

                let used = try await stack.refresh(try await stack.refresh(first))
                let newer = try await stack.logIn("cem")
                let passwords = ["password": "a password of ana", "newPassword": "new horses"]
                #expect(try await ana.send("PUT", "/v1/password", passwords).status == 204)
                #expect(try await stack.larder("users", "lock", "bob", "--as-operator").status == 0)
                let add = {
                    try await stack.ask(
                        "POST", "/v1/lists/\(list)/items", ["name": "milk"], token: ana.token,
                        headers: ["Idempotency-Key": "1"])
                }
                let milk = try await add()
                try await stack.loseRedis(returningToCopy: returningToCopy)

                for token in [stolen.text("accessToken"), locked.token] {
                    let write = try await stack.ask(
                        "POST", "/v1/lists", ["name": "x"], token: token)
                    #expect(write.errorCode == "session_ended")
                    let live = try await RawWebSocket.connected(to: stack)
                    await live.say(#"{"token":"\#(token)"}"#)
                    #expect(await live.arrivals(2, within: .seconds(5)).last == .close(1008))
                }
                for ended in [stolen, bobs] {
                    #expect(try await stack.refresh(ended).status == 401)
                }
                for going in [used, newer] { #expect(try await stack.refresh(going).status == 200) }
                #expect(try await stack.refresh(first).status == 401, "reuse is still noticed")
                #expect(try await add().text("id") == milk.text("id"))
                #expect(try await ana.items(of: list) == ["milk"])
            }
        }

        @Test("Refreshes leave nothing behind in the shards, and a backup needs no Redis")
        func stored() async throws {
            try await Stack.run { stack in
                _ = try await Person.registered("ana", at: stack)
                var session = try await stack.logIn("ana")
                func size() async throws -> [Int] {
                    #expect(try await stack.larder("shards", "repair", "--wait", "60").status == 0)
                    return try await stack.eachShard(
                        """
                        SELECT (SELECT count(*) FROM $.operation) * 1000
                            + (SELECT coalesce(sum(length(state)), 0) FROM $.entry)
                            + (SELECT coalesce(sum(length(context)), 0) FROM $.document)
                        """)
                }
                for _ in 0..<3 { session = try await stack.refresh(session) }
                let before = try await size()
                for _ in 0..<100 { session = try await stack.refresh(session) }
                #expect(session.status == 200)
                // Counters take another byte.
                #expect(zip(try await size(), before).allSatisfy { $0 - $1 < 10 })

                try await stack.redis.kill()
                let backup = try await stack.larder("backup", stack.directory.url.path)
                #expect(backup.status == 0 && backup.output.hasPrefix("made "), "\(backup)")
                try await stack.redis.start()
            }
        }
    }

    @Suite("Zones that get an empty Postgres")
    struct RefilledZoneTests {
        @Test("One after the other, they leave no shard that takes returns from devices")
        func oneByOne() async throws {
            var layout = Stack.Layout()
            layout.zones = 3
            try await Stack.run(layout) { stack in
                let ana = try await Person.registered("ana", at: stack)
                let list = try await ana.newList("Groceries")
                #expect(try await ana.add("milk", to: list).status == 201)
                for zone in stack.zones.dropFirst() {
                    for name in layout.replicas { try await stack.end(name, SIGTERM) }
                    try await zone.stop()
                    try await zone.forgetData()
                    try await zone.start()
                    for name in layout.replicas { try stack.start(name) }
                    for name in layout.services { try await stack.awaitReady(name) }
                    #expect(try await stack.larder("shards", "repair", "--wait", "60").status == 0)
                }
                try await eventually(within: .seconds(30), "no shard is marked as restored") {
                    try await stack.eachShard("SELECT restored FROM $.owner").allSatisfy { $0 == 0 }
                }
                #expect(try await ana.items(of: list) == ["milk"])
            }
        }
    }
}
