import Accounts
import Bus
import Foundation
import FoundationNetworking
import Gateway
import GatewayAccounts
import GatewayHTTP
import JobQueue
import ListCRDT
import Logging
import Observability
import Redis
import SyncProtocol
import Synchronization
import TestSupport

/// A gateway on a free port, with a ring in memory and a private Redis. Jobs that update shelves
/// are collected instead of carried out.
struct GatewayHarness: Sendable {
    let ring: MemoryDocumentStore
    let gateway: GatewayAPI
    let key: SigningKey
    let port: Int
    let shelfJobs: ShelfJobs
    let redis: RedisClient
    private let registrations = Registrations()

    private final class Registrations: Sendable {
        let count = Atomic(0)
    }

    final class ShelfJobs: Sendable {
        let jobs = Mutex<[NewJob]>([])
        /// Those that delete lists.
        let deletions = Mutex<[NewJob]>([])
    }

    static func run(
        app: WebApp? = nil, registration: Registration = .open, key: SigningKey = .generate(),
        provider: IdentityProvider? = nil, proxies: [IPNetwork] = [], requestsPerSecond: Int = 0,
        writtenBytesPerDay: Int = GatewayLimits.writtenBytesPerDay,
        accountBytes: Int = 1 << 30, ring: MemoryDocumentStore = MemoryDocumentStore(),
        now: @escaping @Sendable () -> UInt64 = wallClockMilliseconds,
        hasher: PasswordHasher = PasswordHasher(cost: ScryptCost(log2N: 4, r: 8, p: 1)),
        log: @escaping @Sendable (String) -> Void = { _ in },
        _ body: @Sendable @escaping (GatewayHarness) async throws -> Void
    ) async throws {
        let redis = try await RedisServer.started()
        let identity = ServiceIdentity(role: "gateway", instance: "test")
        let logger = Logger(label: "test") {
            StructuredLogHandler(
                label: $0, identity: identity, level: .notice, format: .text, write: log)
        }
        let client = RedisClient(
            try RedisConfiguration(url: redis.url), name: "gateway-test", logger: logger)
        let shelfJobs = ShelfJobs()
        var parts = GatewayAPI.Parts(
            ring: ring, redis: client, key: key,
            addShelfJob: { job in shelfJobs.jobs.withLock { $0.append(job) } },
            publicURL: { "http://larder.test" }, bridges: { [] },
            now: now, logger: logger)
        parts.addTrashJob = { job in shelfJobs.deletions.withLock { $0.append(job) } }
        parts.app = app
        (parts.proxies, parts.requestsPerSecond) = (TrustedProxies(proxies), requestsPerSecond)
        parts.writtenBytesPerDay = writtenBytesPerDay
        parts.accountBytes = accountBytes
        parts.takeReturns = { ring.takesReturns(true) }
        parts.hasher = hasher
        parts.registration = registration
        parts.provider = provider
        let gateway = await GatewayAPI(parts)
        let server = GatewayServer(
            gateway, listen: HostPort(host: "127.0.0.1", port: 0), logger: logger)
        try await client.whileRunning {
            try await eventually(within: .seconds(20), "Redis is connected") {
                client.trouble == nil
            }
            try await withThrowingTaskGroup { group in
                group.addTask { try await server.run() }
                group.addTask { await NewsTail(client, gateway.news, logger: logger).run() }
                defer { group.cancelAll() }
                let port = try await server.boundAddress().port
                try await body(
                    GatewayHarness(
                        ring: ring, gateway: gateway, key: key, port: port, shelfJobs: shelfJobs,
                        redis: client))
            }
        }
        try await redis.stop()
    }

    /// Keeps no cookies, so that requests do not share a session.
    private static let session: URLSession = {
        let configuration = URLSessionConfiguration.default
        configuration.httpCookieStorage = nil
        configuration.httpCookieAcceptPolicy = .never
        return URLSession(configuration: configuration)
    }()

    struct Answer: Sendable {
        let status: Int
        let headers: [String: String]
        let body: Data

        var json: [String: Any] {
            (try? JSONSerialization.jsonObject(with: body) as? [String: Any]) ?? [:]
        }
        var error: [String: Any] { json["error"] as? [String: Any] ?? [:] }
        var code: String { error["code"] as? String ?? "" }
        func text(_ name: String) -> String { json[name] as? String ?? "" }
        func array(_ name: String) -> [[String: Any]] { json[name] as? [[String: Any]] ?? [] }
    }

    func send(
        _ method: String, _ path: String, _ json: String? = nil, token: String? = nil,
        type: String = "application/json",
        bytes: [UInt8]? = nil, headers: [String: String] = [:],
        syncProtocol: String? = String(SyncFormat.protocolNumber)
    ) async throws -> Answer {
        guard let url = URL(string: "http://127.0.0.1:\(port)\(path)") else {
            throw TestSupportError("no URL: \(path)")
        }
        var request = URLRequest(url: url)
        request.httpMethod = method
        if let syncProtocol, path == "/v1/sync" {
            request.setValue(syncProtocol, forHTTPHeaderField: SyncFormat.protocolHeader)
        }
        for (name, value) in headers { request.setValue(value, forHTTPHeaderField: name) }
        if let token { request.setValue("Bearer \(token)", forHTTPHeaderField: "Authorization") }
        if let body = bytes.map({ Data($0) }) ?? json.map({ Data($0.utf8) }) {
            request.setValue(type, forHTTPHeaderField: "Content-Type")
            request.httpBody = body
        }
        let (data, response) = try await Self.session.data(for: request)
        guard let http = response as? HTTPURLResponse else { throw TestSupportError("no HTTP") }
        let headers = http.allHeaderFields.map { ("\($0.key)".lowercased(), "\($0.value)") }
        return Answer(
            status: http.statusCode, headers: Dictionary(headers) { first, _ in first }, body: data)
    }

    /// The token of the set-up link. Nil if the server has an administrator.
    func setupToken() async throws -> String? {
        try await gateway.setup.token(trace: 0)?.text
    }

    /// Registers a user, and returns their access token and id. The first one uses the set-up link.
    func register(_ name: String) async throws -> (token: String, user: UserID) {
        let isFirst = registrations.count.add(1, ordering: .relaxed).oldValue == 0
        let token = isFirst ? try await setupToken() : nil
        let setup = token.map { #","setup":"\#($0)""# } ?? ""
        let answer = try await send(
            "POST", "/v1/users", #"{"username":"\#(name)","password":"correct horse"\#(setup)}"#)
        let user = (answer.json["user"] as? [String: Any])?["id"] as? String ?? ""
        guard answer.status == 201, let id = UserID(hex: user) else {
            throw TestSupportError("registering \(name): \(answer.status) \(answer.json)")
        }
        return (answer.text("accessToken"), id)
    }

    /// Makes a list with the name Groceries, and returns its id.
    func groceries(of token: String) async throws -> String {
        try await send("POST", "/v1/lists", #"{"name":"Groceries"}"#, token: token).text("id")
    }

    /// Registers Ada, who has founded a list on a device and not synced it yet.
    func founder() async throws -> (token: String, device: Device, list: DocumentID) {
        let (token, user) = try await register("ada")
        var device = Device(Caller(user: user, username: "ada"), replica: 77)
        let list = DocumentID(high: 6, low: 6)
        device.found(list, now: 1)
        return (token, device, list)
    }
}
