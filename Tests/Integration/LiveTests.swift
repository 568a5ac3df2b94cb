import Abuse
import Accounts
import Foundation
import ListCRDT
import SyncProtocol
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("Live updates")
    struct LiveTests {
        /// The number of edits by each of two people, 10 kB each. Together their updates must
        /// exceed what the system buffers for a connection that is not read (at most 4 MB; an
        /// update has 24 kB), and stay below what the bridge queues for one (2 MiB).
        private static let rounds = 100

        @Test(
            "A device that reads slowly is told what waits in few changes, and of each person's as theirs",
            arguments: RawWebSocket.Dialect.allCases)
        func slowReader(by dialect: RawWebSocket.Dialect) async throws {
            try await Stack.run { stack in
                let ana = try await Person.registered("ana", at: stack)
                let bob = try await Person.registered("bob", at: stack)
                let id = try await ana.newList("Loud")
                let list = try #require(DocumentID(hex: id))
                try await ana.share(id, with: bob)
                let slow = try await RawWebSocket.connected(
                    to: stack, token: ana.token, receiveBytes: 4_096, by: dialect)
                await slow.follow([list])
                #expect(await slow.arrivals(1).count == 1)

                // The device does not read now, so what its connection cannot take waits in the
                // bridge.
                let note = String(repeating: "loud ", count: 2_000)
                var devices = [ana, bob].map { ($0, RawDevice(list: list, of: $0.id)) }
                for _ in 0..<Self.rounds {
                    for index in devices.indices {
                        let changes = [FieldChange.set(.note, .string(note))]
                        try await edit(&devices[index].1, as: devices[index].0, changes, at: stack)
                    }
                }
                let wanted = Context(
                    devices.flatMap { _, device in
                        (1...device.counter).map { Dot(device.replica, $0) }
                    })
                let told = await slow.changes { wanted.isSubset(of: $0) }

                let heard = told.reduce(into: Context()) { $0.formUnion($1.delta.context) }
                #expect(wanted.isSubset(of: heard))
                #expect(told.count < 2 * Self.rounds, "some were joined")
                for (person, device) in devices {
                    let theirs = told.filter { $0.by == person.name }
                    #expect(!theirs.isEmpty)
                    for change in theirs {
                        #expect(
                            change.delta.context.ranges.allSatisfy { $0.replica == device.replica },
                            "\(change.by)")
                    }
                }
            }
        }

        @Test(
            "Who tries to follow another's shelf takes nothing from its owner, who goes on hearing of it"
        )
        func followedShelf() async throws {
            try await Stack.run { stack in
                let ana = try await Person.registered("ana", at: stack)
                let eve = try await Person.registered("eve", at: stack)
                _ = try await ana.newList("Groceries")
                let shelf = DocumentID.shelfDocument(ana.id)
                let owner = try await RawWebSocket.connected(to: stack, token: ana.token)
                await owner.follow([shelf])
                #expect(await owner.arrivals(1).count == 1)
                let stranger = try await RawWebSocket.connected(to: stack, token: eve.token)
                await stranger.follow([shelf])
                #expect(await RawWebSocket.errors(stranger.arrivals(1)) == ["forbidden"])

                // Every 20 s the bridge checks who may still follow.
                let told = await owner.socket.read(within: .seconds(40)) { bytes in
                    ["digest", "unfollowed"].contains {
                        bytes.firstRange(of: Array($0.utf8)) != nil
                    }
                }
                #expect(told.bytes.firstRange(of: Array("digest".utf8)) != nil)
                _ = try await ana.newList("Party")
                #expect(await owner.changes { !$0.isEmpty }.first?.by == "ana")
            }
        }

        @Test("Whoever follows a list is sent what they lack, unless it is heavy: then they sync")
        func heavyList() async throws {
            try await Stack.run { stack in
                let ana = try await Person.registered("ana", at: stack)
                let nothing = Data(Context().encoded()).base64EncodedString()
                for isHeavy in [false, true] {
                    let id = try await ana.newList("List")
                    var device = RawDevice(list: try #require(DocumentID(hex: id)), of: ana.id)
                    // The text goes into fields that this version does not know, which have no
                    // shorter limit.
                    let text = String(repeating: "x", count: isHeavy ? 60_000 : 60)
                    let changes = (90..<100).map {
                        FieldChange.set(Field(rawValue: $0), .string(text))
                    }
                    for _ in 0..<2 { try await edit(&device, as: ana, changes, at: stack) }
                    let live = try await RawWebSocket.connected(to: stack, token: ana.token)
                    let replica =
                        #""context":"\#(nothing)","protocol":\#(SyncFormat.protocolNumber)"#
                    await live.say(#"{"follow":[{"list":"\#(id)",\#(replica)}]}"#)
                    guard case .text(let told) = await live.arrivals(1).first else {
                        Issue.record("nothing is said")
                        return
                    }
                    #expect(told.hasPrefix(#"{"following""#) && told.contains(id))
                    #expect(told.contains(#""delta""#) != isHeavy)
                }
            }
        }

        private func edit(
            _ device: inout RawDevice, as person: Person, _ changes: [FieldChange], at stack: Stack
        ) async throws {
            device.edit(
                device.nextItem, [.set(.name, .string("x"))] + changes, now: currentMilliseconds())
            let pushed = device.pending
            let answer = try await person.sync(device.request().encoded(), at: stack)
            let part = try #require(try SyncResponse(decoding: answer?.body ?? []).documents.first)
            let isTaken = device.take(part, pushed: pushed)
            #expect(isTaken, "\(part.status)")
        }
    }
}
