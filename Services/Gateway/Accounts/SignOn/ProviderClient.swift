internal import AsyncHTTPClient
internal import NIOCore
internal import NIOHTTP1
internal import Observability
internal import ServiceLifecycle

/// Sends the gateway's requests to the identity provider.
struct ProviderClient: Service {
    private static let bodyBytesMax = 1 << 20
    private static let patience = TimeAmount.seconds(10)

    private let client: HTTPClient

    init() {
        var configuration = HTTPClient.Configuration()
        // The requests have the client's secret, which goes to no other address.
        configuration.redirectConfiguration = .disallow
        configuration.timeout.connect = .seconds(5)
        client = HTTPClient(
            eventLoopGroupProvider: .shared(ServiceThread.shared.loop),
            configuration: configuration)
    }

    func run() async throws {
        try? await gracefulShutdown()
        try await client.shutdown()
    }

    func fetch(_ request: ProviderRequest) async throws -> ProviderResponse {
        var message = HTTPClientRequest(url: request.url)
        message.headers.add(name: "Accept", value: "application/json")
        if let authorization = request.authorization {
            message.headers.add(name: "Authorization", value: authorization)
        }
        if let form = request.form {
            message.method = .POST
            message.headers.add(name: "Content-Type", value: "application/x-www-form-urlencoded")
            message.body = .bytes(ByteBuffer(string: form))
        }
        let response = try await client.execute(message, timeout: Self.patience)
        let body = try await response.body.collect(upTo: Self.bodyBytesMax)
        return ProviderResponse(
            status: Int(response.status.code), body: Array(body.readableBytesView))
    }
}
