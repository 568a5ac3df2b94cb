package import Hummingbird
package import HummingbirdCore
package import Logging
import NIOCore
import NIOHTTP1
import ServiceLifecycle

/// Serves HTTP with Hummingbird's server on the service's thread, until graceful shutdown.
///
/// Hummingbird's `Application` would do the same. But it formats the time of day every second for
/// the `Date` header, and an idle service has nothing else to do so often.
package struct HTTPListener<Responder: HTTPResponder>: Service
where Responder.Context: InitializableFromSource<ApplicationRequestContextSource> {
    private let name: String
    private let responder: Responder
    private let server: HTTPServerBuilder
    private let configuration: ServerConfiguration
    private let logger: Logger
    private let port = OneShot<Int>()
    private let date = HTTPDate()

    /// - Parameter name: what the log calls this server.
    package init(
        _ name: String, _ responder: Responder, server: HTTPServerBuilder = .http1(),
        configuration: ServerConfiguration, logger: Logger
    ) {
        self.name = name
        self.responder = responder
        self.server = server
        self.configuration = configuration
        self.logger = logger
    }

    /// Waits until the server listens. Throws if it cannot.
    package func boundPort() async throws -> Int { try await port.value() }

    package func run() async throws {
        // Hummingbird's own messages are not worth logging, except warnings.
        var quiet = logger
        quiet.logLevel = max(logger.logLevel, .warning)
        do {
            let server = try server.buildServer(
                configuration: configuration, eventLoopGroup: ServiceThread.shared.loop,
                logger: quiet
            ) { request, writer, channel in
                // A task keeps the largest stack that it ever needed, and each open connection has
                // one task. So every request is answered in a task of its own, which ends with the
                // answer.
                async let answer = respond(to: request, on: channel)
                let response = try await answer
                do {
                    try await writer.write(response: response.head, body: response.body)
                } catch is HTTPParserError {
                    // The server would answer this one again.
                    throw CancellationError()
                }
            } onServerRunning: { channel in
                logger.info(
                    "\(name) listens",
                    metadata: ["address": "\(channel.localAddress.map { "\($0)" } ?? "")"])
                port.settle(.success(channel.localAddress?.port ?? 0))
            }
            try await server.run()
            port.settle(.failure(CancellationError()))
        } catch {
            port.settle(.failure(error))
            throw error
        }
    }

    private func respond(to request: Request, on channel: any Channel) async throws -> Response {
        let context = Responder.Context(source: .init(channel: channel, logger: logger))
        var response: Response
        do { response = try await responder.respond(to: request, context: context) } catch let error
            as HTTPParserError
        {
            throw error
        } catch {
            logger.warning("A request failed", metadata: ["error": "\(error)"])
            response = Response(status: .internalServerError)
        }
        response.headers[.date] = date.now
        return response
    }
}
