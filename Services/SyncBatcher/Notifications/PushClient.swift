import AsyncHTTPClient
import Bus
import Foundation
import NIOCore
import NIOHTTP1
import Observability
import ServiceLifecycle
import Synchronization
import WebPush

/// Posts encrypted messages to push services (RFC 8030).
final class PushClient: Service {
    enum Answer {
        case accepted(reason: String)
        /// The subscription does not exist any more.
        case gone(reason: String)
        case later(reason: String, milliseconds: UInt64?)
        case refused(reason: String)

        var result: TestResult {
            switch self {
            case .accepted(let reason): TestResult(accepted: true, answer: reason)
            case .gone(let reason), .later(let reason, _), .refused(let reason):
                TestResult(accepted: false, answer: reason)
            }
        }
    }

    private static let patience = TimeAmount.seconds(10)
    private static let waitSecondsMax: UInt64 = 3_600
    /// A token is used for this long, and valid for twice as long. Apple wants them reused.
    private static let tokenSeconds: UInt64 = 6 * 3_600
    private static let tokensMax = 1_000
    private static let reasonBytesMax = 300

    private let client: HTTPClient
    private let hosts: PushHosts
    private let contact: String
    private let tokens = Mutex<[[String]: (header: String, madeSeconds: UInt64)]>([:])

    /// - Parameter contact: if empty, the address of the subscription's app.
    init(hosts: PushHosts, contact: String) {
        (self.hosts, self.contact) = (hosts, contact)
        var configuration = HTTPClient.Configuration()
        configuration.redirectConfiguration = .disallow
        configuration.timeout.connect = .seconds(5)
        configuration.timeout.read = Self.patience
        configuration.connectionPool.retryConnectionEstablishment = false
        client = HTTPClient(
            eventLoopGroupProvider: .shared(ServiceThread.shared.loop),
            configuration: configuration)
    }

    func run() async throws {
        try? await gracefulShutdown()
        try await client.shutdown()
    }

    /// - Parameter seconds: how long the service may keep it for a device that is offline.
    func post(_ notice: Notice, to subscription: Subscription, seconds: UInt64)
        async throws -> Answer
    {
        guard let origin = hosts.origin(of: subscription.endpoint) else {
            let host = PushOrigin(of: subscription.endpoint)?.description ?? "the push service"
            return .refused(reason: "\(host) is not in this sync-batcher's LARDER_PUSH_HOSTS")
        }
        guard let keys = BrowserKeys(p256dh: subscription.p256dh, auth: subscription.auth),
            let sender = SenderKey(secretText: subscription.senderKey)
        else { return .refused(reason: "the subscription's keys are damaged") }
        var request = HTTPClientRequest(url: subscription.endpoint)
        request.method = .POST
        request.headers = [
            "Authorization": try authorization(by: sender, at: origin, subscription),
            "Content-Encoding": "aes128gcm", "Content-Type": "application/octet-stream",
            "TTL": "\(seconds)", "Urgency": "high",
        ]
        request.body = .bytes(ByteBuffer(bytes: try keys.encrypt(Array(notice.sortedJSON().utf8))))
        let response: HTTPClientResponse
        do { response = try await client.execute(request, timeout: Self.patience) } catch {
            return .later(reason: "\(origin) was not reached: \(error)", milliseconds: nil)
        }
        let status = "\(origin) answered \(response.status.code)"
        switch response.status.code {
        case 200..<300: return .accepted(reason: status)
        case 404, 410: return .gone(reason: status)
        // Microsoft throttles with 406.
        case 406, 408, 429, 500...: return .later(reason: status, milliseconds: Self.wait(response))
        default: return .refused(reason: "\(status) \(await Self.reason(response, subscription))")
        }
    }

    private func authorization(by key: SenderKey, at origin: PushOrigin, _ to: Subscription) throws
        -> String
    {
        let contact = contact.isEmpty ? SenderKey.contact(for: to.appURL) : contact
        let (name, now) = ([key.publicText, origin.description, contact], BusClock.now / 1_000)
        return try tokens.withLock { tokens in
            if let known = tokens[name],
                (known.madeSeconds..<known.madeSeconds + Self.tokenSeconds).contains(now)
            {
                return known.header
            }
            if tokens.count >= Self.tokensMax { tokens = [:] }
            let header = try key.authorization(
                at: origin, contact: contact, untilSeconds: now + 2 * Self.tokenSeconds)
            tokens[name] = (header, now)
            return header
        }
    }

    /// What `Retry-After` asks for, if it is in seconds.
    private static func wait(_ response: HTTPClientResponse) -> UInt64? {
        response.headers.first(name: "Retry-After").flatMap { UInt64($0) }
            .map { min(max($0, 1), waitSecondsMax) * 1_000 }
    }

    /// The beginning of the answer's body, without the secret parts of the endpoint.
    private static func reason(_ response: HTTPClientResponse, _ to: Subscription) async -> String {
        guard let body = try? await response.body.collect(upTo: 1 << 14) else {
            return "without a readable reason"
        }
        let parts: [Substring] = to.endpoint.split { "/?=&".contains($0) }
        let secrets = parts.dropFirst(2).filter { $0.count > 8 }
        let text = secrets.reduce(String(buffer: body)) { $0.replacing($1, with: "…") }
        return String(decoding: text.utf8.prefix(reasonBytesMax), as: UTF8.self)
    }
}
