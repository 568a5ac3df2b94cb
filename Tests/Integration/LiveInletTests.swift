import Abuse
import ListCRDT
import TestStack
import TestSupport
import Testing

extension Integration.LiveTests {
    @Test("Without any setting a bridge takes changes encrypted, and only those that are followed")
    func encrypted() async throws {
        try await Stack.run { stack in
            func value(_ name: String) async -> Double? {
                let lines = await stack.metrics(of: "bridge").split(separator: "\n")
                return lines.first { $0.hasPrefix(name) }?.split(separator: " ").last
                    .flatMap { Double($0) }
            }
            let ana = try await Person.registered("ana", at: stack)
            let (followed, other) = (try await ana.newList("One"), try await ana.newList("Two"))
            let device = try await RawWebSocket.connected(to: stack, token: ana.token)
            await device.follow([try #require(DocumentID(hex: followed))])
            #expect(await device.arrivals(1).count == 1)
            try await eventually(within: .seconds(30), "a change arrives") {
                _ = try await ana.add("milk \(UInt32.random(in: 0...(.max)))", to: other)
                _ = try await ana.add("eggs \(UInt32.random(in: 0...(.max)))", to: followed)
                return await !device.changes(within: .seconds(1)) { !$0.isEmpty }.isEmpty
            }
            #expect(await value("larder_live_changes_encrypted") == 1)
            try await eventually("all that has arrived was passed on") {
                await value("larder_live_changes_received_total")
                    == value("larder_live_changes_passed_total")
            }
        }
    }
}
