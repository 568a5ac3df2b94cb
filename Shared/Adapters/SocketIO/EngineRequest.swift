/// Why a request was refused. The codes are those of the reference implementation.
package struct EngineRefusal: Error, Hashable, Sendable {
    package let code: Int
    package let message: String

    package static let unknownTransport = EngineRefusal(code: 0, message: "Transport unknown")
    package static let unknownSession = EngineRefusal(code: 1, message: "Session ID unknown")
    package static let badMethod = EngineRefusal(code: 2, message: "Bad handshake method")
    package static let badRequest = EngineRefusal(code: 3, message: "Bad request")
    package static let badVersion = EngineRefusal(code: 5, message: "Unsupported protocol version")

    package var json: String { #"{"code":\#(code),"message":"\#(message)"}"# }
}

package enum EngineTransport: String, Sendable {
    case polling
    case webSocket = "websocket"
}

/// What a client's HTTP request asks of Engine.IO.
package enum EngineRequest: Hashable, Sendable {
    case open(EngineTransport)
    /// GET: what is there for the client of this session.
    case poll(String)
    /// POST: packets from the client.
    case post(String)
    /// A WebSocket that is to take the place of polling.
    case upgrade(String)

    /// - Parameter isUpgrade: whether the request asks for a WebSocket.
    package init(method: String, uri: String, isUpgrade: Bool) throws(EngineRefusal) {
        let query = Self.query(of: uri)
        guard let transport = query["transport"].flatMap(EngineTransport.init) else {
            throw .unknownTransport
        }
        guard query["EIO"] == "4" else { throw .badVersion }
        guard isUpgrade == (transport == .webSocket) else { throw .badRequest }
        guard let session = query["sid"] else {
            guard method == "GET" else { throw .badMethod }
            self = .open(transport)
            return
        }
        switch (method, transport) {
        case ("GET", .polling): self = .poll(session)
        case ("POST", .polling): self = .post(session)
        case ("GET", .webSocket): self = .upgrade(session)
        default: throw .badRequest
        }
    }

    /// The first value of each name. None that matters here has characters to be decoded.
    private static func query(of uri: String) -> [String: String] {
        let query = uri.split(separator: "?", maxSplits: 1).dropFirst().first ?? ""
        let pairs = query.split(separator: "&").map { pair in
            let parts = pair.split(separator: "=", maxSplits: 1)
            return (String(parts.first ?? ""), String(parts.dropFirst().first ?? ""))
        }
        return Dictionary(pairs) { first, _ in first }
    }
}
