import Observability
import Synchronization
import TestSupport
import Testing

@Suite("A forgotten password")
struct PasswordLinkTests {
    private func reset(_ token: String, _ password: String, at gateway: GatewayHarness)
        async throws -> GatewayHarness.Answer
    {
        try await gateway.send(
            "POST", "/v1/resets", #"{"token":"\#(token)","password":"\#(password)"}"#)
    }

    @Test("With an administrator's link somebody gets a new password, once")
    func link() async throws {
        try await GatewayHarness.run { gateway in
            let ada = try await gateway.register("ada").token
            let bob = try await gateway.register("bob").token
            let path = "/v1/admin/users/bob/reset"
            #expect(try await gateway.send("POST", path, token: bob).code == "forbidden")
            let link = try await gateway.send("POST", path, token: ada)
            let token = link.text("token")
            #expect(link.status == 201)
            #expect(link.text("url") == "http://larder.test/reset#\(token)")
            let weak = try await reset(token, "short", at: gateway)
            #expect(weak.code == "weak_password", "the link is still good")
            for wrong in ["", "bob", "ada" + token.dropFirst(3), token + "A"] {
                let refused = try await reset(wrong, "another horse", at: gateway)
                #expect(refused.status == 410 && refused.code == "reset_expired", "\(wrong)")
            }
            let statuses = try await withThrowingTaskGroup(of: Int.self) { group in
                for _ in 0..<4 {
                    group.addTask { try await reset(token, "another horse", at: gateway).status }
                }
                return try await group.reduce(into: []) { $0.append($1) }
            }
            #expect(statuses.sorted() == [200, 410, 410, 410])
            for (password, status) in [("correct horse", 401), ("another horse", 200)] {
                let answer = try await gateway.send(
                    "POST", "/v1/sessions", #"{"username":"bob","password":"\#(password)"}"#)
                #expect(answer.status == status)
            }
        }
    }

    @Test("Sign-ins, sharing and administration are lines with the address, and without secrets")
    func log() async throws {
        let lines = Mutex<[String]>([])
        let loopback = IPNetwork(argument: "127.0.0.0/8").map { [$0] } ?? []
        try await GatewayHarness.run(
            proxies: loopback, log: { line in lines.withLock { $0.append(line) } }
        ) { gateway in
            let from = ["X-Forwarded-For": "203.0.113.9"]
            let ada = try await gateway.register("ada").token
            _ = try await gateway.register("bob")
            let wrong = #"{"username":"eve\" address=198.51.100.1","password":"wrong wrong"}"#
            _ = try await gateway.send("POST", "/v1/sessions", wrong, headers: from)
            let list = try await gateway.send("POST", "/v1/lists", #"{"name":"A"}"#, token: ada)
            let invitation = try await gateway.send(
                "POST", "/v1/lists/\(list.text("id"))/invitations", #"{"role":"editor"}"#,
                token: ada, headers: from)
            _ = try await gateway.send(
                "PATCH", "/v1/admin/users/bob", #"{"locked":true}"#, token: ada, headers: from)
            let link = try await gateway.send(
                "POST", "/v1/admin/users/bob/reset", token: ada, headers: from)
            _ = try await reset("bob~1~x", "another horse", at: gateway)
            let log = lines.withLock { $0 }
            for (deed, facts) in [
                ("log-in failed address=203.0.113.9", ["reason=wrong_credentials"]),
                ("signed in address=127.0.0.1", ["by=ada"]),
                ("invitation made address=203.0.113.9", ["by=ada", "list=\(list.text("id"))"]),
                ("account changed address=203.0.113.9", ["by=ada", "of=bob", "to=locked=true"]),
                ("reset link made address=203.0.113.9", ["by=ada", "of=bob"]),
                ("reset refused address=127.0.0.1", ["reason=reset_expired"]),
            ] {
                let line = log.first { $0.contains("  \(deed) ") } ?? "no line"
                #expect(facts.allSatisfy { line.contains(" \($0) ") }, "\(deed): \(line)")
            }
            for secret in [invitation.text("token"), link.text("token"), "198.51.100.1"] {
                #expect(!secret.isEmpty && !log.joined().contains(secret))
            }
        }
    }
}
