import Abuse
import Foundation
import ListCRDT
import SyncProtocol
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("Servers whose clocks are wrong")
    struct ClockTests {
        @Test(
            "Edits are saved and read however the clocks differ, and the log says that they do",
            arguments: [
                ["gateway": -4],
                [
                    "gateway": -3_600, "ring-router": 86_400, "storage-replica-1": 4,
                    "bridge": 3_600,
                ],
                ["gateway": 86_400, "ring-router": -86_400, "storage-replica-1": 3_600],
            ])
        func apart(clocks: [String: Int]) async throws {
            var layout = Stack.Layout()
            (layout.workers, layout.clocks) = (1, clocks)
            try await Stack.run(layout) { stack in
                let ana = try await Person.registered("ana", at: stack)
                let list = try await ana.newList("Groceries")
                #expect(try await ana.add("milk", to: list).status == 201)
                #expect(try await ana.items(of: list) == ["milk"])
                _ = try await RawWebSocket.connected(to: stack, token: ana.token)
                #expect(try await stack.larder("users", "--as-operator").status == 0)
                for name in layout.services {
                    #expect(stack.log(of: name).contains("clock differs") == (clocks[name] != nil))
                }
            }
        }

        @Test("A list that was edited while the gateway was a day ahead takes devices' edits")
        func corrected() async throws {
            var layout = Stack.Layout()
            (layout.workers, layout.clocks) = (1, ["gateway": 86_400])
            try await Stack.run(layout) { stack in
                try await stack.register("ana")
                let bob = try await Person.registered("bob", at: stack)
                let list = try await bob.newList("Groceries")
                _ = try await bob.add("milk", to: list)
                let invitation = try await bob.send(
                    "POST", "/v1/lists/\(list)/invitations", ["role": "editor"])
                let token = try #require(invitation.json["token"] as? String)
                #expect(try await stack.larder("join", "--", token, as: "ana").status == 0)

                try stack.setClock(of: "gateway", secondsAhead: 0)
                try await eventually("the gateway has the right time") {
                    let answer = try await HTTP.send(
                        "POST", "\(stack.address)/v1/sync", token: bob.token,
                        bytes: SyncRequest(replica: ReplicaID(rawValue: 1), documents: [])
                            .encoded(),
                        headers: ["Content-Type": SyncFormat.mediaType])
                    let time = try SyncResponse(decoding: [UInt8](answer.body))
                        .serverTimeMilliseconds
                    return Double(time) / 1_000 < Date().timeIntervalSince1970 + 60
                }
                try await stack.larder("check", "Groceries", "milk", "--offline", as: "ana")
                try await stack.larder("add", "Groceries", "bread", "--offline", as: "ana")
                let sync = try await stack.larder("sync", as: "ana")
                #expect(sync.status == 0 && sync.output.contains("0 waiting"), "\(sync)")
                #expect(
                    try await stack.larder("status", as: "ana").output.contains("nothing waits"))

                let again = try await Person.loggedIn("bob", at: stack)
                let other = try #require(DocumentID(hex: try await again.newList("Tools")))
                var device = RawDevice(list: other, of: again.id)
                #expect(try await again.sync(&device) == .ok)
                let stamp = try #require(device.document.asDelta.latestStamp)
                #expect(Double(stamp.milliseconds) / 1_000 < Date().timeIntervalSince1970 + 60)
            }
        }
    }
}
