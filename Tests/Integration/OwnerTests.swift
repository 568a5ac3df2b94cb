import ListCRDT
import SyncProtocol
import TestStack
import TestSupport
import Testing

extension Integration.OnSharedStack {
    @Suite("Owners")
    struct OwnerTests {
        @Test("Of two who leave or step down at once, one stays")
        func atOnce() async throws {
            try await SharedStack.run { stack, names in
                let ana = try await Person.registered(names.ana, at: stack)
                let bob = try await Person.registered(names.bob, at: stack)
                let carl = try await Person.registered(names.carl, at: stack)
                for round in 0..<6 {
                    let list = try await ana.newList("list \(round)")
                    try await ana.share(list, with: bob, as: "owner")
                    try await ana.share(list, with: carl)
                    let path = "/v1/lists/\(list)/members"
                    async let first = ana.send("DELETE", "\(path)/\(ana.user)")
                    async let second =
                        round % 2 == 0
                        ? bob.send("DELETE", "\(path)/\(bob.user)")
                        : bob.send("PUT", "\(path)/\(bob.user)", ["role": "viewer"])
                    let codes = try await [first, second].compactMap(\.errorCode)
                    #expect(codes == ["last_owner"])
                    let members = try await carl.send("GET", path).json["members"]
                    let roles = (members as? [[String: Any]] ?? []).map { $0["role"] as? String }
                    #expect(roles.count { $0 == "owner" } == 1)
                }
            }
        }

        @Test("The command line reports no success for edits that an owner has forbidden since")
        func demoted() async throws {
            try await SharedStack.run { stack, names in
                try await stack.sharedList("Party", of: names)
                try await stack.settle(names.ana, names.bob)
                try await stack.larder("add", "Party", "cake", "--offline", as: names.bob)
                let (ana, bob) = (
                    try await Person.loggedIn(names.ana, at: stack),
                    try await Person.loggedIn(names.bob, at: stack)
                )
                let lists = try await ana.send("GET", "/v1/lists").json["lists"] as? [[String: Any]]
                let list = try #require(lists?.first?["id"] as? String)
                let path = "/v1/lists/\(list)/members/\(bob.user)"
                #expect(try await ana.send("PUT", path, ["role": "viewer"]).status == 200)
                try await eventually("the gateway knows") {
                    var device = RawDevice(list: try #require(DocumentID(hex: list)), of: bob.id)
                    _ = device.edit(.head, [.set(.name, .string("Party"))], now: 1)
                    return try await bob.sync(&device) == .forbidden
                }
                let sync = try await stack.larder("sync", as: names.bob)
                #expect(sync.status == 1, "\(sync)")
                #expect((sync.output + sync.errors).contains("1 not accepted"), "\(sync)")
                #expect(try await ana.items(of: list).isEmpty)
            }
        }
    }
}
