internal import Foundation
internal import Synchronization
package import TestStack
internal import TestSupport

/// A client of Socket.IO that only knows HTTP polling.
package final class RawPolling: Sendable {
    private static let path = "/socket.io/?EIO=4&transport=polling"

    private let port: Int
    private let path: String
    /// The GET that waits for what the bridge says next.
    private let waiting: Mutex<RawSocket>

    private init(_ port: Int, _ path: String) async throws {
        self.port = port
        self.path = path
        waiting = Mutex(try await Self.send(port, "GET", path))
    }

    /// Logs in, follows a list, and leaves a GET waiting for changes.
    package static func following(_ list: String, token: String, at stack: Stack) async throws
        -> RawPolling
    {
        let port = stack.livePort
        let opened = try await ask(port, "GET", path)
        guard let id = opened.firstMatch(of: /"sid":"([^"]+)"/)?.1 else {
            throw TestSupportError("no session: \(opened)")
        }
        let own = "\(path)&sid=\(id)"
        _ = try await ask(port, "POST", own, #"40{"token":"\#(token)"}"#)
        _ = try await ask(port, "POST", own, #"421["follow",[{"list":"\#(list)"}]]"#)
        var told = ""
        while !told.contains(#"431[{"#) {
            let more = try await ask(port, "GET", own)
            guard !more.isEmpty, !more.hasPrefix("{") else {
                throw TestSupportError("disconnected: \(more) after \(told)")
            }
            told += more
        }
        guard told.contains(#""errors":[]"#) else { throw TestSupportError("not let in: \(told)") }
        return try await RawPolling(port, own)
    }

    /// Answers the bridge's ping, if there is one. To be called more often than every 20 s.
    package func stay() async throws {
        guard case .bytes(let bytes) = waiting.withLock({ $0.receive() }) else { return }
        try await goOn(after: RawHTTP.answers(in: bytes).first?.text ?? "")
    }

    /// Waits for the next change, and returns what the bridge says with it.
    package func change() async throws -> String {
        while true {
            let told = await Self.answer(waiting.withLock { $0 })
            if told.isEmpty || told.contains(#"42["change""#) { return told }
            try await goOn(after: told)
        }
    }

    private func goOn(after told: String) async throws {
        guard !told.hasPrefix("{") else { throw TestSupportError("disconnected: \(told)") }
        if told.split(separator: "\u{1e}").contains("2") {
            _ = try await Self.ask(port, "POST", path, "3")
        }
        let next = try await Self.send(port, "GET", path)
        waiting.withLock { $0 = next }
    }

    private static func ask(_ port: Int, _ method: String, _ path: String, _ body: String = "")
        async throws -> String
    {
        await answer(try await send(port, method, path, body))
    }

    private static func send(_ port: Int, _ method: String, _ path: String, _ body: String = "")
        async throws -> RawSocket
    {
        let socket = try RawSocket(port)
        await socket.send(
            method == "GET"
                ? RawHTTP.head(method, path)
                : RawHTTP.request(method, path, type: "text/plain", body: Array(body.utf8)))
        return socket
    }

    private static func answer(_ socket: RawSocket) async -> String {
        let read = await socket.read(within: .seconds(30)) { RawHTTP.answer(in: $0[...]) != nil }
        return RawHTTP.answers(in: read.bytes).first?.text ?? ""
    }
}
