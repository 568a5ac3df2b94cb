import Accounts
import Bus
import Foundation
internal import Gateway
internal import GatewayDocuments
import GatewayHTTP
import HTTPTypes
import ListCRDT
import Ring
import SyncProtocol
import Synchronization
import TestSupport
import Testing

extension GatewayHarness {
    /// Makes a personal token. `more` are further fields, each after a comma.
    func personalToken(of session: String, _ more: String = "") async throws -> Answer {
        try await send("POST", "/v1/tokens", #"{"name":"cron"\#(more)}"#, token: session)
    }
}

@Suite("Personal tokens")
struct TokenRoutesTests {
    private final class Clock: Sendable {
        private let time = Mutex(wallClockMilliseconds())

        @Sendable func now() -> UInt64 { time.withLock { $0 } }
        func pass(seconds: UInt64) { time.withLock { $0 += seconds * 1_000 } }
    }

    private func expectEnd(of token: String, at gateway: GatewayHarness) async throws {
        try await eventually(within: .seconds(20), "the token is refused") {
            try await gateway.send("GET", "/v1/lists", token: token).code == "unauthorized"
        }
    }

    @Test("A token is told once, stored as a hash, listed with its last use, and revoked")
    func life() async throws {
        try await GatewayHarness.run { gateway in
            let (ada, adaID) = try await gateway.register("ada")
            let (bob, _) = try await gateway.register("bob")
            let list = try await gateway.groceries(of: ada)
            let made = try await gateway.personalToken(of: ada)
            let (token, path) = (made.text("token"), "/v1/tokens/\(made.text("id"))")
            #expect(made.status == 201 && made.json["usedAt"] is NSNull)

            let added = try await gateway.send(
                "POST", "/v1/lists/\(list)/items", #"{"text":"2 kg apples"}"#, token: token)
            #expect(added.status == 201 && added.text("name") == "apples")
            var listed: [[String: Any]] = []
            try await eventually("its use is noted") {
                listed = try await gateway.send("GET", "/v1/tokens", token: ada).array("tokens")
                return listed.first?["usedAt"] is String
            }
            #expect(listed.count == 1 && listed[0]["token"] == nil)
            let secret = try #require(Identifier(hex: String(token.suffix(32))))
            let stored = gateway.ring.submissions.flatMap(\.writes)
                .filter { $0.document == .tokensDocument(of: adaID) }.flatMap { $0.delta.encoded() }
            #expect(stored.contains(Array("cron".utf8)))
            #expect(!stored.contains(secret.bytes) && !stored.contains(Array(secret.hex.utf8)))

            #expect(try await gateway.send("DELETE", path, token: bob).code == "token_not_found")
            #expect(try await gateway.send("DELETE", path, token: ada).status == 204)
            try await expectEnd(of: token, at: gateway)
            #expect(try await gateway.send("GET", "/v1/tokens", token: ada).array("tokens").isEmpty)
            for wrong in [String(token.dropLast()), "larder_" + adaID.hex + adaID.hex] {
                #expect(try await gateway.send("GET", "/v1/lists", token: wrong).status == 401)
            }
        }
    }

    @Test("It outlasts sessions and follows a new name, until its end")
    func end() async throws {
        let clock = Clock()
        try await GatewayHarness.run(now: clock.now) { gateway in
            let (ada, _) = try await gateway.register("ada")
            let made = try await gateway.personalToken(of: ada, #","expiresInSeconds":86400"#)
            let token = made.text("token")
            let kept = #""keepTokens":["\#(made.text("id"))"]"#
            func own() async throws -> GatewayHarness.Answer {
                try await gateway.send("GET", "/v1/tokens/current", token: token)
            }
            var first = try await own()
            try await eventually("its use is noted") {
                first = try await own()
                return first.json["usedAt"] is String
            }
            let changes = [
                ("PUT", "/v1/username", #"{"username":"adele","password":"correct horse"}"#),
                (
                    "PUT", "/v1/password",
                    #"{"password":"correct horse","newPassword":"new horses",\#(kept)}"#
                ),
                ("DELETE", "/v1/sessions/others", nil), ("DELETE", "/v1/sessions", nil),
            ]
            for (method, path, body) in changes {
                #expect(try await gateway.send(method, path, body, token: ada).status < 300)
            }
            clock.pass(seconds: 86_399)
            let last = try await own()
            #expect((last.json["user"] as? [String: String])?["username"] == "adele")
            try await eventually("the later use is noted") {
                try await own().text("usedAt") > first.text("usedAt")
            }
            clock.pass(seconds: 1)
            #expect(try await own().code == "unauthorized")
        }
    }

    @Test(
        "A lock, a reset and a deletion end it for good", arguments: ["lock", "reset", "deletion"])
    func shutOut(by: String) async throws {
        try await GatewayHarness.run { gateway in
            let operators = try await AccessTokenIssuer(gateway.key).issue(
                user: .operators, username: "", family: .zero, now: wallClockMilliseconds())
            let (bob, _) = try await gateway.register("bob")
            let token = try await gateway.personalToken(of: bob).text("token")
            #expect(try await gateway.send("GET", "/v1/lists", token: token).status == 200)
            #expect(try await gateway.personalToken(of: operators).code == "forbidden")
            let path = "/v1/admin/users/bob"
            var answers: [GatewayHarness.Answer] = []
            switch by {
            case "lock":
                for body in [#"{"locked":true}"#, #"{"locked":false}"#] {
                    answers.append(try await gateway.send("PATCH", path, body, token: operators))
                }
            case "reset":
                let link = try await gateway.send("POST", path + "/reset", token: operators)
                let body = #"{"token":"\#(link.text("token"))","password":"new horses"}"#
                answers.append(try await gateway.send("POST", "/v1/resets", body))
            default: answers.append(try await gateway.send("DELETE", path, token: operators))
            }
            #expect(answers.allSatisfy { $0.status == 200 })
            try await expectEnd(of: token, at: gateway)
        }
    }

    @Test("What is wrong in a new token is named, and none is made")
    func badInput() async throws {
        try await GatewayHarness.run { gateway in
            let (ada, _) = try await gateway.register("ada")
            let bobs = try await gateway.groceries(of: try await gateway.register("bob").token)
            let cases = [
                (#"{"name":" "}"#, "invalid_field"), (#"{"readOnly":true}"#, "invalid_field"),
                (#"{"name":"\#(String(repeating: "é", count: 101))"}"#, "limit_exceeded"),
                (#"{"name":"a","readonly":true}"#, "invalid_field"),
                (#"{"name":"a","lists":[]}"#, "invalid_field"),
                (#"{"name":"a","lists":["Groceries"]}"#, "invalid_field"),
                (#"{"name":"a","lists":["\#(bobs)"]}"#, "forbidden"),
                (#"{"name":"a","expiresInSeconds":0}"#, "invalid_field"),
            ]
            for (body, code) in cases {
                let answer = try await gateway.send("POST", "/v1/tokens", body, token: ada)
                #expect(answer.code == code, "\(body)")
            }
            for _ in 0..<PersonalTokens.perPersonMax {
                try #require(try await gateway.personalToken(of: ada).status == 201)
            }
            #expect(try await gateway.personalToken(of: ada).code == "limit_exceeded")
        }
    }

    @Test("Every route is tried with a token that only reads, one for another list, and a full one")
    func everyRoute() async throws {
        try await GatewayHarness.run { gateway in
            let (ada, _) = try await gateway.register("ada")
            let (list, other) = (
                try await gateway.groceries(of: ada), try await gateway.groceries(of: ada)
            )
            func passed(_ scope: String) async throws -> [String] {
                let token = try await gateway.personalToken(of: ada, scope).text("token")
                var passed: [String] = []
                for route in gateway.gateway.table.routes
                where route.needsToken && route.path != "/v1/sync" {
                    let (method, path) = (route.method.rawValue, route.path)
                    let answer = try await gateway.send(
                        method, path.replacing(/\{\w+\}/, with: list),
                        ["GET", "DELETE"].contains(method) ? nil : "{}", token: token)
                    let message = answer.error["message"] as? String ?? ""
                    let isRefused = answer.code == "forbidden" && message.contains("token")
                    if !isRefused { passed.append("\(method) \(path)") }
                }
                return passed.sorted()
            }
            let any = ["GET /v1/copies", "GET /v1/lists", "GET /v1/tokens/current"]
            let reads = [
                "", "/history", "/revert", "/room", "/members", "/links", "/products", "/photos",
                "/photos/{photo}",
                "/items/{item}/photo",
            ].map { "GET /v1/lists/{list}\($0)" }
            let writes =
                [
                    ("PATCH", ""), ("DELETE", ""), ("POST", "/items"), ("PATCH", "/items/{item}"),
                    ("DELETE", "/items/{item}"), ("POST", "/members"), ("PUT", "/members/{user}"),
                    ("DELETE", "/members/{user}"), ("POST", "/invitations"), ("POST", "/transfer"),
                    ("POST", "/shopping"), ("POST", "/revert"), ("POST", "/links"),
                    ("DELETE", "/links/{link}"), ("POST", "/ingredients"),
                    ("DELETE", "/ingredients/{recipe}"), ("POST", "/clear"),
                    ("POST", "/shops"), ("PATCH", "/shops/{shop}"), ("DELETE", "/shops/{shop}"),
                    ("PUT", "/photos/{photo}"), ("PUT", "/items/{item}/photo"),
                    ("DELETE", "/items/{item}/photo"),
                ].map { "\($0) /v1/lists/{list}\($1)" }
            let beyond = ["POST /v1/lists", "POST /v1/invitations/{token}", "POST /v1/links/join"]
            #expect(try await passed(#","readOnly":true"#) == (any + reads).sorted())
            let writer = any + ["POST /v1/copies/{copy}"]
            #expect(try await passed(#","lists":["\#(other)"]"#) == writer.sorted())
            #expect(
                try await passed(#","lists":["\#(list)"]"#) == (writer + reads + writes).sorted())
            #expect(try await passed("") == (writer + reads + writes + beyond).sorted())
        }
    }

    @Test("A token for one list neither learns of others nor reaches them through a body")
    func otherLists() async throws {
        try await GatewayHarness.run { gateway in
            let (ada, _) = try await gateway.register("ada")
            let (list, other) = (
                try await gateway.groceries(of: ada), try await gateway.groceries(of: ada)
            )
            let token = try await gateway.personalToken(of: ada, #","lists":["\#(list)"]"#)
                .text("token")
            let shown = try await gateway.send("GET", "/v1/lists", token: token).array("lists")
            #expect(shown.map { $0["id"] as? String } == [list])
            let shared = try await gateway.send(
                "POST", "/v1/lists/\(list)/members", #"{"membersOf":"\#(other)"}"#, token: token)
            #expect(shared.code == "forbidden")
            let item = try await gateway.send(
                "POST", "/v1/lists/\(list)/items", #"{"name":"tea"}"#, token: token)
            let body = #"{"to":"\#(other)","items":["\#(item.text("id"))"]}"#
            let moved = try await gateway.send(
                "POST", "/v1/lists/\(list)/transfer", body, token: token)
            #expect(item.status == 201 && moved.code == "forbidden")
        }
    }

    @Test("A sync reads and writes only what its token is for")
    func sync() async throws {
        try await GatewayHarness.run { gateway in
            let (ada, adaID) = try await gateway.register("ada")
            let other = try await gateway.groceries(of: ada)
            let list = try #require(DocumentID(hex: try await gateway.groceries(of: ada)))
            var replica: UInt32 = 0
            /// Of a pull of the shelf, a pull of the list, a push to it, and an offer to return it.
            func statuses(_ scope: String) async throws -> [SyncStatus] {
                let token = try await gateway.personalToken(of: ada, scope).text("token")
                replica += 1
                let id = ReplicaID(of: adaID, random: replica)
                var document = Document(kind: .list)
                var clock = HybridClock(replica: id)
                let edit = document.edit(
                    EntryKey(.items, EntryID(high: 1, low: UInt64(replica))),
                    [.set(.name, .string("milk"))], dot: Dot(id, 1),
                    stamp: clock.next(now: wallClockMilliseconds()))
                var push = SyncRequest.Part(id: list, kind: .list, context: Context())
                var returned = push
                let pulls = [
                    SyncRequest.Part(id: .shelfDocument(adaID), kind: .shelf, context: Context()),
                    push,
                ]
                push.delta = edit
                (returned.delta, returned.isReturn) = (edit, true)
                var statuses: [SyncStatus] = []
                for part in pulls + [returned, push] {
                    let answer = try await gateway.send(
                        "POST", "/v1/sync", token: token, type: SyncFormat.mediaType,
                        bytes: SyncRequest(replica: id, documents: [part]).encoded())
                    statuses += try SyncResponse(decoding: [UInt8](answer.body)).documents
                        .map(\.status)
                }
                return statuses
            }
            #expect(try await statuses(#","readOnly":true"#) == [.ok, .ok, .invalid, .forbidden])
            let refused = [SyncStatus](repeating: .forbidden, count: 4)
            #expect(try await statuses(#","lists":["\#(other)"]"#) == refused)
            let read = try await gateway.send("GET", "/v1/lists/\(list.hex)", token: ada)
            #expect(read.status == 200 && read.array("items").isEmpty)
            gateway.ring.takesReturns(false)
            #expect(try await statuses("") == [.ok, .ok, .invalid, .ok])
        }
    }
}
