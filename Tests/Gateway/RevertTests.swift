import Foundation
import GatewayHTTP
import ListCRDT
import SyncProtocol
import TestSupport
import Testing

/// What people see of a list.
private func content(_ list: Any?) throws -> String {
    let list = try #require(list as? [String: Any])
    let fields = [
        "id", "text", "checked", "note", "category", "due", "repeat", "assignee", "shops",
        "amounts",
    ]
    let rows = (list["rows"] as? [[String: Any]] ?? []).map {
        $0.filter { fields.contains($0.key) }
    }
    return try jsonText([list["name"] ?? "", list["shops"] ?? "", rows])
}

extension LinkedList {
    fileprivate var itemNames: [String] { gateway.ring.document(id)?.list.items.map(\.name) ?? [] }

    fileprivate func revert(_ fields: [String: String]) async throws -> GatewayHarness.Answer {
        try await owner("POST", "/revert", jsonText(fields))
    }

    fileprivate func push(_ device: inout Device, as token: String) async throws {
        let answer = try await gateway.send(
            "POST", "/v1/sync", token: token, type: SyncFormat.mediaType,
            bytes: device.request([id]).encoded())
        #expect(try SyncResponse(decoding: Array(answer.body)).documents.first?.status == .ok)
        device.forgetPushed()
    }

    /// Ada's device, which has added these items and is in sync.
    fileprivate func device(adding names: [String]) async throws -> Device {
        var device = Device(Caller(user: ada.user, username: "ada"), replica: 5)
        device.documents[id] = gateway.ring.document(id)
        for (index, name) in names.enumerated() {
            device.edit(id, key(index), [.set(.name, .string(name))], now: 1)
        }
        try await push(&device, as: ada.token)
        return device
    }

    fileprivate func key(_ index: Int) -> EntryKey {
        EntryKey(.items, EntryID(high: 1, low: UInt64(index)))
    }
}

@Suite("Putting a list back")
struct RevertTests {
    @Test(
        "A guest's damage is taken back, and a member's offline edits stay", arguments: [50, 700],
        [false, true])
    func guest(count: Int, isSyncedBefore: Bool) async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let names = (0..<count + 3).map { "no\($0)" }
            var member = try await list.device(adding: names.dropLast(3))
            let (since, guest) = (gateway.ring.nextTime, try await list.enter("Gil"))
            var phone = try guest.device()
            phone.documents = member.documents
            for index in 0..<count {
                phone.edit(list.id, list.key(index), [.set(.name, .string("x"))], now: 2)
                if index == count / 2 { try await list.push(&phone, as: guest.token) }
                if index % 4 == 0 { phone.edit(list.id, list.key(index), [.removal], now: 2) }
                // As an unsent removal of 0.6.0 does.
                if index % 4 == 2 { phone.remove(list.id, list.key(index)) }
            }
            try await list.push(&phone, as: guest.token)
            // The member has seen the damage before going offline.
            member.documents[list.id] = gateway.ring.document(list.id)
            member.edit(list.id, list.key(1), [.set(.note, .string("mine"))], now: 3)
            for index in count..<count + 3 {
                member.edit(list.id, list.key(index), [.set(.name, .string(names[index]))], now: 3)
            }
            if isSyncedBefore { try await list.push(&member, as: list.ada.token) }
            try await list.owner("DELETE", "/links/\(list.link.text("id"))")

            let answer = try await list.revert([
                "since": since, "by": count == 50 ? "Gil" : list.link.text("id"),
            ])
            #expect((answer.json["restored"] as? [String])?.count == count / 2, "\(answer.error)")
            try await list.push(&member, as: list.ada.token)
            #expect(list.itemNames == names)
            #expect(gateway.ring.document(list.id)?.item(list.key(1).id)?.note == "mine")
        }
    }

    @Test(
        "The preview and the result are the list as it was, and undo and redo work",
        arguments: SeededRandom.some(8))
    func anyHistory(seed: SeededRandom) async throws {
        try await GatewayHarness.run { gateway in
            var random = seed
            let list = try await LinkedList(gateway)
            try await list.editRandomly(20, &random)
            let (since, earlier) = (
                gateway.ring.nextTime, try content(await list.owner("GET").json)
            )
            try await list.editRandomly(25, &random)
            let later = try content(await list.owner("GET").json)
            #expect(
                try content(await list.owner("GET", "/revert?since=\(since)").json["list"])
                    == earlier, "\(seed)")
            var request = ["since": since]
            for wanted in [earlier, later, earlier] {
                request = ["undo": try await list.revert(request).text("undo")]
                #expect(try content(await list.owner("GET").json) == wanted, "\(seed)")
            }
            #expect(try await list.revert(["since": since]).json["edits"] as? Int == 0, "\(seed)")
        }
    }

    @Test("What others have taken stays, and the answer names amounts and shops")
    func counts() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let pears =
                "/items/"
                + (try await list.owner("POST", "/items", #"{"text":"6 pears"}"#).text("id"))
            let (since, guest) = (gateway.ring.nextTime, try await list.enter("Gil").token)
            for token in [guest, list.ada.token, guest, list.ada.token] {
                _ = try await gateway.send(
                    "PATCH", list.path + pears, #"{"acquire":1}"#, token: token)
            }
            _ = try await gateway.send(
                "POST", list.path + "/shops", #"{"name":"Kiosk"}"#, token: guest)
            let answer = try await list.revert(["since": since, "by": "Gil"]).json
            #expect(
                answer["changed"] as? [String] == ["6 pears"]
                    && answer["removed"] as? [String] == ["Kiosk"])
            #expect(gateway.ring.document(list.id)?.list.items.first?.quantity?.acquired == 2)
        }
    }

    @Test("What arrives after the preview stays, and a refused request changes nothing")
    func limits() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await LinkedList(gateway)
            let (since, guest) = (gateway.ring.nextTime, try await list.enter("Gil"))
            _ = try await list.add("junk", as: guest.token)
            let preview =
                try await list.owner("GET", "/revert?since=\(since)").json["list"] as? [String: Any]
            _ = try await list.add("tea", as: list.ada.token)
            for bad in [[:], ["since": "noon"], ["since": since, "by": "nobody"], ["undo": "?"]] {
                #expect(try await list.revert(bad).code == "invalid_field", "\(bad)")
            }
            let bob = try await gateway.register("bob").token
            _ = try await gateway.send(
                "POST", "/v1/links/join", jsonText(["token": list.link.text("token")]), token: bob)
            for token in [guest.token, bob] {
                #expect(
                    try await gateway.send(
                        "GET", list.path + "/revert?since=\(since)", token: token
                    ).status == 403)
                #expect(
                    try await gateway.send(
                        "POST", list.path + "/revert", jsonText(["since": since]), token: token
                    ).status == 403)
            }
            #expect(list.itemNames == ["junk", "tea"])
            _ = try await list.revert([
                "since": since, "version": preview?["version"] as? String ?? "",
            ])
            #expect(list.itemNames == ["tea"])
        }
    }
}
