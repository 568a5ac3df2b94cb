package import Bus
internal import GatewayHTTP
internal import HTTPTypes
package import Logging
internal import NIOCore
internal import NIOPosix
internal import Observability
internal import Synchronization

/// Passes live connections on to bridges, so that devices need one address only.
package final class LiveProxy: Sendable {
    static let path = "/v1/live"
    static let noBridge = APIError(
        .unavailable, "Live updates are not available at this moment. Lists sync all the same.")
    private static let tooMany = APIError(
        .busy, "This gateway has too many live connections. Lists sync all the same.")

    private let bridges: @Sendable () async throws -> [Instance]
    private let logger: Logger
    /// The bridges as last read, so that a poll needs no Redis.
    private let known = Mutex<[Instance]>([])
    private let count = Atomic(0)

    /// - Parameter bridges: reads which are up.
    package init(bridges: @escaping @Sendable () async throws -> [Instance], logger: Logger) {
        self.bridges = bridges
        self.logger = logger
    }

    static func takes(_ head: HTTPRequest) -> Bool {
        guard let target = head.path, target.hasPrefix(path) || target.hasPrefix("/socket.io")
        else {
            return false
        }
        return [path, "/socket.io", "/socket.io/"].contains(String(target.prefix { $0 != "?" }))
    }

    /// Sends a request to a bridge, and gives it the client's connection from then on.
    func pass(_ head: HTTPRequest, _ body: ByteBuffer, from client: any Channel) async throws {
        let present = count.add(1, ordering: .relaxed).newValue
        client.closeFuture.whenComplete { _ in self.count.subtract(1, ordering: .relaxed) }
        guard present <= GatewayLimits.liveConnectionsMax else { throw Self.tooMany }
        let bridge = try await connect(to: try await candidates(head), on: client.eventLoop)
        let request = Self.bytes(head, body)
        try await client.eventLoop.submit {
            guard client.isActive else { return bridge.close(promise: nil) }
            try client.syncOptions?.setOption(.autoRead, value: false)
            try ByteRelay.join(client, bridge)
            bridge.writeAndFlush(request, promise: nil)
        }.get()
    }

    /// The id of a Socket.IO session begins with the name of its bridge. For all else any will do.
    private func candidates(_ head: HTTPRequest) async throws -> [Instance] {
        let query = (head.path ?? "").split { $0 == "?" || $0 == "&" }
        let own = { (bridge: Instance) in
            query.contains { $0.hasPrefix("sid=\(Instance.sessionPrefix(bridge.name))") }
        }
        if let bridge = known.withLock({ $0.first(where: own) }) { return [bridge] }
        let all = try await bridges()
        known.withLock { $0 = all }
        return all.first(where: own).map { [$0] } ?? all.shuffled()
    }

    /// A bridge that has died is listed for some more seconds.
    private func connect(to bridges: [Instance], on loop: any EventLoop) async throws -> any Channel
    {
        for bridge in bridges {
            guard let address = bridge.door?.address else { continue }
            do {
                return try await ClientBootstrap(group: loop)
                    .connectTimeout(GatewayLimits.liveConnectTime)
                    .channelOption(.autoRead, value: false)
                    .connect(host: address.host, port: address.port).get()
            } catch {
                logger.warning(
                    "A bridge cannot be reached",
                    metadata: ["address": "\(address)", "error": "\(error)"])
            }
        }
        throw Self.noBridge
    }

    /// A bridge takes one request on each connection, so nothing else needs a frame.
    private static func bytes(_ head: HTTPRequest, _ body: ByteBuffer) -> ByteBuffer {
        var bytes = ByteBuffer(string: "\(head.method) \(head.path ?? "/") HTTP/1.1\r\n")
        bytes.writeString("Host: \(head.authority ?? "")\r\n")
        let framing: [HTTPField.Name] = [.contentLength, .transferEncoding, .expect]
        for field in head.headerFields where !framing.contains(field.name) {
            bytes.writeString("\(field.name.rawName): \(field.value)\r\n")
        }
        if head.method == .post || body.readableBytes > 0 {
            bytes.writeString("Content-Length: \(body.readableBytes)\r\n")
        }
        bytes.writeString("\r\n")
        bytes.writeImmutableBuffer(body)
        return bytes
    }
}
