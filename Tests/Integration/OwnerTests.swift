import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("Owners")
    struct OwnerTests {
        @Test("Of two who leave or step down at once, one stays")
        func atOnce() async throws {
            try await Stack.run { stack in
                let ana = try await Person.registered("ana", at: stack)
                let bob = try await Person.registered("bob", at: stack)
                let carl = try await Person.registered("carl", at: stack)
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
    }
}
