import Foundation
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
                ["gateway": -3_600, "ring-router": 86_400, "storage-replica-1": 4],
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
                for name in layout.services {
                    #expect(stack.log(of: name).contains("clock differs") == (clocks[name] != nil))
                }
            }
        }
    }
}
