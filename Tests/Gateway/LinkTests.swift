import Accounts
import Bus
import Foundation
internal import GatewayAccounts
import GatewayHTTP
import ListCRDT
import Synchronization
import Testing

@Suite("Links for anyone")
struct LinkTests {
    private static let day: UInt64 = 86_400_000

    @Test("Only owners make, see and revoke them, and the secret is told once")
    func owners() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let (id, token) = (list.link.text("id"), list.link.text("token"))
            #expect(list.link.status == 201)
            #expect(list.link.text("url") == "http://larder.test/join#\(token)")
            let listed = try await list.owner("GET", "/links").array("links")
            #expect(listed.map { $0["id"] as? String } == [id] && listed[0]["token"] == nil)
            let (bob, _) = try await gateway.register("bob")
            let joined = try await gateway.send(
                "POST", "/v1/links/join", #"{"token":"\#(token)"}"#, token: bob)
            #expect(joined.text("role") == "editor")
            for (method, below) in [("GET", ""), ("POST", ""), ("DELETE", "/\(id)")] {
                let body = method == "POST" ? #"{"role":"viewer"}"# : nil
                let answer = try await gateway.send(
                    method, "\(list.path)/links\(below)", body, token: bob)
                #expect(answer.code == "forbidden", "\(method)")
            }
            for body in [#"{"role":"owner"}"#, "{}", #"{"role":"viewer","expiresInSeconds":0}"#] {
                #expect(try await list.owner("POST", "/links", body).status == 422, "\(body)")
            }
            #expect(try await list.owner("DELETE", "/members/\(id)").code == "member_not_found")
            #expect(try await list.owner("DELETE", "/links/\(list.ada.user.hex)").status == 404)
            _ = try await list.enter("Gil")
            #expect(try await list.owner("DELETE", "/links/\(id)").status == 204)
            #expect(try await list.names() == ["ada", "bob"])
            #expect(try await list.owner("DELETE", "/links/\(id)").code == "link_not_found")
            #expect(try await list.enter("Gil").answer.code == "link_not_found")
        }
    }

    @Test("A link is no invitation, an invitation no link, and a link's id opens nothing")
    func kinds() async throws {
        try await GatewayHarness.run(registration: .invitation) { gateway in
            let list = try await LinkedList(gateway)
            let token = list.link.text("token")
            for given in [token, String(token.dropFirst(5))] {
                let body =
                    #"{"username":"eve","password":"correct horse","invitation":"\#(given)"}"#
                #expect(
                    try await gateway.send("POST", "/v1/users", body).code == "invitation_not_found"
                )
            }
            let invitation = try await list.owner("POST", "/invitations", #"{"role":"owner"}"#)
            let wrong = [
                invitation.text("token"), "link_" + invitation.text("token"), list.link.text("id"),
                String(token.dropLast(3)), "",
            ]
            for given in wrong {
                #expect(try await list.enter("Eve", with: given).answer.code == "link_not_found")
            }
        }
    }

    @Test("It ends at its date, and does not work while the list is in the trash or links are off")
    func ends() async throws {
        let ahead = Atomic<UInt64>(0)
        let now: @Sendable () -> UInt64 = {
            wallClockMilliseconds() + ahead.load(ordering: .relaxed)
        }
        try await GatewayHarness.run(now: now) { gateway in
            let list = try await LinkedList(gateway, #"{"role":"editor","expiresInSeconds":300}"#)
            let guest = try await list.enter("Gil")
            func expect(_ code: String) async throws {
                ahead.add(GatewayLimits.accessMillisecondsMax + 1, ordering: .relaxed)
                #expect(try await list.enter(nil).answer.code == code)
                let own = code.isEmpty ? "" : "link_ended"
                #expect(try await list.add("tea", as: guest.token).code == own)
                #expect(try await list.refresh(guest).answer.code == own)
            }
            try await list.owner("DELETE")
            try await expect("link_not_found")
            try await list.owner("PATCH", "", #"{"trashed":false}"#)
            try await expect("")
            for (isOn, code) in [(false, "links_off"), (true, "")] {
                let set = try await gateway.send(
                    "PATCH", "/v1/admin", #"{"links":\#(isOn)}"#, token: list.ada.token)
                #expect(set.json["links"] as? Bool == isOn && set.text("registration") == "open")
                #expect(try await list.owner("POST", "/links", #"{"role":"viewer"}"#).code == code)
                try await expect(code)
            }
            ahead.add(300_000, ordering: .relaxed)
            try await expect("link_expired")
            #expect(try await list.owner("GET", "/links").array("links").count == 1)
        }
    }

    @Test(
        "A guest who gives a name while another gateway revokes the link is told that it has ended")
    func revokedMeanwhile() async throws {
        let time = wallClockMilliseconds()
        try await GatewayHarness.run(now: { time }) { first in
            let list = try await LinkedList(first)
            let visitor = try await list.enter(nil)
            try await GatewayHarness.run(key: first.key, ring: first.ring) { second in
                let path = "\(list.path)/links/\(list.link.text("id"))"
                let revoked = try await second.send("DELETE", path, token: list.ada.token)
                #expect(revoked.status == 204)
            }
            #expect(try await list.enter("Gil", with: visitor.pass).answer.code == "link_ended")
        }
    }

    @Test("A guest comes back after a year, and after a change of the signing key")
    func comesBack() async throws {
        try await GatewayHarness.run { first in
            let made = try await LinkedList(first)
            let (guest, visitor) = (try await made.enter("Gil"), try await made.enter(nil))
            let later: @Sendable () -> UInt64 = { wallClockMilliseconds() + 400 * Self.day }
            for key in [first.key, .generate()] {
                try await GatewayHarness.run(key: key, ring: first.ring, now: later) { gateway in
                    var list = made
                    list.gateway = gateway
                    let again = try await list.refresh(guest)
                    #expect(again.id == guest.id && again.username == "Gil (guest)")
                    #expect(try await list.add("tea", as: again.token).status == 201)
                    let isSameKey = key.derivedSecret(for: "") == first.key.derivedSecret(for: "")
                    #expect(
                        try await list.refresh(visitor).answer.status == (isSameKey ? 200 : 401))
                }
            }
        }
    }

    @Test("Visits without a name store nothing, and a crowd with names does not fill the members")
    func crowd() async throws {
        try await GatewayHarness.run { gateway in
            var list = try await LinkedList(gateway)
            let quiet = try await list.enter("Neighbour")
            list.link = try await list.owner("POST", "/links", #"{"role":"editor"}"#)
            let written = gateway.ring.submissions.count
            for _ in 0..<20 {
                let visitor = try await list.enter(nil)
                #expect(
                    try await gateway.send("GET", list.path, token: visitor.token).status == 200)
                #expect(try await list.add("tea", as: visitor.token).code == "forbidden")
            }
            #expect(gateway.ring.submissions.count == written)
            let first = try await list.enter("First")
            for number in 0..<GatewayLimits.guestsMax {
                _ = try await list.enter("Guest \(number)")
            }
            let names = try await list.names()
            #expect(names.count == GatewayLimits.guestsMax + 1)
            #expect(names.contains(quiet.username) && !names.contains(first.username))
            #expect(try await list.add("tea", as: first.token).status == 201)
            #expect(try await list.refresh(first).id == first.id)
            #expect(try await list.names().contains(first.username))
        }
    }

    @Test("Requests count for the link, and what guests store for its owner")
    func limits() async throws {
        let time = wallClockMilliseconds()
        try await GatewayHarness.run(requestsPerSecond: 3, now: { time }) { gateway in
            let list = try await LinkedList(gateway)
            func used() async throws -> Int {
                try await gateway.send("GET", "/v1/storage", token: list.ada.token).json[
                    "usedBytes"]
                    as? Int ?? 0
            }
            let (guest, before) = (try await list.enter("Gil"), try await used())
            let heavy = #"{"name":"Tea","note":"\#(String(repeating: "n", count: 8_000))"}"#
            for _ in 0..<10 {
                _ = try await gateway.send("POST", "\(list.path)/items", heavy, token: guest.token)
            }
            #expect(try await used() > before + 10_000)
            var status = 0
            for _ in 0..<40 where status != 429 {
                let visitor = try await list.enter(nil)
                status = try await gateway.send("GET", "\(list.path)/members", token: visitor.token)
                    .status
            }
            #expect(status == 429)
            #expect(try await list.owner("GET").status == 200)
        }
    }
}
