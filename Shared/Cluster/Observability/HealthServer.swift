import Foundation
import HTTPTypes
import Hummingbird
package import Logging
import NIOCore
import ServiceLifecycle

/// An HTTP server for operators, on a port of its own that must not be reachable from the internet.
///
/// - `/healthz` answers 200 while the program is alive.
/// - `/readyz` answers 200, or 503 if something is missing. Both name what is missing or impaired.
/// - `/metrics` has the metrics as Prometheus text.
package struct HealthServer: Service {
    private struct Report: Encodable {
        let ready: Bool
        let missing: [String: String]
        let impaired: [String: String]
    }

    private let listen: HostPort
    private let listener: HTTPListener<RouterResponder<BasicRequestContext>>

    package init(listen: HostPort, registry: MetricsRegistry, readiness: Readiness, logger: Logger)
    {
        self.listen = listen
        listener = HTTPListener(
            "health server", Self.router(registry, readiness).buildResponder(),
            configuration: .init(address: .hostname(listen.host, port: listen.port)), logger: logger
        )
    }

    /// Waits until the server listens, and returns its port. Throws if it cannot listen.
    package func boundPort() async throws -> Int { try await listener.boundPort() }

    package func run() async throws {
        do { try await listener.run() } catch {
            throw HealthServerFailure(listen: listen, reason: "\(error)")
        }
    }

    private static func router(
        _ registry: MetricsRegistry, _ readiness: Readiness
    ) -> Router<BasicRequestContext> {
        let router = Router()
        router.get("/healthz") { _, _ in response(.ok, "text/plain; charset=utf-8", "alive\n")
        }
        router.get("/readyz") { _, _ in try ready(readiness) }
        router.get("/metrics") { _, _ in
            response(
                .ok, PrometheusText.contentType, registry.render() + ProcessMetrics.render())
        }
        return router
    }

    private static func ready(_ readiness: Readiness) throws -> Response {
        let missing = readiness.missing
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        let body = try encoder.encode(
            Report(ready: missing.isEmpty, missing: missing, impaired: readiness.impaired))
        return response(
            missing.isEmpty ? .ok : .serviceUnavailable, "application/json",
            String(decoding: body, as: UTF8.self) + "\n")
    }

    private static func response(_ status: HTTPResponse.Status, _ type: String, _ text: String)
        -> Response
    {
        Response(
            status: status, headers: [.contentType: type, .cacheControl: "no-store"],
            body: ResponseBody(byteBuffer: ByteBuffer(string: text)))
    }
}

package struct HealthServerFailure: Error, CustomStringConvertible {
    let listen: HostPort
    let reason: String

    package var description: String {
        "The health server cannot serve on \(listen) (\(reason)). Choose another with --health-listen or "
            + "LARDER_HEALTH_LISTEN; port 0 takes a free one."
    }
}
