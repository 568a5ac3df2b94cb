internal import AsyncHTTPClient
internal import Foundation
internal import NIOCore
internal import NIOHTTP1

/// HTTP client for the gateway. Every failure is a `DeviceError`, with the gateway's own message
/// where there is one.
package struct GatewayClient: Sendable {
    /// Largest body of an answer. It is high because an answer may contain all lists.
    static let answerBytesMax = 256 << 20
    static let patience = TimeAmount.seconds(15)
    /// Names this machine, so that people recognise it among their sessions.
    private static let userAgent: String = {
        var name = [CChar](repeating: 0, count: 256)
        guard gethostname(&name, name.count - 1) == 0 else { return "larder" }
        let bytes = name.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }
        return "larder (\(String(decoding: bytes, as: UTF8.self)))"
    }()

    package let server: String

    package init(server: String) {
        self.server = server.hasSuffix("/") ? String(server.dropLast()) : server
    }

    /// An HTTP response, successful or not.
    struct Answer {
        var status: HTTPResponseStatus
        /// How long to leave the server alone. Nil if it does not say, or gives a number beyond all
        /// reason.
        var retryAfterSeconds: UInt32?
        /// The values of the `Set-Cookie` headers.
        var cookies: [String]
        var body: [UInt8]

        /// The failure that the response reports, in the gateway's words.
        var trouble: DeviceError {
            let trouble = (try? JSONDecoder().decode(ErrorAnswer.self, from: Data(body)))?.error
            let code = trouble?.code ?? "http_\(status.code)"
            let message =
                trouble?.message ?? "The server answered \(status.code) \(status.reasonPhrase)."
            let later = trouble?.retryable ?? (status.code >= 500 || status.code == 429)
            return DeviceError(later ? .tryAgain : .refused, code, message)
        }
    }

    func send(
        _ method: HTTPMethod, _ path: String, token: String? = nil,
        contentType: String = "application/json",
        body: [UInt8]? = nil, cookie: String? = nil, idempotencyKey: String? = nil,
        timeout: TimeAmount = patience
    ) async throws -> Answer {
        var request = HTTPClientRequest(url: server + path)
        request.method = method
        request.headers.add(name: "User-Agent", value: Self.userAgent)
        if let token { request.headers.add(name: "Authorization", value: "Bearer \(token)") }
        if let idempotencyKey {
            request.headers.add(name: "Idempotency-Key", value: idempotencyKey)
        }
        if let cookie { request.headers.add(name: "Cookie", value: cookie) }
        if let body {
            request.headers.add(name: "Content-Type", value: contentType)
            request.headers.add(name: "Accept", value: contentType)
            request.body = .bytes(body)
        }
        do {
            let response = try await HTTPConnections.execute(request, timeout: timeout)
            let retryAfter = response.headers.first(name: "Retry-After").flatMap(UInt32.init)
            let body = try await response.body.collect(upTo: Self.answerBytesMax)
            return Answer(
                status: response.status, retryAfterSeconds: retryAfter,
                cookies: response.headers["Set-Cookie"],
                body: [UInt8](body.readableBytesView))
        } catch {
            throw DeviceError.tryAgain(
                "unreachable", "The server at \(server) cannot be reached (\(Self.words(error))).")
        }
    }

    func json<Content: Encodable, Result: Decodable>(
        _ method: HTTPMethod, _ path: String, token: String? = nil, _ content: Content?
    ) async throws -> Result {
        let body = try content.map { [UInt8](try JSONEncoder().encode($0)) }
        return try decode(try await send(method, path, token: token, body: body))
    }

    func decode<Result: Decodable>(_ answer: Answer) throws -> Result {
        guard (200..<300).contains(answer.status.code) else { throw answer.trouble }
        do {
            let body = answer.body.isEmpty ? Data("{}".utf8) : Data(answer.body)
            return try JSONDecoder().decode(Result.self, from: body)
        } catch {
            throw DeviceError.refused(
                "not_larder", "\(server) did not answer as a Larder server does.")
        }
    }

    /// The address of the live WebSocket.
    package func liveAddress() async throws -> String {
        let answer: EndpointsAnswer = try await json(.GET, "/v1/endpoints", Nothing?.none)
        return answer.live
    }

    struct Nothing: Codable {}

    private static func words(_ error: any Error) -> String {
        switch error {
        case is ConnectAttempts.TimedOut: "no answer in time"
        case let error as HTTPClientError where error == .deadlineExceeded: "no answer in time"
        case let error as HTTPClientError: error.shortDescription
        case let error as IOError:
            error.errnoCode == ECONNREFUSED ? "connection refused" : error.description
        default:
            "\(error)".contains("refused") ? "connection refused" : String("\(error)".prefix(120))
        }
    }
}
