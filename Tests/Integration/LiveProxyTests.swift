import Abuse
import Foundation
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("Live connections through the gateway")
    struct LiveProxyTests {
        @Test(
            "A poll stays with its bridge, a dead bridge is passed over, and a stop waits for none")
        func bridges() async throws {
            var layout = Stack.Layout()
            layout.bridges = 2
            try await Stack.run(layout) { stack in
                let ana = try await Person.registered("ana", at: stack)
                let engine = "\(stack.address)/socket.io/?EIO=4&transport=polling"
                var names: Set<Substring> = []
                for _ in 0..<24 {
                    let opened = try await HTTP.send("GET", engine).body.dropFirst()
                    let handshake = try JSONSerialization.jsonObject(with: opened) as? [String: Any]
                    let id = try #require(handshake?["sid"] as? String)
                    names.insert(id.prefix { $0 != "." })
                    let hello = Array(#"40{"token":"\#(ana.token)"}"#.utf8)
                    let session = "\(engine)&sid=\(id)"
                    #expect(try await HTTP.send("POST", session, bytes: hello).status == 200)
                    #expect(try await HTTP.send("GET", session).body.starts(with: "40{".utf8))
                }
                #expect(names.count == 2)
                #expect(try await HTTP.send("GET", "\(engine)&sid=unknown").status == 400)

                try await stack.end("bridge-2", SIGKILL)
                var held: [RawWebSocket] = []
                for _ in 0..<8 {
                    held.append(
                        try await .connected(to: stack, bridge: "gateway", token: ana.token))
                }
                let took = try await ContinuousClock().measure {
                    try await stack.end("gateway", SIGTERM)
                }
                #expect(took < .seconds(15), "the time to shut down is 20 s")
                for live in held { #expect(await live.socket.read(within: .seconds(5)).hasEnded) }

                try stack.start("gateway")
                try await stack.awaitReady("gateway")
                let last = try await RawWebSocket.connected(
                    to: stack, bridge: "gateway", token: ana.token)
                try await stack.end("bridge", SIGKILL)
                #expect(await last.socket.read(within: .seconds(5)).hasEnded)
                #expect(try await HTTP.send("GET", engine).errorCode == "unavailable")
            }
        }
    }
}
