internal import AsyncHTTPClient
internal import Foundation
internal import ListCRDT
internal import NIOCore
internal import NIOHTTP1
internal import ReplicaCore
internal import SyncProtocol
internal import Synchronization
internal import TestStack
internal import TestSupport

/// Sends requests to the gateway.
final class Wire: Sendable {
    typealias Failure = SyncMachine.Failure

    /// A status that no fault explains.
    struct Unexpected: Error { let answer: String }

    /// Where the connection of a push breaks: after half of the request, or before the answer.
    enum Cut: Sendable { case half, answer }

    private static let patience = TimeAmount.seconds(5)
    private static let answerBytesMax = 64 << 20

    private let client: HTTPClient
    private let port: Int
    private let pulse: Pulse
    private let dropPercent = Atomic(0)

    init(client: HTTPClient, port: Int, pulse: Pulse) {
        (self.client, self.port, self.pulse) = (client, port, pulse)
    }

    /// From now on so many answers never arrive, although their requests were carried out.
    func dropAnswers(percent: Int) { dropPercent.store(percent, ordering: .relaxed) }

    private func dropSome() throws {
        guard Int.random(in: 0..<100) < dropPercent.load(ordering: .relaxed) else { return }
        pulse.count { $0.drops += 1 }
        throw Failure.unreachable
    }

    func send(
        _ method: String, _ path: String, _ json: [String: any Sendable]?, token: String?,
        _ headers: [String: String]
    ) async throws -> HTTP.Answer {
        let answer = try await HTTP.send(
            method, "http://127.0.0.1:\(port)\(path)", token: token, json: json, headers: headers)
        try dropSome()
        return answer
    }

    func sync(_ request: SyncRequest, token: String) async throws -> SyncResponse {
        var message = HTTPClientRequest(url: "http://127.0.0.1:\(port)/v1/sync")
        message.method = .POST
        message.headers = [
            "Authorization": "Bearer \(token)", "Content-Type": SyncFormat.mediaType,
            SyncFormat.protocolHeader: "\(SyncFormat.protocolNumber)",
        ]
        message.body = .bytes(ByteBuffer(bytes: request.encoded()))
        let response: HTTPClientResponse
        let body: ByteBuffer
        let began = ContinuousClock.now
        defer { pulse.note(latency: began.duration(to: .now)) }
        do {
            response = try await client.execute(message, timeout: Self.patience)
            body = try await response.body.collect(upTo: Self.answerBytesMax)
        } catch { throw Failure.unreachable }
        try dropSome()
        switch response.status.code {
        case 200: return try SyncResponse(decoding: Array(body.readableBytesView))
        case 401, 429, 503:
            let seconds = response.headers.first(name: "retry-after").flatMap { UInt32($0) } ?? 0
            throw Failure(status: response.status.code, retryAfterSeconds: seconds)
        default:
            throw Unexpected(answer: "\(response.status.code) \(String(buffer: body).prefix(200))")
        }
    }

    /// Sends the request up to the given place, and closes the connection without reading an
    /// answer.
    func cut(_ request: SyncRequest, token: String, _ place: Cut) {
        let body = request.encoded()
        let head =
            "POST /v1/sync HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer \(token)\r\n"
            + "\(SyncFormat.protocolHeader): \(SyncFormat.protocolNumber)\r\n"
            + "Content-Type: \(SyncFormat.mediaType)\r\nContent-Length: \(body.count)\r\n\r\n"
        let sent = place == .half ? body.prefix(body.count / 2) : body[...]
        BrokenConnection.send(Array(head.utf8) + sent, to: port)
    }

    func logIn(_ person: String) async throws -> HTTP.Answer {
        try await HTTP.send(
            "POST", "http://127.0.0.1:\(port)/v1/sessions",
            json: ["username": person, "password": "a password of \(person)"])
    }

    func token(of person: String) async throws -> String {
        guard let token = try await logIn(person).json["accessToken"] as? String else {
            throw Failure.busy(retryAfterSeconds: 1)
        }
        return token
    }
}

/// A connection that is closed as soon as the bytes are written.
enum BrokenConnection {
    static func send(_ bytes: [UInt8], to port: Int) {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        defer { close(descriptor) }
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(port).bigEndian
        address.sin_addr.s_addr = INADDR_LOOPBACK.bigEndian
        let isConnected = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
            }
        }
        if isConnected { _ = Foundation.send(descriptor, bytes, bytes.count, Int32(MSG_NOSIGNAL)) }
    }
}
