import Abuse
import Foundation
import ListCRDT
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("Live updates by Socket.IO")
    struct SocketIOTests {
        /// What the scripts print when the bridge has answered their request to follow a list.
        private struct Answer: Decodable {
            struct Followed: Decodable {
                let role: String
                let delta: Data?
            }

            struct Failure: Decodable {
                let code: String
            }

            let following: [Followed]
            let errors: [Failure]
        }

        private static func answers(_ client: SocketClient) -> [Answer] {
            client.lines.compactMap { line in
                let start = #"["followed","#
                guard line.hasPrefix(start) else { return nil }
                return try? JSONDecoder().decode(
                    Answer.self, from: Data(line.dropFirst(start.count).dropLast().utf8))
            }
        }

        private static func wait(_ client: SocketClient, _ line: String) async throws {
            try await eventually(within: .seconds(30), "\(line), not only \(client.lines)") {
                client.lines.contains(line)
            }
        }

        @Test(
            "Official clients follow a list, hear of changes, get after a lost connection exactly what they missed, and nothing once they are removed",
            .enabled(if: SocketClient.python != nil), arguments: ["follow.py", "follow.cjs"])
        func officialClients(script: String) async throws {
            try await Stack.run { stack in
                let ana = try await Person.registered("ana", at: stack)
                let bob = try await Person.registered("bob", at: stack)
                let list = try await ana.newList("Groceries")
                try await ana.share(list, with: bob)
                _ = try await ana.add("bread", to: list)
                let client = try SocketClient(
                    "Tests/SocketServer/Clients/\(script)", "http://127.0.0.1:\(stack.livePort)",
                    stack.address, bob.token, list)
                try await Self.wait(client, #"["transport","websocket"]"#)
                try await eventually(within: .seconds(30), "\(client.lines)") {
                    Self.answers(client).first?.following.map(\.role) == ["editor"]
                }
                _ = try await ana.add("milk", to: list)
                try await Self.wait(client, #"["change","ana"]"#)
                try await Self.wait(client, #"["read",["bread","milk"]]"#)

                try await stack.end("bridge", SIGKILL)
                for name in ["eggs", "rice"] { _ = try await ana.add(name, to: list) }
                try stack.start("bridge")
                try await stack.awaitReady("bridge")
                try await eventually(within: .seconds(30), "it comes back: \(client.lines)") {
                    Self.answers(client).count == 2
                }
                let missed = try #require(Self.answers(client).last?.following.first?.delta)
                let items = try Delta(decoding: [UInt8](missed)).entries.map {
                    $0.value.versions.last?.fields[.name]
                }
                #expect(Set(items) == [.string("eggs"), .string("rice")] && items.count == 2)

                let removal = try await ana.send("DELETE", "/v1/lists/\(list)/members/\(bob.user)")
                #expect(removal.status == 204)
                try await Self.wait(
                    client, #"["unfollowed",[{"list":"\#(list)","reason":"revoked"}]]"#)
                try await eventually(within: .seconds(30), "it is refused: \(client.lines)") {
                    Self.answers(client).last?.errors.map(\.code) == ["forbidden"]
                }
            }
        }

        @Test(
            "The example shows a list live, also after its token has ended",
            .enabled(if: SocketClient.python != nil))
        func exampleScript() async throws {
            try await Stack.run { stack in
                let ana = try await Person.registered("ana", at: stack)
                let list = try await ana.newList("Groceries")
                _ = try await ana.add("bread", to: list)
                let client = try SocketClient(
                    "Services/Bridge/Examples/list.py", stack.address, ana.name,
                    "a password of ana", list)
                try await Self.wait(client, "bread")
                _ = try await ana.add("milk", to: list)
                try await Self.wait(client, "bread milk")

                // With another key, all access tokens are over at once.
                for name in ["bridge", "gateway"] { try await stack.end(name, SIGTERM) }
                for name in ["signing-key", "signing-key.pub"] {
                    try FileManager.default.removeItem(at: stack.directory.file(name))
                }
                for name in ["gateway", "bridge"] {
                    try stack.start(name)
                    try await stack.awaitReady(name)
                }
                _ = try await stack.larder(
                    ["login", "ana"], as: "ana",
                    environment: ["LARDER_PASSWORD": "a password of ana"])
                try await stack.larder("add", "Groceries", "rice", as: "ana")
                try await Self.wait(client, "bread milk rice")
            }
        }

        private enum Client: Sendable {
            case socket(RawWebSocket)
            case polling(RawPolling)
        }

        @Test(
            "The bridge keeps within its memory with 5,000 clients by each transport",
            arguments: [false, true])
        func crowd(isPolling: Bool) async throws {
            try Crowd.raiseDescriptorLimit()
            try await Stack.run { stack in
                let ana = try await Person.registered("ana", at: stack)
                let list = try await ana.newList("Loud")
                let clients = try await Self.gathered(5_000) {
                    if isPolling {
                        return .polling(
                            try await .following(list, token: ana.token, at: stack))
                    }
                    let socket = try await RawWebSocket.connected(
                        to: stack, token: ana.token, by: .socketIO)
                    await socket.follow([try #require(DocumentID(hex: list))])
                    _ = await socket.arrivals(1)
                    return .socket(socket)
                }
                _ = try await ana.add("milk", to: list)
                try await Self.forEach(clients) { client in
                    switch client {
                    case .socket(let socket):
                        try #require(await socket.changes { !$0.isEmpty }.map(\.by) == ["ana"])
                    case .polling(let polling):
                        try #require(try await polling.change().contains(#""by":"ana""#))
                    }
                }
                let peak = try #require(stack.vitals()["bridge"]?.peakBytes)
                #expect(peak < Vitals.residentBytesMax, "\(peak >> 20) MiB")
            }
        }

        /// One after the other would take longer than the bridge waits for a pong.
        private static func forEach(
            _ clients: [Client], _ body: @escaping @Sendable (Client) async throws -> Void
        ) async throws {
            try await withThrowingTaskGroup(of: Void.self) { group in
                for (place, client) in clients.enumerated() {
                    if place >= 64 { try await group.next() }
                    group.addTask { try await body(client) }
                }
                try await group.waitForAll()
            }
        }

        /// Connects clients, some at a time, while those that are there answer pings.
        private static func gathered(
            _ count: Int, _ connect: @escaping @Sendable () async throws -> Client
        ) async throws -> [Client] {
            let pong = RawWebSocket.frame(.text, Array("3".utf8))
            return try await withThrowingTaskGroup(of: Client.self) { group in
                var clients: [Client] = []
                for _ in 0..<32 { group.addTask(operation: connect) }
                while let client = try await group.next() {
                    clients.append(client)
                    if clients.count <= count - 32 { group.addTask(operation: connect) }
                    guard clients.count % 200 == 0 else { continue }
                    try await forEach(clients) { client in
                        switch client {
                        case .socket(let socket): _ = socket.socket.offer(pong[...])
                        case .polling(let polling): try await polling.stay()
                        }
                    }
                }
                return clients
            }
        }
    }
}
