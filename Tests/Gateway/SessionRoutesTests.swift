import Accounts
import Bus
import Foundation
import GatewayAccounts
import GatewayDocuments
import GatewayHTTP
import ListCRDT
import Observability
import Redis
import TestSupport
import Testing

@Suite("Passwords and sessions over HTTP")
struct SessionRoutesTests {
    private typealias Answer = GatewayHarness.Answer

    private static let firefox =
        "Mozilla/5.0 (Android 15; Mobile; rv:140.0) Gecko/140.0 Firefox/140.0"

    private func enter(
        _ path: String = "sessions", _ password: String = "correct horse",
        agent: String = firefox, at harness: GatewayHarness
    ) async throws -> Answer {
        try await harness.send(
            "POST", "/v1/\(path)", #"{"username":"ada","password":"\#(password)"}"#,
            headers: ["User-Agent": agent, "X-Forwarded-For": "203.0.113.9"])
    }

    private func change(
        _ old: String, to new: String, by session: Answer, at harness: GatewayHarness
    ) async throws -> Answer {
        try await harness.send(
            "PUT", "/v1/password", #"{"password":"\#(old)","newPassword":"\#(new)"}"#,
            token: session.text("accessToken"))
    }

    private func sessions(_ session: Answer, at harness: GatewayHarness) async throws -> Answer {
        try await harness.send("GET", "/v1/sessions", token: session.text("accessToken"))
    }

    /// Waits until the gateway has heard that the session is over. Its access token has not run
    /// out, and its refresh token is refused at once.
    private func expectEnd(of session: Answer, at harness: GatewayHarness) async throws {
        try await eventually(within: .seconds(20), "the access token is refused") {
            try await self.sessions(session, at: harness).code == "session_ended"
        }
        let refresh = #"{"refreshToken":"\#(session.text("refreshToken"))"}"#
        let answer = try await harness.send("POST", "/v1/sessions/refresh", refresh)
        #expect(answer.status == 401 && answer.code == "session_ended")
    }

    @Test(
        "Another password ends all other sessions; the old one no longer logs in, the new one does")
    func password() async throws {
        try await GatewayHarness.run { harness in
            let (phone, laptop) = (
                try await enter("users", at: harness), try await enter(at: harness)
            )
            let wrong = try await change("wrong horse", to: "new horses", by: phone, at: harness)
            #expect(wrong.status == 403 && wrong.code == "forbidden")
            for weak in ["short", "Ada", "iloveyou1"] {
                let answer = try await change("correct horse", to: weak, by: phone, at: harness)
                #expect(answer.status == 422 && answer.code == "weak_password", "\(weak)")
            }
            #expect(try await sessions(laptop, at: harness).array("sessions").count == 2)

            let changed = try await change(
                "correct horse", to: "new horses", by: phone, at: harness)
            #expect(changed.status == 204)
            try await expectEnd(of: laptop, at: harness)
            #expect(try await sessions(phone, at: harness).array("sessions").count == 1)
            #expect(try await enter(at: harness).code == "wrong_credentials")
            #expect(try await enter("sessions", "new horses", at: harness).status == 200)
        }
    }

    @Test("Of several who replace the same password at once, one does")
    func onePassword() async throws {
        try await GatewayHarness.run { harness in
            var devices = [try await enter("users", at: harness)]
            for _ in 0..<5 { devices.append(try await enter(at: harness)) }
            let changes = try await withThrowingTaskGroup(of: (Int, Answer).self) { group in
                for (number, device) in devices.enumerated() {
                    group.addTask {
                        let new = "new horses \(number)"
                        return (
                            number,
                            try await change("correct horse", to: new, by: device, at: harness)
                        )
                    }
                }
                return try await group.reduce(into: []) { $0.append($1) }
            }
            let winners = changes.filter { $0.1.status == 204 }.map(\.0)
            #expect(winners.count == 1)
            // Those who come late may find that their session has ended.
            #expect(changes.allSatisfy { [204, 401, 403].contains($0.1.status) })
            for number in devices.indices {
                let status = try await enter("sessions", "new horses \(number)", at: harness).status
                #expect(status == (winners.contains(number) ? 200 : 401))
            }
        }
    }

    @Test("Whoever holds an unlocked device cannot guess the password with it")
    func guesses() async throws {
        try await GatewayHarness.run { harness in
            let (phone, laptop) = (
                try await enter("users", at: harness), try await enter(at: harness)
            )
            for _ in 0..<10 {
                let answer = try await change("guess", to: "new horses", by: phone, at: harness)
                #expect(answer.status == 403)
            }
            let held = try await change("correct horse", to: "new horses", by: phone, at: harness)
            #expect(held.status == 429 && held.code == "rate_limited")
            let owner = try await change(
                "correct horse", to: "new horses", by: laptop, at: harness)
            #expect(owner.status == 204, "other devices are not held up")
        }
    }

    @Test("People see where they are logged in and from where, and end one session or all others")
    func list() async throws {
        let loopback = try #require(IPNetwork(argument: "127.0.0.0/8"))
        try await GatewayHarness.run(proxies: [loopback]) { harness in
            let phone = try await enter("users", at: harness)
            let desk = try await enter(agent: "larder (desk)", at: harness)
            let others = [try await enter(at: harness), try await enter(at: harness)]
            let listed = try await sessions(desk, at: harness).array("sessions")
            #expect(
                Set(listed.compactMap { $0["device"] as? String }) == [
                    "Firefox on Android", "larder on desk",
                ])
            #expect(listed.allSatisfy { $0["address"] as? String == "203.0.113.9" })
            #expect(listed.count == 4 && listed.count { $0["current"] as? Bool == true } == 1)

            let seen = try await sessions(phone, at: harness).array("sessions")
            let id = try #require(
                seen.first { $0["current"] as? Bool == true }?["id"] as? String)
            let eve = try await harness.register("eve").token
            let token = desk.text("accessToken")
            let stranger = try await harness.send("DELETE", "/v1/sessions/\(id)", token: eve)
            #expect(stranger.status == 404 && stranger.code == "session_not_found")
            #expect(
                try await harness.send("DELETE", "/v1/sessions/\(id)", token: token).status == 204)
            try await expectEnd(of: phone, at: harness)
            #expect(
                try await harness.send("DELETE", "/v1/sessions/\(id)", token: token).status == 404)

            #expect(
                try await harness.send("DELETE", "/v1/sessions/others", token: token).status == 204)
            for other in others { try await expectEnd(of: other, at: harness) }
            #expect(try await sessions(desk, at: harness).array("sessions").count == 1)
        }
    }

    @Test("Who looks at sessions without end is told to wait, and does not hold up other devices")
    func rate() async throws {
        try await GatewayHarness.run { harness in
            let ada = try await enter("users", at: harness)
            let other = try await enter(at: harness)
            var answer = try await sessions(ada, at: harness)
            for _ in 0..<100 where answer.status == 200 {
                answer = try await sessions(ada, at: harness)
            }
            #expect(answer.status == 429 && answer.code == "rate_limited")
            #expect(try await sessions(other, at: harness).status == 200)
        }
    }

    @Test("A verifier that was made at a lower cost is renewed at the next log-in")
    func renewal() async throws {
        let now = ScryptCost(log2N: 5, r: 8, p: 1)
        try await GatewayHarness.run(hasher: PasswordHasher(cost: now)) { harness in
            let (_, user) = try await harness.register("ada")
            let id = DocumentID.accountDocument(try Username("ada"))
            func cost() -> ScryptCost? {
                harness.ring.document(id).flatMap { AccountRecord($0) }?.verifier.cost
            }
            let old = try await PasswordHasher(cost: ScryptCost(log2N: 4, r: 8, p: 1)).verifier(
                for: Password("correct horse"))
            let replica = ReplicaID(rawValue: 1 << 62)
            var document = try #require(harness.ring.document(id))
            let delta = document.edit(
                .head, [.set(.passwordVerifier, .bytes(old.bytes))], dot: Dot(replica, 1),
                stamp: Stamp(
                    time: (wallClockMilliseconds() + 1_000) << 16, replica: replica))
            _ = await harness.ring.write(
                Submission(
                    author: user, username: "ada", replica: replica, trace: 0,
                    writes: [.init(document: id, delta: delta)]))
            #expect(cost() == ScryptCost(log2N: 4, r: 8, p: 1))
            for _ in 0..<2 {
                #expect(try await enter(at: harness).status == 200)
                #expect(cost() == now)
            }
        }
    }

    @Test(
        "Devices are named so that people recognise them, whatever a client calls itself",
        arguments: [
            ("larder (kitchen)", "larder on kitchen"), (firefox, "Firefox on Android"),
            (
                "Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.5 Mobile/15E148 Safari/604.1",
                "Safari on iPhone"
            ),
            (
                "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36 Edg/140.0.0.0",
                "Edge on Windows"
            ),
            ("curl/8.5.0", "curl"), ("", "an unknown device"),
            ("\u{1b}[31m<b>x", "31mbx"), ("larder (a\u{7}\u{202e}b)", "larder on ab"),
            (String(repeating: "x", count: 5_000), String(repeating: "x", count: 60)),
        ])
    func names(agent: String, name: String) {
        #expect(DeviceName.of(agent) == name)
    }
}
