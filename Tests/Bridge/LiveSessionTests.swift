import Bridge
import Bus
import Foundation
import ListCRDT
import Ring
import Testing

@Suite("A live session", .timeLimit(.minutes(1)))
struct LiveSessionTests {
    private static let list = DocumentID(high: 1, low: 1)

    /// A list that Ana owns, as shards answer with it.
    private static func answer(weight: Int = 100) -> ReadResult {
        let dot = Dot(ReplicaID(rawValue: 5), 1)
        var document = Document(kind: .list)
        let delta = document.edit(
            EntryKey(.members, QuietBridge.ana), [.set(.role, .int(Role.owner.rawValue))], dot: dot,
            stamp: Stamp(time: 1 << 16, replica: dot.replica))
        return ReadResult(.found, context: document.context, weight: weight, delta: delta)
    }

    @Test("Who loses a list while the follow is being authorised is not told that they follow it")
    func revokedMeanwhile() async throws {
        let (asked, revoked) = (AsyncSignal(), AsyncSignal())
        let bridge = try QuietBridge { _, _ in
            asked.raise()
            _ = await revoked.wait()
            return Self.answer()
        }
        let session = await bridge.session()
        try await bridge.connectAna(session) { device in
            device.say(#"{"follow":[{"list":"\#(Self.list.hex)"}]}"#)
            _ = await asked.wait()
            let nobody = Access(
                document: Document(kind: .list), context: Self.answer().context,
                asOfMilliseconds: 0)
            #expect(!session.authoriseAgain(Self.list, .found(nobody)))
            revoked.raise()
            device.say(#"{"unfollow":[]}"#)
            #expect(await device.next().contains(#""revoked""#))
            #expect(await device.next() == #"{"unfollowed":[]}"#)
        }
    }

    @Test(
        "Who begins to follow a list gets what they lack, unless the list is so heavy that a sync has to bring it",
        arguments: [(LiveAccess.weightMax, true), (LiveAccess.weightMax + 1, false)])
    func heavy(weight: Int, isBrought: Bool) async throws {
        let bridge = try QuietBridge { _, _ in Self.answer(weight: weight) }
        try await bridge.connectAna(await bridge.session()) { device in
            device.follow(Self.list, since: Context())
            let told = await device.next()
            #expect(told.hasPrefix(#"{"following""#) && told.contains(#""context""#))
            #expect(told.contains(#""delta""#) == isBrought)
        }
    }

    @Test("A replica of an older protocol is told to update", arguments: ["", #","protocol":2"#])
    func outdated(spoken: String) async throws {
        let bridge = try QuietBridge { _, _ in Self.answer() }
        try await bridge.connectAna(await bridge.session()) { device in
            let nothing = Data(Context().encoded()).base64EncodedString()
            device.say(
                #"{"follow":[{"list":"\#(Self.list.hex)","context":"\#(nothing)"\#(spoken)}]}"#)
            #expect(await device.next().hasPrefix(#"{"error":{"code":"update_required""#))
        }
    }

    @Test("It ends with the log-in session whose token it has shown, and with no other")
    func endedSession() async throws {
        let bridge = try QuietBridge()
        try await bridge.connectAna(await bridge.session()) { device in
            bridge.hub.connected.end(UserID(high: 9, low: 9))
            device.say(#"{"unfollow":[]}"#)
            #expect(await device.next() == #"{"unfollowed":[]}"#)
            bridge.hub.connected.end(.zero)
            #expect(await device.next() == "closed 1008")
        }
    }

    @Test("A device for which too much waits is disconnected, and one at the limit gets all of it")
    func overflowing() async throws {
        let bridge = try QuietBridge()
        for (bytes, isKept) in [(LivePending.bytesMax, true), (LivePending.bytesMax + 1, false)] {
            let text = String(repeating: "x", count: bytes)
            let session = await bridge.session()
            session.say(text)
            try await bridge.connect(session) { device in
                let told = await device.next()
                #expect(isKept ? told == text : told == "closed 1013")
            }
        }
    }

    @Test("When too much waits for all devices together, those with little to read stay connected")
    func overflowingTogether() async throws {
        let bridge = try QuietBridge()
        let text = String(repeating: "x", count: LivePending.bytesMax)
        for _ in 0..<(LiveHub.bytesWaitingMax / LivePending.bytesMax) {
            await bridge.session().say(text)
        }
        for (bytes, isKept) in [(LiveHub.bytesSpared, true), (LiveHub.bytesSpared + 1, false)] {
            let session = await bridge.session()
            session.say(String(text.prefix(bytes)))
            try await bridge.connect(session) { device in
                let told = await device.next()
                #expect(isKept ? told.utf8.count == bytes : told == "closed 1013")
            }
        }
    }
}
