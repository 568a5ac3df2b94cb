import Bus
import Foundation
import GatewayDocuments
import ListCRDT
import Synchronization
import TestSupport
import Testing

@Suite("Invitations")
struct InvitationTests {
    private func seconds(_ answer: GatewayHarness.Answer) throws -> Double {
        let style = Date.ISO8601FormatStyle(includingFractionalSeconds: true)
        return try Date(answer.text("expiresAt"), strategy: style).timeIntervalSinceNow
    }

    @Test("One is good for as long as its maker says, within bounds, or else for a week")
    func expiry() async throws {
        try await GatewayHarness.run { gateway in
            let (ada, _) = try await gateway.register("ada")
            let list = try await gateway.groceries(of: ada)
            let path = "/v1/lists/\(list)/invitations"
            let usual = try await gateway.send("POST", path, #"{"role":"editor"}"#, token: ada)
            #expect(abs(try seconds(usual) - 604_800) < 30)
            for wanted in [60, 3_600, 2_678_400] {
                let body = #"{"role":"viewer","expiresInSeconds":\#(wanted)}"#
                let answer = try await gateway.send("POST", path, body, token: ada)
                #expect(answer.status == 201)
                #expect(abs(try seconds(answer) - Double(wanted)) < 30)
            }
            for wanted in [
                "59", "2678401", "-1", "0", "null", "\"60\"", "1e30", "9223372036854775808",
            ] {
                let body = #"{"role":"viewer","expiresInSeconds":\#(wanted)}"#
                let answer = try await gateway.send("POST", path, body, token: ada)
                #expect(answer.status == 422 && answer.code == "invalid_field", "\(wanted)")
            }
        }
    }

    @Test(
        "An owner revokes one by its id: nobody can accept it any more, who did stays, others are as they were"
    )
    func revocation() async throws {
        try await GatewayHarness.run { gateway in
            let (ada, _) = try await gateway.register("ada")
            let (bob, _) = try await gateway.register("bob")
            let (eve, _) = try await gateway.register("eve")
            let list = try await gateway.groceries(of: ada)
            let path = "/v1/lists/\(list)"
            func invite() async throws -> GatewayHarness.Answer {
                try await gateway.send(
                    "POST", "\(path)/invitations", #"{"role":"editor"}"#, token: ada)
            }
            let (first, second) = (try await invite(), try await invite())
            let accepted = try await gateway.send(
                "POST", "/v1/invitations/\(first.text("token"))", token: bob)
            #expect(accepted.text("role") == "editor")
            let member = "\(path)/members/\(first.text("id"))"
            #expect(try await gateway.send("DELETE", member, token: bob).code == "forbidden")
            #expect(try await gateway.send("DELETE", member, token: ada).status == 204)
            let late = try await gateway.send(
                "POST", "/v1/invitations/\(first.text("token"))", token: eve)
            #expect(late.status == 404 && late.code == "invitation_not_found")
            #expect(try await gateway.send("GET", path, token: bob).text("role") == "editor")
            let open = try await gateway.send("GET", "\(path)/members", token: ada).array(
                "invitations")
            #expect(open.map { $0["id"] as? String } == [second.text("id")])
            let other = try await gateway.send(
                "POST", "/v1/invitations/\(second.text("token"))", token: eve)
            #expect(other.text("role") == "editor")
        }
    }

    @Test("Whoever holds the link reads who invites to what, without an account, until it ends")
    func words() async throws {
        let days = Atomic<UInt64>(0)
        try await GatewayHarness.run(
            now: { wallClockMilliseconds() + days.load(ordering: .relaxed) * 86_400_000 }
        ) { gateway in
            let (ada, _) = try await gateway.register("ada")
            let list = try await gateway.send(
                "POST", "/v1/lists", #"{"name":"Weekend"}"#, token: ada
            ).text("id")
            func invite() async throws -> GatewayHarness.Answer {
                try await gateway.send(
                    "POST", "/v1/lists/\(list)/invitations", #"{"role":"viewer"}"#, token: ada)
            }
            func read(_ token: String) async throws -> GatewayHarness.Answer {
                try await gateway.send("GET", "/v1/invitations/\(token)")
            }
            let (first, second) = (try await invite(), try await invite())
            let told = try await read(first.text("token"))
            #expect(told.status == 200 && told.text("list") == "Weekend")
            #expect(told.text("invitedBy") == "ada" && told.text("role") == "viewer")
            #expect(told.text("expiresAt") == first.text("expiresAt"))

            for isTrashed in [true, false] {
                let change = #"{"trashed":\#(isTrashed)}"#
                _ = try await gateway.send("PATCH", "/v1/lists/\(list)", change, token: ada)
                #expect(try await read(second.text("token")).status == (isTrashed ? 404 : 200))
            }

            let member = "/v1/lists/\(list)/members/\(first.text("id"))"
            #expect(try await gateway.send("DELETE", member, token: ada).status == 204)
            let strange = first.text("token").replacing(
                first.text("token").suffix(8), with: "AAAAAAAA")
            for token in [first.text("token"), strange, "abc"] {
                let refused = try await read(token)
                #expect(refused.status == 404 && refused.code == "invitation_not_found", "\(token)")
            }
            days.store(8, ordering: .relaxed)
            let late = try await read(second.text("token"))
            #expect(late.status == 410 && late.code == "invitation_expired")
        }
    }

    @Test(
        "An owner shares a list with the people of another one: they see who did it, and may leave"
    )
    func sharedAlike() async throws {
        try await GatewayHarness.run { gateway in
            let (ada, _) = try await gateway.register("ada")
            let (bob, bobID) = try await gateway.register("bob")
            let (eve, _) = try await gateway.register("eve")
            func create(_ name: String, by token: String) async throws -> String {
                try await gateway.send("POST", "/v1/lists", #"{"name":"\#(name)"}"#, token: token)
                    .text("id")
            }
            func share(_ list: String, as other: String, by token: String) async throws
                -> GatewayHarness.Answer
            {
                try await gateway.send(
                    "POST", "/v1/lists/\(list)/members", #"{"membersOf":"\#(other)"}"#, token: token
                )
            }
            let old = try await create("Weekly", by: ada)
            let new = try await create("Party", by: ada)
            let invitation = try await gateway.send(
                "POST", "/v1/lists/\(old)/invitations", #"{"role":"viewer"}"#, token: ada)
            _ = try await gateway.send(
                "POST", "/v1/invitations/\(invitation.text("token"))", token: bob)

            let members = try await share(new, as: old, by: ada)
            #expect(
                Set(members.array("members").compactMap { $0["username"] as? String })
                    == ["ada", "bob"])
            #expect(
                try await gateway.send("GET", "/v1/lists/\(new)", token: bob).text("role")
                    == "viewer")
            let lists = try await gateway.send("GET", "/v1/lists", token: bob).array("lists")
            #expect(Set(lists.compactMap { $0["name"] as? String }) == ["Weekly", "Party"])
            let changes = try await gateway.send("GET", "/v1/lists/\(new)/history", token: bob)
                .array("changes")
            let added = changes.first {
                ($0["item"] as? [String: Any])?["name"] as? String == "bob"
            }
            #expect(added?["by"] as? String == "ada" && added?["field"] as? String == "role")

            // Only an owner of both lists may do this.
            let own = try await create("Spam", by: bob)
            #expect(try await share(own, as: old, by: bob).code == "forbidden")
            #expect(try await share(new, as: own, by: ada).code == "forbidden")
            #expect(try await share(own, as: old, by: ada).code == "forbidden")
            #expect(try await share(own, as: old, by: eve).code == "forbidden")
            #expect(try await share(new, as: "Weekly", by: ada).code == "invalid_field")

            for list in [new, old] {
                let place = "/v1/lists/\(list)/members/\(bobID.hex)"
                #expect(try await gateway.send("DELETE", place, token: bob).status == 204)
            }
            let again = try await share(new, as: old, by: ada)
            #expect(again.array("members").count == 1, "who has left both stays away")
        }
    }

    @Test("A collection of recipes is shared at once, and leaves the allowance for other lists")
    func recipesSharedAlike() async throws {
        try await GatewayHarness.run { gateway in
            let (ada, _) = try await gateway.register("ada")
            func create(_ kind: String) async throws -> String {
                let body = #"{"name":"A","kind":"\#(kind)"}"#
                return try await gateway.send("POST", "/v1/lists", body, token: ada).text("id")
            }
            let body = #"{"membersOf":"\#(try await create("shopping"))"}"#
            for (kind, count, allowed) in [("recipe", 25, 25), ("tasks", 21, 20)] {
                let path = "/v1/lists/\(try await create(kind))/members"
                for number in 1...count {
                    let answer = try await gateway.send("POST", path, body, token: ada)
                    #expect(answer.status == (number <= allowed ? 200 : 429), "\(kind) \(number)")
                }
            }
        }
    }

    @Test("A token that the device has drawn works once it is sent, and only for its list")
    func drawnToken() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let token = InvitationToken(invitingTo: list.id).text
            func invite(_ token: String) async throws -> GatewayHarness.Answer {
                try await list.owner(
                    "POST", "/invitations", jsonText(["role": "viewer", "token": token]))
            }
            let path = "/v1/invitations/\(token)"
            #expect(try await gateway.send("GET", path).status == 404)
            let made = try await invite(token)
            #expect(made.text("token") == token)
            #expect(try await invite(token).text("expiresAt") == made.text("expiresAt"))
            #expect(try await gateway.send("GET", path).text("role") == "viewer")
            let ofLink = String(list.link.text("token").dropFirst("link_".count))
            for wrong in [ofLink, "short", InvitationToken(invitingTo: .zero).text] {
                #expect(try await invite(wrong).code == "invalid_field")
            }
        }
    }
}
