import Foundation
import TestStack
import TestSupport
import Testing

/// Words that stand nowhere but in what the test writes.
private enum Marker {
    static let ofList = [
        "zlistname", "zformername", "zitemname", "zitemnote", "zphotobytes", "zguestname",
        "zdeadletter", "zfailedjob",
    ]
    static let ofAccount = ["zusername", "zdiaryname", "zdiarynote", "ztokenname"]
    static let kept = "zkeptname"
}

extension Integration {
    @Suite("What was deleted for good")
    struct DeletionTests {
        @Test("After a deletion's date, its marker is in no dump of Postgres or Redis")
        func dumps() async throws {
            var layout = Stack.Layout()
            layout.shards = 3
            layout.zones = 3
            layout.workers = 1
            for name in layout.services + [Stack.redisClock] { layout.clocks[name] = 0 }
            try await Stack.run(layout) { stack in
                let ana = try await Person.registered("ana", at: stack)
                let leaver = try await Person.registered("zusername", at: stack)
                let kept = try await ana.newList(Marker.kept)
                try await ana.share(kept, with: leaver)
                #expect(try await leaver.add("milk", to: kept).status == 201)
                let diary = try await leaver.newList("zdiaryname")
                try await add("entry", note: "zdiarynote", to: diary, by: leaver)
                #expect(
                    try await leaver.send("POST", "/v1/tokens", ["name": "ztokenname"]).status < 300
                )
                let list = try await markedList(of: ana, sharedWith: leaver, at: stack)
                let all = Marker.ofList + Marker.ofAccount
                try await stack.expectDumps(toHave: all, of: all)

                let farewell = try await leaver.send(
                    "POST", "/v1/deletion", ["password": "a password of zusername"])
                try await stack.larder(
                    "login", "ana", as: "ana", environment: ["LARDER_PASSWORD": "a password of ana"]
                )
                try await stack.zones[2].kill()
                let deleted = try await delete(list, at: stack)
                try await stack.zones[2].start()
                try await eventually(within: .seconds(90), every: .milliseconds(300), "all is done")
                {
                    let entries = try await stack.postgresDump(["--table", "*.entry"])
                    let texts = [
                        "zlistname", "zitemname", "zphotobytes", "zdiaryname", "zusername",
                    ]
                    return !texts.contains(where: entries.mentions)
                }

                try await stack.moveClocks(to: deleted)
                try await stack.expectDumps(toHave: [], of: Marker.ofList)
                let goneAt = try #require(farewell.json["goneAt"] as? String)
                let format = Date.ISO8601FormatStyle(includingFractionalSeconds: true)
                try await stack.moveClocks(to: format.parse(goneAt))
                try await stack.expectDumps(toHave: [], of: all)
                let again = try await Person.loggedIn("ana", at: stack)
                #expect(try await again.items(of: kept) == ["milk"])
            }
        }

        /// Deletes a list with the command line, and returns the date that it names.
        private func delete(_ list: String, at stack: Stack) async throws -> Date {
            let early = try await stack.patiently("delete", list, "--yes", as: "ana")
            #expect(early.status == 1 && early.errors.contains("not in the trash"), "\(early)")
            try await stack.larder("trash", list, "--offline", as: "ana")
            let unsure = try await stack.patiently("empty-trash", as: "ana")
            #expect(unsure.status == 2 && unsure.errors.contains("zlistname"), "\(unsure)")
            let deleted = try await stack.patiently("delete", list, "--yes", "--json", as: "ana")
            try #require(deleted.status == 0, "\(deleted)")
            let left = try await stack.larder("lists", "--all", "--offline", as: "ana").output
            #expect(left.contains(Marker.kept) && !left.contains("zlistname"), "\(left)")
            let report = try JSONSerialization.jsonObject(with: Data(deleted.output.utf8))
            let milliseconds = try #require((report as? [String: Any])?["goneAt"] as? Int)
            return Date(timeIntervalSince1970: Double(milliseconds) / 1_000)
        }

        @discardableResult
        private func add(_ name: String, note: String, to list: String, by person: Person)
            async throws -> String
        {
            let added = try await HTTP.send(
                "POST", "\(person.address)/v1/lists/\(list)/items", token: person.token,
                json: ["name": name, "note": note], headers: ["Idempotency-Key": note])
            return try #require(added.json["id"] as? String)
        }

        private func markedList(of owner: Person, sharedWith other: Person, at stack: Stack)
            async throws -> String
        {
            let list = try await owner.newList("zformername")
            let path = "/v1/lists/\(list)"
            try await owner.share(list, with: other)
            #expect(try await owner.send("PATCH", path, ["name": "zlistname"]).status == 200)
            let item = try await add("zitemname", note: "zitemnote", to: list, by: owner)
            let segments: [UInt8] = [
                0xFF, 0xD8, 0xFF, 0xC0, 0, 11, 8, 1, 0, 1, 0, 1, 1, 0x11, 0, 0xFF, 0xDA, 0, 8, 1, 1,
                0, 0, 63, 0,
            ]
            let photo = try await HTTP.send(
                "PUT", "\(stack.address)\(path)/items/\(item)/photo", token: owner.token,
                bytes: segments + Array("zphotobytes".utf8) + [0xFF, 0xD9],
                headers: ["Content-Type": "image/jpeg"])
            #expect(photo.status < 300)
            let link = try await owner.send("POST", "\(path)/links", ["role": "editor"])
            let guest = try await HTTP.send(
                "POST", "\(stack.address)/v1/guests",
                json: ["token": link.json["token"] as? String ?? "", "name": "zguestname"])
            #expect(guest.status < 300)

            // What a service of another release may leave of an edit.
            _ = try await stack.askRedis("XADD", "larder:ring", "*", "body", "zdeadletter")
            _ = try await stack.askRedis(
                "HSET", "bull:sync:odd", "name", "announce", "data", "zfailedjob", "opts", "{}")
            _ = try await stack.askRedis("LPUSH", "bull:sync:wait", "odd")
            _ = try await stack.askRedis("ZADD", "bull:sync:marker", "0", "0")
            try await eventually("the job has failed") {
                try await stack.askRedis("ZCARD", "bull:sync:failed") == "1"
            }
            return list
        }
    }
}

extension Stack {
    fileprivate func postgresDump(_ arguments: [String] = []) async throws -> Data {
        var dump = Data()
        for zone in zones {
            let done = try await CommandResult.of(
                "/usr/bin/pg_dump", ["--data-only"] + arguments + [zone.url], environment: [:])
            try #require(done.status == 0, "\(done.errors)")
            dump += Data(done.output.utf8)
        }
        return dump
    }

    private func redisDump() async throws -> Data {
        _ = try await askRedis("CONFIG", "SET", "rdbcompression", "no")
        try #require(try await askRedis("SAVE") == "OK")
        return try Data(contentsOf: redis.directory.file("dump.rdb"))
    }

    /// Waits until the dumps have exactly the expected ones of the markers, and the list that is kept.
    fileprivate func expectDumps(toHave expected: [String], of markers: [String]) async throws {
        let deadline = ContinuousClock.now + .seconds(15)
        var places: [String: [String]] = [:]
        let wanted = Set(expected + [Marker.kept])
        repeat {
            let dumps = ["Postgres": try await postgresDump(), "Redis": try await redisDump()]
            places = [:]
            for marker in markers + [Marker.kept] {
                for (name, dump) in dumps where dump.mentions(marker) {
                    places[marker, default: []].append(name)
                }
            }
        } while Set(places.keys) != wanted && .now < deadline
        #expect(Set(places.keys) == wanted, "\(places)")
    }

    /// Starts the services again at a later time, so that no request is under way during the jump, and
    /// lets the hourly upkeep run.
    fileprivate func moveClocks(to date: Date) async throws {
        for name in layout.services.reversed() { try await end(name, SIGTERM) }
        for name in layout.clocks.keys {
            try setClock(of: name, secondsAhead: Int(date.timeIntervalSinceNow))
        }
        try await eventually("Redis has the new time") {
            let seconds = try await askRedis("TIME").prefix { $0.isNumber }
            return Double(seconds) ?? 0 > date.timeIntervalSince1970 - 60
        }
        // A job that a gateway begins before the shards are served is put off by a minute.
        let gateways = layout.services.filter { $0.hasPrefix("gateway") }
        for names in [layout.services.filter { !gateways.contains($0) }, gateways] {
            for name in names { try start(name) }
            for name in names { try await awaitReady(name) }
        }
        // In real time these would have been done long before the date. A delayed job's score is 4,096
        // times its time.
        let due = String(Int(date.timeIntervalSince1970 * 1_000) * 4_096)
        try await eventually(within: .seconds(30), "the jobs that are due are done") {
            var counts: [String] = []
            for queue in ["bull:trash", "bull:membership"] {
                counts.append(try await askRedis("ZCOUNT", "\(queue):delayed", "0", due))
                counts.append(try await askRedis("LLEN", "\(queue):wait"))
                counts.append(try await askRedis("LLEN", "\(queue):active"))
            }
            return counts.allSatisfy { $0 == "0" }
        }
        _ = try await runUpkeep("history")
    }
}

extension Data {
    /// As text, in the hexadecimal of `pg_dump`, or anywhere within the Base64 of a job.
    fileprivate func mentions(_ marker: String) -> Bool {
        let bytes = Data(marker.utf8)
        let hex = bytes.map { String(format: "%02x", $0) }.joined()
        let base64 = (0..<3).map { skipped in
            let rest = bytes.dropFirst(skipped)
            return rest.prefix(rest.count / 3 * 3).base64EncodedString()
        }
        return ([marker, hex] + base64).contains { range(of: Data($0.utf8)) != nil }
    }
}
