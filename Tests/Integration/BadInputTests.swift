import Abuse
import Foundation
import ListCRDT
import SyncProtocol
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("Bad input", Besieged())
    struct BadInputTests {
        private static let seed = SeededRandom.testSeed

        let site: Besieged.Site

        init() throws { site = try #require(Besieged.site) }

        @Test(
            "Bodies, framing, heads and paths that nobody means well with get their documented answers"
        )
        func requests() async throws {
            try await site.expect(HostileRequests(token: site.villain.token).all) {
                try await $0.fault(at: site.stack)
            }
        }

        @Test(
            "Behind a request, garbage is refused and nothing of it done; what came before it is answered"
        )
        func pipelined() async throws {
            let smuggled = RawHTTP.request(
                "POST", "/v1/lists", token: site.villain.token,
                body: Array(#"{"name":"smuggled"}"#.utf8))
            let bytes = RawHTTP.head("GET", "/") + Array("\0\u{1}garbage\r\n\r\n".utf8) + smuggled
            let (answers, hasEnded) = try await RawHTTP.send(bytes, to: site.stack, answers: 3)
            #expect(answers.map(\.status) == [200, 400] && hasEnded)
            let lists = try await site.villain.send("GET", "/v1/lists")
            #expect(lists.status == 200, "\(lists.json)")
            #expect(!String(decoding: lists.body, as: UTF8.self).contains("smuggled"))
        }

        @Test(
            "No token but one that the gateway issued, and as it issued it, opens gateway or bridge"
        )
        func tokens() async throws {
            let tokens = try await ForgedToken.all(for: site.villain, at: site.stack)
            try await site.expect(tokens) { try await $0.fault(at: site.stack) }
        }

        @Test("Pushes that break a rule are refused for it, and leave nothing behind")
        func pushes() async throws {
            let device = HostileDevice(of: site.villain.id, list: site.siege.list)
            try await site.expect(device.pushes(stranger: site.stranger.id)) {
                try await $0.fault(by: site.villain, at: site.stack)
            }
            #expect(try await site.villain.items(of: site.siege.list.hex).isEmpty)
        }

        @Test(
            "Who uses one dot for two things is refused; pushes to the same list that go with it are not"
        )
        func twofold() async throws {
            @Sendable func status(_ device: RawDevice, by person: Person) async throws
                -> SyncStatus?
            {
                var request = device.request()
                request.documents[0].acknowledgedCounter = .max
                let answer = try await person.sync(request.encoded(), at: site.stack)
                return try SyncResponse(decoding: answer?.body ?? []).documents.first?.status
            }
            let id = try await site.villain.newList("Twofold")
            try await site.villain.share(id, with: site.stranger)
            let list = try #require(DocumentID(hex: id))
            let device = RawDevice(list: list, of: site.villain.id)
            var (first, second) = (device, device)
            first.add("one thing", now: currentMilliseconds())
            second.add("another", now: currentMilliseconds())
            #expect(try await status(first, by: site.villain) == .ok)
            let names = (0..<20).map { "good \($0)" }
            try await withThrowingTaskGroup(of: SyncStatus?.self) { group in
                // Only a few run at the same time, because each blocks a thread while it waits.
                for _ in 0..<4 {
                    group.addTask { [second] in try await status(second, by: site.villain) }
                }
                for name in names {
                    var neighbour = RawDevice(list: list, of: site.stranger.id)
                    neighbour.add(name, now: currentMilliseconds())
                    #expect(try await status(neighbour, by: site.stranger) == .ok)
                    #expect(try await group.next() == .staleReplica)
                    group.addTask { [second] in try await status(second, by: site.villain) }
                }
                for try await status in group { #expect(status == .staleReplica) }
            }
            #expect(try await Set(site.villain.items(of: id)) == Set(names + ["one thing"]))
        }

        @Test(
            "A push that is cut off, or whose texts are no UTF-8, is malformed; a changed one never an error of ours"
        )
        func bytes() async throws {
            let device = HostileDevice(of: site.villain.id, list: site.siege.list)
            for bytes in device.cuts + device.mistexts {
                let answer = try await site.villain.sync(bytes, at: site.stack)
                #expect(answer?.status == 400 && answer?.code == "malformed", "\(bytes)")
            }
            for bytes in device.mutations(300, seed: Self.seed) {
                let status = try await site.villain.sync(bytes, at: site.stack)?.status ?? 0
                #expect([200, 400, 422].contains(status), "seed \(Self.seed): \(bytes)")
            }
        }

        @Test("Someone else's list cannot be read, changed, synced, shared or followed")
        func strangers() async throws {
            let list = site.siege.list
            let path = "/v1/lists/\(list.hex)"
            let attempts: [(String, String, [String: any Sendable]?)] = [
                ("GET", path, nil), ("PATCH", path, ["name": "mine"]), ("DELETE", path, nil),
                ("POST", "\(path)/items", ["name": "mine"]), ("GET", "\(path)/history", nil),
                ("GET", "\(path)/members", nil), ("POST", "\(path)/invitations", ["role": "owner"]),
                ("PUT", "\(path)/members/\(site.stranger.user)", ["role": "owner"]),
                ("DELETE", "\(path)/members/\(site.villain.user)", nil),
            ]
            for (method, path, json) in attempts {
                let answer = try await site.stranger.send(method, path, json)
                #expect(
                    answer.status == 403 && answer.errorCode == "forbidden",
                    "\(method) \(path): \(answer.json)")
            }
            var device = RawDevice(list: list, of: site.stranger.id)
            device.add("mine", now: currentMilliseconds())
            let answer = try await site.stranger.sync(device.request().encoded(), at: site.stack)
            let part = try SyncResponse(decoding: answer?.body ?? []).documents.first
            #expect(
                part?.status == .forbidden && part?.context.isEmpty == true && part?.delta == nil)
            let live = try await RawWebSocket.connected(to: site.stack, token: site.stranger.token)
            await live.say(#"{"follow":[{"list":"\#(list.hex)"}]}"#)
            #expect(await RawWebSocket.errors(live.arrivals(1)) == ["forbidden"])
        }

        @Test("What means something to databases, shells and browsers comes back as the text it is")
        func injections() async throws {
            for text in HostileRequests.injections {
                let id = try await site.stranger.newList(text)
                let path = "/v1/lists/\(id)"
                let made = try await site.stranger.send(
                    "POST", "\(path)/items",
                    ["name": text, "note": text, "category": String(text.prefix(100))])
                #expect(made.status == 201, "\(text): \(made.json)")
                let list = try await site.stranger.send("GET", path).json
                let item = (list["items"] as? [[String: Any]])?.first
                for field in [list["name"], item?["name"], item?["note"], item?["category"]] {
                    #expect(field as? String == text, "\(text.debugDescription)")
                }
                for (method, path, json, code) in Self.misplaced(text, in: path) {
                    let answer = try await site.stranger.send(method, path, json)
                    #expect(
                        (400..<500).contains(answer.status) && answer.errorCode == code,
                        "\(method) \(path): \(text)")
                }
                var device = RawDevice(
                    list: try #require(DocumentID(hex: id)), of: site.stranger.id)
                device.add(text, now: currentMilliseconds())
                let synced = try await site.stranger.sync(
                    device.request().encoded(), at: site.stack)
                #expect(
                    try SyncResponse(decoding: synced?.body ?? []).documents.first?.status == .ok,
                    "\(text)")
                let items =
                    try await site.stranger.send("GET", path).json["items"] as? [[String: Any]]
                #expect(
                    items?.compactMap { $0["name"] as? String } == [text, text],
                    "\(text.debugDescription)")
                let user = try await HTTP.send(
                    "POST", "\(site.stack.address)/v1/users",
                    json: ["username": text, "password": "a password"])
                #expect(user.status == 422 && user.errorCode == "invalid_username", "\(text)")
            }
            #expect(try await site.stranger.send("GET", "/v1/lists").status == 200)
        }

        /// Requests that have the text in place of an id, a role or a number, and the error code
        /// each must get.
        private static func misplaced(
            _ text: String, in list: String
        ) -> [(method: String, path: String, json: [String: any Sendable]?, code: String)] {
            [
                ("GET", "\(list)/history?limit=\(encoded(text))", nil, "invalid_field"),
                ("PATCH", "\(list)/items/\(encoded(text))", ["checked": true], "item_not_found"),
                ("POST", "\(list)/items", ["name": "bread", "after": text], "invalid_field"),
                ("DELETE", "\(list)/members/\(encoded(text))", nil, "member_not_found"),
                ("POST", "\(list)/invitations", ["role": text], "invalid_field"),
                ("POST", "/v1/sessions/refresh", ["refreshToken": text], "session_ended"),
                ("DELETE", "/v1/sessions/\(encoded(text))", nil, "session_not_found"),
                ("PUT", "/v1/password", ["password": text, "newPassword": ""], "weak_password"),
                (
                    "POST", "/v1/users/restored",
                    [
                        "username": text, "password": text, "accessToken": text,
                        "refreshToken": text,
                    ], "unauthorized"
                ),
                ("PUT", "/v1/username", ["username": text, "password": text], "invalid_username"),
                ("POST", "/v1/deletion", ["password": [text]], "invalid_field"),
                ("DELETE", "/v1/admin/users/\(encoded(text))", nil, "forbidden"),
                ("POST", "/v1/resets", ["token": text, "password": text], "reset_expired"),
                ("POST", "/v1/oidc/sessions", ["username": text], "sign_on_failed"),
                ("POST", "/v1/oidc/links", ["password": text], "forbidden"),
                ("PATCH", "/v1/admin", ["registration": text], "invalid_field"),
                ("GET", "/v1/admin/users?after=\(encoded(text))", nil, "forbidden"),
                ("PATCH", "/v1/admin/users/\(encoded(text))", ["locked": true], "forbidden"),
                ("POST", "/v1/admin/users/\(encoded(text))/reset", nil, "forbidden"),
                ("POST", "/v1/sync", ["replica": text, "documents": [String]()], "invalid_field"),
            ]
        }

        private static func encoded(_ text: String) -> String {
            text.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
        }

        @Test(
            "A list takes 20,000 items in pushes of 1,000; the 20,001st is refused, and the list still works"
        )
        func fullList() async throws {
            let list = try await site.villain.newList("Full")
            var device = RawDevice(list: try #require(DocumentID(hex: list)), of: site.villain.id)
            func push() async throws -> SyncStatus? {
                let pushed = device.pending
                let answer = try await site.villain.sync(device.request().encoded(), at: site.stack)
                guard let part = try SyncResponse(decoding: answer?.body ?? []).documents.first
                else { return nil }
                device.take(part, pushed: pushed)
                return part.status
            }
            for _ in 0..<(ListLimits.items / ListLimits.operationsInPush) {
                for _ in 0..<ListLimits.operationsInPush {
                    device.add("thing", now: currentMilliseconds())
                }
                #expect(try await push() == .ok)
            }
            let full = device
            device.add("one too many", now: currentMilliseconds())
            #expect(try await push() == .invalid)
            let answer = try await site.villain.add("one too many", to: list)
            #expect(answer.status == 422 && answer.errorCode == "limit_exceeded")
            device = full
            let first = EntryKey(.items, EntryID(dot: Dot(device.replica, 1)))
            device.edit(first, [.set(.checked, .bool(true))], now: currentMilliseconds())
            #expect(try await push() == .ok)
        }

        @Test(
            "Who asks without end, reads the heaviest list there can be again and again, or guesses, is told to wait"
        )
        func floods() async throws {
            let floods = try await Flood.all(against: site.stranger, at: site.stack)
            let tallies = try await floods.concurrentTallies(until: .now + .seconds(15))
            print("floods: \(tallies)")
            for (flood, together) in zip(floods, tallies) {
                // Beside the others, a flood on a slow machine may stay within what is allowed.
                var tally = together
                try await eventually(within: .seconds(60), "a flood is told to wait: \(together)") {
                    if tally[429] != nil { return true }
                    tally.merge(try await flood.run(until: .now + .seconds(2)), uniquingKeysWith: +)
                    return false
                }
                #expect(Set(tally.keys).isSubset(of: [200, 401, 429, 503]), "\(tally)")
            }
        }

        @Test("10,000 connections that say nothing keep nobody out, at gateway and bridge")
        func crowds() async throws {
            // The slow connections of `patience` must be finished first: when there is no room, the
            // server closes those that have waited longest.
            _ = try await site.patience.value
            let places = [
                (site.stack.gatewayPort, RawHTTP.head("GET", "/"), 5_000),
                (site.stack.livePort, RawHTTP.head("GET", "/v1/live", RawWebSocket.upgrade), 2_000),
            ]
            for (port, bytes, limit) in places {
                let crowd = try await Crowd.gathered(10_000, at: port, saying: bytes)
                let head = RawHTTP.head(
                    "GET", "/v1/lists", ["Authorization: Bearer \(site.stranger.token)"])
                #expect(try await RawHTTP.send(head, to: site.stack).answers.first?.status == 200)
                let live = try await RawWebSocket.connected(
                    to: site.stack, token: site.stranger.token)
                await live.say(#"{"unfollow":[]}"#)
                #expect(await live.arrivals(1).count == 1)
                // The connections must be closed because there are too many. For being silent they
                // would be closed too, but only after this time.
                try await eventually(within: .seconds(8), "at most \(limit) stand") {
                    crowd.standing() <= limit
                }
            }
        }

        @Test("Whoever is slow is waited for as long as is documented, and no longer")
        func patience() async throws {
            for (attack, time) in try await site.patience.value {
                let time = try #require(time, "\(attack) is not closed within \(attack.limit)")
                #expect(
                    time > attack.limit / 2 && time < attack.limit + .seconds(10),
                    "\(attack): \(time)")
            }
        }
    }
}
