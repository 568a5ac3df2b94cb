import Bridge
import Bus
import ListCRDT
import Ring
import SocketIO
import Testing

/// The device's end of a connection by Socket.IO.
private struct SocketDevice {
    private let inbound = AsyncStream.makeStream(of: EngineMessage.self)
    private let outbound = AsyncStream.makeStream(of: String.self)

    var line: SocketLine {
        let (messages, told) = (inbound.stream, outbound.continuation)
        let tell: @Sendable ([EngineMessage]) -> Void = { messages in
            for case .text(let text) in messages { told.yield(text) }
        }
        return SocketLine(
            next: {
                for await message in messages { return message }
                return nil
            }, send: tell,
            close: { messages in
                tell(messages)
                told.yield("closed")
            })
    }

    func say(_ text: String) { inbound.continuation.yield(.text(text)) }

    func leave() { inbound.continuation.finish() }

    func next() async -> String {
        for await text in outbound.stream { return text }
        return "ended"
    }
}

@Suite("A live session by Socket.IO", .timeLimit(.minutes(1)))
struct SocketLineTests {
    private static let list = DocumentID(high: 1, low: 1)

    private func connect(_ bridge: QuietBridge, _ body: (SocketDevice) async throws -> Void)
        async throws
    {
        let device = SocketDevice()
        let session = await bridge.session(.socketIO)
        async let life: Void = session.run(device.line)
        try await body(device)
        device.leave()
        await life
    }

    @Test(
        "What the plain protocol says in objects are events, and answers to those who ask for one")
    func events() async throws {
        let bridge = try QuietBridge()
        let token = try await bridge.token()
        try await connect(bridge) { device in
            device.say(#"0{"token":"\#(token)"}"#)
            #expect(await device.next().wholeMatch(of: /0{"sid":"\w+"}/) != nil)
            #expect(await device.next().hasPrefix(#"2["ready",{""#))
            device.say(#"27["token","\#(token)"]"#)
            #expect(await device.next().hasPrefix(#"37[{"expiresAt":""#))

            device.say(#"2["unfollow",[]]"#)
            #expect(await device.next() == #"2["unfollowed",[]]"#)
            device.say(#"28["unfollow",[]]"#)
            #expect(await device.next() == #"38[{"unfollowed":[]}]"#)
            device.say(#"29["open",[]]"#)
            #expect(await device.next() == "39[{}]")

            let follow = #"["follow",[{"list":"\#(Self.list.hex)"},{"list":"x"}]]"#
            device.say("2" + follow)
            let told = [await device.next(), await device.next()]
            #expect(told.allSatisfy { $0.hasPrefix(#"2["error",{"#) })
            device.say("210" + follow)
            let answer = await device.next()
            #expect(answer.hasPrefix("310[{") && answer.contains(#""following":[]"#))
            #expect(answer.contains(#""not_reachable""#) && answer.contains(#""malformed""#))

            for wrong in [#"["nothing",1]"#, #"["open",{"a":1}]"#, #"["open"]"#] {
                device.say("211" + wrong)
                #expect(await device.next().hasPrefix(#"311[{"error":{"#), "\(wrong)")
            }
            device.say("0/other,")
            #expect(await device.next() == #"4/other,{"message":"Invalid namespace"}"#)
        }
    }

    @Test("A malformed or unknown event is told the right form, also if it asks for no answer")
    func wrongEvents() async throws {
        let bridge = try QuietBridge()
        let token = try await bridge.token()
        try await connect(bridge) { device in
            device.say(#"0{"token":"\#(token)"}"#)
            _ = [await device.next(), await device.next()]
            for (wrong, form) in [
                (#"["follow","abc"]"#, "follow takes an array of objects"),
                (#"["open"]"#, "open takes an array of the ids"),
                (#"["token",{"token":"a"}]"#, "token takes the token as a string"),
                (#"["subscribe",[]]"#, "The events are token, follow"),
            ] {
                device.say("2" + wrong)
                let told = await device.next()
                #expect(told.hasPrefix(#"2["error",{"#) && told.contains(form), "\(told)")
            }
        }
    }

    @Test("Who leaves the namespace is logged out, and can join again on that connection")
    func leaving() async throws {
        let bridge = try QuietBridge()
        let token = try await bridge.token()
        try await connect(bridge) { device in
            for _ in 1...2 {
                device.say(#"0{"token":"\#(token)"}"#)
                #expect(await device.next().hasPrefix(#"0{"sid":"#))
                #expect(await device.next().hasPrefix(#"2["ready","#))
                device.say("1")
                device.say("0/other,")
                #expect(await device.next().hasPrefix("4/other,"))
            }
            device.say(#"0{"token":"wrong"}"#)
            #expect(await device.next() == #"4{"message":"the token is not valid"}"#)
        }
    }

    @Test("Who cannot come back with the same token is refused; others only lose the connection")
    func endings() async throws {
        let bridge = try QuietBridge()
        for (auth, end) in [
            ("", #"4{"message":"the token is not valid"}"#),
            (#"{"token":1}"#, #"4{"message":"the token is not valid"}"#),
            (#"{"token":"\#(try await bridge.token(age: .seconds(7_200)))"}"#, "closed"),
        ] {
            try await connect(bridge) { device in
                device.say("0" + auth)
                #expect(await device.next() == end)
            }
        }
        let token = try await bridge.token()
        try await connect(bridge) { device in
            device.say(#"0{"token":"\#(token)"}"#)
            _ = (await device.next(), await device.next())
            bridge.hub.connected.end(.zero)
            #expect(await device.next() == "1")
            #expect(await device.next() == "closed")
        }
    }

    @Test("A change is told as an event, and to a slow reader joined with others")
    func joined() {
        var pending = LivePending(.socketIO)
        for counter in 1...3 as ClosedRange<UInt64> {
            let change = JoinedChangesTests.change(JoinedChangesTests.ana, counter)
            pending.add(change, ChangeText(change), size: 10)
        }
        let told = pending.take()
        #expect(told.count == 1 && told[0].hasPrefix(#"2["change",{""#) && told[0].hasSuffix("}]"))
        #expect(told[0].matches(of: /"field":"name"/).count == 3)
    }
}
