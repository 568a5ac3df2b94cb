import Bus
import ListCRDT
import Testing

@Suite("The history of what a device has returned")
struct ReturnedHistoryTests {
    @Test("Who returns others' edits has not made them, also if they were the last to edit an item")
    func makers() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await RestoredList(gateway)
            let bob = try await list.member("bob", "editor")
            let backup = list.stored
            try await list.add("tea")
            let rice = try #require(EntryID(hex: try await list.add("rice")))
            var copy = list.restore(backup)
            let replica = ReplicaID(of: bob.user, random: 2)
            let latest = copy.entries[EntryKey(.items, rice)]?.shown.latestStamp?.time ?? 0
            let stamp = Stamp(time: latest + 1, replica: replica)
            _ = copy.edit(
                EntryKey(.items, rice), [.set(.note, .string("brown"))],
                dot: Dot(replica, 1), stamp: stamp)
            _ = copy.edit(
                EntryKey(.items, EntryID(high: 7, low: 7)), [.set(.name, .string("jam"))],
                dot: Dot(replica, 2), stamp: stamp)
            try await list.offer(copy, as: bob)

            let changes = try await list.asAda("GET", "/history").array("changes")
            let told = ["tea", "brown", "jam"].map { value in
                let change = changes.first { $0["to"] as? String == value }
                return ["by", "returnedBy"].compactMap { change?[$0] as? String }
            }
            #expect(told == [["(unknown)", "bob"], ["bob"], ["bob"]])

            let since = #""since":"\#(timeText(stamp.milliseconds - 60_000))""#
            let reverted = try await list.asAda("POST", "/revert", #"{\#(since),"by":"bob"}"#)
            #expect(list.names == ["rice", "tea"] && reverted.json["unknown"] as? Int == 2)
            try await list.asAda("POST", "/revert", "{\(since)}")
            #expect(list.names == [])
        }
    }

    @Test("A returned removal is told and can be taken back")
    func removal() async throws {
        try await GatewayHarness.run { gateway in
            let list = try await RestoredList(gateway)
            let bob = try await list.member("bob", "editor")
            let tea = try await list.add("tea")
            let backup = list.stored
            let since = #"{"since":"\#(timeText(wallClockMilliseconds() - 60_000))"}"#
            try await list.asAda("DELETE", "/items/\(tea)")
            try await list.offer(list.restore(backup), as: bob)

            let latest = try await list.asAda("GET", "/history").array("changes").first
            let told = ["field", "from", "by", "returnedBy"].map { latest?[$0] as? String }
            #expect(list.names == [] && told == ["removed", "tea", "(unknown)", "bob"])
            try await list.asAda("POST", "/revert", since)
            #expect(list.names == ["tea"])
        }
    }

    @Test(
        "A returned deletion is told and can be taken back, also if two may have made it",
        arguments: [false, true])
    func removals(hasOtherRemoved: Bool) async throws {
        try await GatewayHarness.run { gateway in
            let list = try await RestoredList(gateway)
            let bob = try await list.member("bob", "editor")
            let rice = try #require(EntryID(hex: try await list.add("rice")))
            let tea = try #require(EntryID(hex: try await list.add("tea")))
            let backup = list.stored
            let since = #""since":"\#(gateway.ring.nextTime)""#
            var copy = list.restore(backup)
            if hasOtherRemoved {
                let server = ReplicaID(rawValue: .max)
                _ = copy.remove(EntryKey(.items, tea), dot: Dot(server, 1))
            }
            _ = copy.remove(EntryKey(.items, rice), dot: Dot(ReplicaID(of: bob.user, random: 2), 1))
            try await list.offer(copy, as: bob)
            #expect(list.names == (hasOtherRemoved ? [] : ["tea"]))

            let changes = try await list.asAda("GET", "/history").array("changes")
            let told = changes.filter { $0["field"] as? String == "removed" }.map { change in
                ["from", "by"].compactMap { change[$0] as? String }.joined(separator: " ")
            }
            let both = ["rice (unknown)", "tea (unknown)"]
            #expect(told.sorted() == (hasOtherRemoved ? both : ["rice bob"]))

            let reverted = try await list.asAda("POST", "/revert", #"{\#(since),"by":"bob"}"#)
            #expect(reverted.json["unknown"] as? Int == (hasOtherRemoved ? 2 : 0))
            #expect(list.names == (hasOtherRemoved ? [] : ["rice", "tea"]))
            try await list.asAda("POST", "/revert", "{\(since)}")
            #expect(list.names == ["rice", "tea"])
        }
    }
}
