import Accounts
import Bus
import Foundation
internal import Gateway
import GatewayAccounts
import GatewayDocuments
import GatewayHTTP
import JobQueue
import ListCRDT
import SyncProtocol
import Synchronization
import Testing

@Suite("Guests")
struct GuestTests {
    @Test(
        "A name is marked, and stays on one line",
        arguments: [
            ("  Anna \n Lena ", "Anna Lena (guest)"), ("ada", "ada (guest)"),
            ("a\u{202E}b\u{0}\u{1B}", "ab (guest)"), ("👩‍🍳", "👩‍🍳 (guest)"),
            ("(guest)", "(guest) (guest)"), (" \u{200D}\t\u{3164}", nil),
            (String(repeating: "n", count: 41), nil),
        ] as [(String, String?)])
    func names(typed: String, username: String?) {
        #expect(Guest.username(for: typed) == username)
    }

    @Test("A visitor keeps their id when they give a name, which the history then tells")
    func naming() async throws {
        let lines = Mutex<[String]>([])
        try await GatewayHarness.run(
            registration: .closed, log: { line in lines.withLock { $0.append(line) } }
        ) { gateway in
            let list = try await LinkedList(gateway)
            let visitor = try await list.enter(nil)
            let name = String(repeating: "😀", count: Guest.nameLengthMax)
            let guest = try await list.enter(name, with: visitor.pass)
            #expect(guest.id == visitor.id && guest.username == "\(name) (guest)")
            #expect(try await list.refresh(visitor).username == guest.username)
            #expect(try await list.add("tea", as: guest.token).status == 201)
            let latest = try await list.owner("GET", "/history").array("changes").first
            #expect(latest?["by"] as? String == guest.username)
            let members = try await list.owner("GET", "/members").array("members")
            #expect(
                members.filter { $0["guest"] as? Bool == true }.map { $0["id"] as? String } == [
                    guest.id
                ])
            #expect(
                try await gateway.send("DELETE", "/v1/sessions", token: guest.token).status == 204)
            #expect(try await list.refresh(guest).answer.code == "link_ended")
        }
        #expect(
            lines.withLock {
                $0.contains { $0.contains("signed out") } && !$0.joined().contains("😀")
            })
    }

    @Test("Removing or demoting a guest leaves the other guests and the invitations")
    func removal() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let invitation = try await list.owner("POST", "/invitations", #"{"role":"editor"}"#)
            let (gil, hal) = (try await list.enter("Gil"), try await list.enter("Hal"))
            #expect(
                try await list.owner("PUT", "/members/\(gil.id)", #"{"role":"owner"}"#).status
                    == 422)
            try await list.owner("PUT", "/members/\(gil.id)", #"{"role":"viewer"}"#)
            #expect(try await list.add("tea", as: list.refresh(gil).token).code == "forbidden")
            #expect(
                try await gateway.send("DELETE", "\(list.path)/members/\(gil.id)", token: hal.token)
                    .code == "forbidden")
            #expect(try await list.owner("DELETE", "/members/\(gil.id)").status == 204)
            #expect(try await gateway.send("GET", list.path, token: gil.token).status >= 400)
            #expect(try await list.add("tea", as: hal.token).status == 201)
            #expect(try await list.enter("Ida").answer.code == "link_expired")
            #expect(
                try await gateway.send("GET", "/v1/invitations/\(invitation.text("token"))").status
                    == 200)
            #expect(gateway.ring.document(.shelfDocument(try #require(UserID(hex: gil.id)))) == nil)
        }
    }

    @Test(
        "A guest stays who they are by any link to the list, and a viewer's link takes nothing away"
    )
    func anotherLink() async throws {
        try await GatewayHarness.run { gateway in
            var list = try await LinkedList(gateway)
            let (first, gil) = (list.link.text("id"), try await list.enter("Gil"))
            list.link = try await list.owner("POST", "/links", #"{"role":"viewer"}"#)
            func comes(_ status: Int) async throws {
                let again = try await list.enter(nil, after: gil)
                #expect(again.id == gil.id && again.username == gil.username)
                #expect(try await list.add("tea", as: again.token).status == status)
                #expect(try await list.names() == [gil.username, "ada"])
            }
            try await comes(201)
            try await list.owner("DELETE", "/links/\(first)")
            try await comes(403)
            list.link = try await list.owner("POST", "/links", #"{"role":"editor"}"#)
            try await comes(201)
            try await list.owner("PUT", "/members/\(gil.id)", #"{"role":"viewer"}"#)
            try await comes(403)
            try await list.owner("DELETE", "/members/\(gil.id)")
            list.link = try await list.owner("POST", "/links", #"{"role":"editor"}"#)
            try await comes(201)
            #expect(try await list.refresh(gil).answer.code == "link_ended")
            let other = try await gateway.groceries(of: list.ada.token)
            list.link = try await gateway.send(
                "POST", "/v1/lists/\(other)/links", #"{"role":"editor"}"#, token: list.ada.token)
            #expect(try await list.enter(nil, after: gil).username == Guest.mark)
        }
    }

    @Test("A viewing guest cannot name the id of an editor's link in their refresh token")
    func forgedPass() async throws {
        try await GatewayHarness.run { gateway in
            var list = try await LinkedList(gateway)
            let editing = try #require(EntryID(hex: list.link.text("id")))
            list.link = try await list.owner("POST", "/links", #"{"role":"viewer"}"#)
            let forger = GuestPasses(.generate())
            var pass = try #require(forger.read(await list.enter("Gil").pass)).pass
            pass.link = editing
            for made in [pass, GuestPass(newFor: editing, of: list.id)] {
                #expect(
                    try await list.enter("Gil", with: forger.text(of: made)).answer.code
                        == "link_ended")
            }
        }
    }

    @Test("Guests are not copied to another list, and go with the last member who has an account")
    func noHeirs() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let guest = try await list.enter("Gil")
            let other = try await gateway.groceries(of: list.ada.token)
            let copied = try await gateway.send(
                "POST", "/v1/lists/\(other)/members", #"{"membersOf":"\#(list.id.hex)"}"#,
                token: list.ada.token)
            #expect(copied.array("members").count == 1)
            let demotion = try await list.owner(
                "PUT", "/members/\(list.ada.user.hex)", #"{"role":"editor"}"#)
            #expect(demotion.code == "last_owner")
            #expect(try await list.owner("DELETE", "/members/\(list.ada.user.hex)").status == 204)
            #expect(gateway.ring.document(list.id)?.list.members.isEmpty == true)
            #expect(try await gateway.send("GET", list.path, token: guest.token).status >= 400)
        }
    }

    @Test("A deleted account's list passes to an account, or is deleted", arguments: [true, false])
    func deletedOwner(hasMember: Bool) async throws {
        try await GatewayHarness.run { gateway in
            gateway.ring.takesReturns(false)
            _ = try await gateway.register("administrator")
            let list = try await LinkedList(gateway)
            let guest = try await list.enter("Gil")
            let bob = try await gateway.register("bob")
            if hasMember {
                let body = #"{"token":"\#(guest.pass)"}"#
                #expect(
                    try await gateway.send("POST", "/v1/links/join", body, token: bob.token).status
                        == 200)
            }
            _ = try await gateway.send(
                "POST", "/v1/deletion", #"{"password":"correct horse"}"#, token: list.ada.token)
            for job in gateway.shelfJobs.jobs.withLock({ $0 })
            where job.name == AccountKeeper.jobName {
                let taken = try #require(
                    Job(id: "1", values: [job.name, job.data, job.options.json]))
                #expect(await gateway.gateway.work(taken) == .completed)
            }
            let stored = try #require(gateway.ring.document(list.id))
            #expect(stored.role(of: bob.user) == (hasMember ? .owner : nil))
            #expect(stored.context.hasDeletionMark == !hasMember)
            gateway.gateway.access.forget(list.id)
            #expect(try await list.add("tea", as: guest.token).status == (hasMember ? 201 : 401))
        }
    }

    @Test("A guest's device pushes items under its own id, and nothing else")
    func pushes() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let (guest, visitor) = (try await list.enter("Gil"), try await list.enter(nil))
            let item = EntryKey(.items, EntryID(high: 1, low: 1))
            func push(
                _ key: EntryKey, _ device: Device, as sender: LinkedList.Guest,
                isReturn: Bool = false
            ) async throws -> SyncStatus? {
                var device = device
                device.edit(
                    list.id, key, [.set(.name, .string("tea"))], now: wallClockMilliseconds())
                var request = device.request([list.id])
                request.documents[0].isReturn = isReturn
                return try await list.status(of: request, as: sender)
            }
            #expect(try await push(item, visitor.device(), as: visitor) == .forbidden)
            for key in [
                EntryKey.head, EntryKey(.members, item.id), EntryKey(.init(rawValue: 9), item.id),
            ] {
                #expect(try await push(key, guest.device(), as: guest) == .forbidden)
            }
            #expect(try await push(item, visitor.device(), as: guest) == .staleReplica)
            #expect(try await push(item, guest.device(), as: guest, isReturn: true) == .invalid)
            #expect(gateway.ring.document(list.id)?.list.items.isEmpty == true)
            #expect(try await push(item, guest.device(), as: guest) == .ok)

            var founder = try guest.device(2)
            let own = DocumentID(ofListBy: founder.caller.user, random: 1)
            founder.found(own, now: 1)
            #expect(try await list.status(of: founder.request([own]), as: guest) == .forbidden)
            let shelf = founder.request([.shelfDocument(founder.caller.user)], kind: .shelf)
            #expect(try await list.status(of: shelf, as: guest) == .forbidden)
        }
    }

    @Test("Guests cannot fill the list's context, and the owner's new device still writes")
    func context() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let guest = try await list.enter("Gil")
            func push(_ device: Device, as sender: LinkedList.Guest) async throws -> SyncStatus? {
                var device = device
                let key = EntryKey(.items, EntryID(dot: Dot(device.replica, 1)))
                device.edit(list.id, key, [.set(.name, .string("tea"))], now: 1)
                return try await list.status(of: device.request([list.id]), as: sender)
            }
            var used = Context()
            for number in 10..<GatewayLimits.guestRangesMax + 10 {
                used.insert(Dot(try guest.device(UInt32(number)).replica, 1))
            }
            _ = await gateway.ring.write(
                Submission(
                    author: .zero, username: "", replica: ReplicaID(rawValue: 0), trace: 0,
                    writes: [
                        .init(
                            document: list.id, delta: Delta(kind: .list, entries: [], loose: used),
                            isLogged: false)
                    ]))
            gateway.gateway.access.forget(list.id)
            #expect(try await push(guest.device(), as: guest) == .invalid)
            let login = try await gateway.send(
                "POST", "/v1/sessions", #"{"username":"ada","password":"correct horse"}"#)
            let ada = LinkedList.Guest(answer: login)
            #expect(try await push(ada.device(), as: ada) == .ok)
        }
    }
}
