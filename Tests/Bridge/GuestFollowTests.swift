import Accounts
import Bridge
import Foundation
import ListCRDT
import Ring
import Testing

@Suite("What a bridge sends to a guest", .timeLimit(.minutes(1)))
struct GuestFollowTests {
    private static let list = DocumentID(high: 5, low: 5)
    private static let link = EntryID(high: 6, low: 6)
    private static let guest = Guest(
        list: list, link: link, host: QuietBridge.ana, username: Guest.mark)

    /// The nth operation is made at the time n.
    private struct History {
        var document = Document(kind: .list)

        mutating func set(_ key: EntryKey, _ changes: [FieldChange]) -> LiveChange {
            let dot = Dot(ReplicaID(rawValue: 5), document.context.dotCount + 1)
            let stamp = Stamp(time: dot.counter << 16, replica: dot.replica)
            return LiveChange(
                document: list, author: QuietBridge.ana, username: "ana",
                atMilliseconds: dot.counter, trace: 1,
                delta: document.editCounting(key, changes, dot: dot, stamp: stamp))
        }
    }

    @Test("Neither a follow, a delayed change nor an edit of a product tells of the past")
    func past() async throws {
        let product = EntryKey(.products, EntryID(high: 1, low: 1))
        let item = EntryKey(.items, EntryID(high: 1, low: 2))
        var history = History()
        _ = history.set(.head, [.set(.name, .string("Party"))])
        _ = history.set(product, [.set(.name, .string("secret"))])
        let delayed = history.set(item, [.set(.name, .string("secret"))])
        _ = history.set(item, [.set(.name, .string("crisps"))])
        let link = ListLink(
            id: Self.link, role: .viewer, maker: QuietBridge.ana, createdMilliseconds: 5,
            expiresMilliseconds: nil)
        _ = history.set(EntryKey(.members, Self.link), link.changes)
        let stored = history.document
        let bridge = try QuietBridge { id, question in
            guard id == Self.list else { return ReadResult(.found) }
            // The log has the item as it was added.
            let isOfLog = question.what == .missing(since: stored.context.subtracting(delayed.dots))
            return ReadResult(
                .found, context: stored.context, delta: isOfLog ? delayed.delta : stored.asDelta)
        }
        async let _ = bridge.hub.runChecks()
        let token = try await bridge.token(of: Self.guest)
        try await bridge.connect(await bridge.session()) { device in
            device.say(#"{"token":"\#(token)"}"#)
            _ = await device.next()
            for context in [Context(), stored.context.subtracting(delayed.dots)] {
                device.follow(Self.list, since: context)
                let names = try Self.names(in: await device.next())
                #expect(names == (context.isEmpty ? ["Party", "crisps"] : []))
            }
            bridge.hub.pass(delayed.frames)
            bridge.hub.pass(history.set(product, [.set(.hidden, .bool(true))]).frames)
            let tea = EntryKey(.items, EntryID(high: 1, low: 3))
            bridge.hub.pass(history.set(tea, [.set(.name, .string("tea"))]).frames)
            let names = try Self.names(in: await device.next())
            #expect(names == ["tea"])
        }
    }

    @Test("No frame has an item that left before the link, also if its entry is written again")
    func left() async throws {
        let item = EntryKey(.items, EntryID(high: 1, low: 2))
        var history = History()
        _ = history.set(item, [.set(.name, .string("secret"))])
        _ = history.set(item, [.set(.list, .string(DocumentID(high: 7, low: 7).hex))])
        let link = ListLink(
            id: Self.link, role: .viewer, maker: QuietBridge.ana, createdMilliseconds: 3,
            expiresMilliseconds: nil)
        _ = history.set(EntryKey(.members, Self.link), link.changes)
        let stored = history.document
        let bridge = try QuietBridge { id, _ in
            id == Self.list
                ? ReadResult(.found, context: stored.context, delta: stored.asDelta)
                : ReadResult(.found)
        }
        async let _ = bridge.hub.runChecks()
        let token = try await bridge.token(of: Self.guest)
        try await bridge.connect(await bridge.session()) { device in
            device.say(#"{"token":"\#(token)"}"#)
            _ = await device.next()
            device.say(#"{"follow":[{"list":"\#(Self.list.hex)","items":true}]}"#)
            _ = await device.next()
            let copy = await device.next()
            #expect(copy.hasPrefix(#"{"items""#) && !copy.contains(item.id.hex), "\(copy)")

            bridge.hub.pass(history.set(item, [.set(.carried, .int(1)), .countsNoEdit]).frames)
            let tea = EntryKey(.items, EntryID(high: 1, low: 3))
            bridge.hub.pass(history.set(tea, [.set(.name, .string("tea"))]).frames)
            var names: [String] = []
            while names.isEmpty { names = try Self.names(in: await device.next()) }
            #expect(names == ["tea"])
        }
    }

    @Test("An older item that leaves with its recipe goes at once, and its entry comes later")
    func withdrawn() async throws {
        let item = EntryKey(.items, EntryID(high: 1, low: 2))
        var history = History()
        _ = history.set(item, [.set(.name, .string("herb"))])
        let link = ListLink(
            id: Self.link, role: .viewer, maker: QuietBridge.ana, createdMilliseconds: 2,
            expiresMilliseconds: nil)
        _ = history.set(EntryKey(.members, Self.link), link.changes)
        var copy = history.document
        let user = UserID(high: 9 << 32, low: 1)
        let view = try #require(GuestView(of: user, guest: Self.guest, in: copy))
        let change = history.set(item, [.set(.withdrawn, .bool(true)), .countsNoEdit])
        guard case .part(let part) = view.passing(change) else {
            Issue.record("The guest gets all of it, or nothing")
            return
        }
        #expect(part.delta.entries.allSatisfy { $0.value.versions.isEmpty })
        copy.merge(try Delta(decoding: part.delta.encoded()))
        #expect(copy.entry(item) == nil)

        let stored = history.document
        let missing = await GuestView.readMissing(
            since: copy.context, for: user, guest: Self.guest
        ) { _ in ReadResult(.found, context: stored.context, delta: stored.asDelta) }
        copy.merge(try #require(missing.delta))
        #expect(copy == stored)
    }

    @Test("No change is sent after the link has expired")
    func expiry() async throws {
        var history = History()
        _ = history.set(.head, [.set(.name, .string("Party"))])
        let expiry = Date.now + 3
        let link = ListLink(
            id: Self.link, role: .viewer, maker: QuietBridge.ana, createdMilliseconds: 1,
            expiresMilliseconds: UInt64(expiry.timeIntervalSince1970 * 1_000))
        _ = history.set(EntryKey(.members, Self.link), link.changes)
        let stored = history.document
        let bridge = try QuietBridge { id, _ in
            id == Self.list
                ? ReadResult(.found, context: stored.context, delta: stored.asDelta)
                : ReadResult(.found)
        }
        async let _ = bridge.hub.runChecks()
        let token = try await bridge.token(of: Self.guest)
        try await bridge.connect(await bridge.session()) { device in
            device.say(#"{"token":"\#(token)"}"#)
            _ = await device.next()
            device.say(#"{"follow":[{"list":"\#(Self.list.hex)"}]}"#)
            _ = await device.next()
            try await Task.sleep(for: .seconds(expiry.timeIntervalSinceNow + 0.01))
            let tea = EntryKey(.items, EntryID(high: 1, low: 3))
            bridge.hub.pass(history.set(tea, [.set(.name, .string("tea"))]).frames)
            let told = await device.next()
            #expect(!told.contains("delta"), "\(told)")
        }
    }

    /// The names in the delta of a message.
    private static func names(in message: String) throws -> [String] {
        let text = try #require(message.firstMatch(of: /"delta":"([^"]*)"/), "\(message)").1
        let bytes = try #require(Data(base64Encoded: text.filter { $0 != "\\" }))
        let versions = try Delta(decoding: Array(bytes)).entries.flatMap(\.value.versions)
        return versions.compactMap { $0.fields[.name]?.text }
    }
}
