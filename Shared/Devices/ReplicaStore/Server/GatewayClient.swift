internal import AsyncHTTPClient
internal import Foundation
internal import NIOCore
internal import NIOHTTP1
internal import SyncProtocol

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

    /// - Parameter server: may have a query or a fragment, as it has in a browser.
    package init(server: String) {
        let address = server.prefix { $0 != "?" && $0 != "#" }
        self.server = String(address.hasSuffix("/") ? address.dropLast() : address)
    }

    /// A client for an address that somebody has typed. It returns only when a Larder has answered
    /// there, so that no password or token goes to another program.
    static func confirmed(_ server: String) async throws -> GatewayClient {
        let client = GatewayClient(server: server)
        let answer = try await client.send(.GET, "/v1/openapi.json")
        let body = Data(answer.body)
        let title = (try? JSONDecoder().decode(APIDescription.self, from: body))?.info.title
        // A Larder that is busy is known by the form of its errors.
        let refusal = (try? JSONDecoder().decode(ErrorAnswer.self, from: body))?.error
        if title == "Larder" || refusal?.retryable != nil { return client }
        throw answer.trouble.kind == .tryAgain ? answer.trouble : client.notLarder
    }

    private var notLarder: DeviceError {
        .refused("not_larder", "\(server) did not answer as a Larder server does.")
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
        request.headers.add(name: SyncFormat.protocolHeader, value: "\(SyncFormat.protocolNumber)")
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
            if (300..<400).contains(response.status.code),
                let target = response.headers.first(name: "Location")
            {
                throw Redirect(target: target)
            }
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
            throw notLarder
        }
    }

    /// The address of the live WebSocket.
    package func liveAddress() async throws -> String {
        let answer: EndpointsAnswer = try await json(.GET, "/v1/endpoints", Nothing?.none)
        return answer.live
    }

    /// Where to connect, given what `liveAddress` has returned. A gateway that does not trust its
    /// proxy names itself without TLS and sub-path, where another program may get the token.
    package func corrected(liveAddress told: String) -> String {
        guard let live = URLComponents(string: told), let own = URLComponents(string: server),
            live.host?.lowercased() == own.host?.lowercased(), live.path == "/v1/live",
            live.port == nil || live.port == own.port
        else { return told }
        return "ws\(server.dropFirst("http".count))/v1/live"
    }

    struct Nothing: Codable {}

    private struct Redirect: Error {
        let target: String
    }

    private static func words(_ error: any Error) -> String {
        switch error {
        case let redirect as Redirect: "it redirects to \(redirect.target.prefix(200))"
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
