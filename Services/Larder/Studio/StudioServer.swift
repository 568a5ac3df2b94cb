import Foundation
import HTTPTypes
import Hummingbird
import JobQueue
import NIOCore
import Redis
import ReplicaStore

/// Answers the browser: with the page's files, and with JSON for what the page asks.
struct StudioServer: HTTPResponder {
    private static let headers: HTTPFields = [
        .cacheControl: "no-store", .xContentTypeOptions: "nosniff",
        .crossOriginResourcePolicy: "same-origin",
        .contentSecurityPolicy: "default-src 'self'; img-src 'self' data:; base-uri 'none'; "
            + "form-action 'none'; frame-ancestors 'none'",
    ]

    let gate: StudioGate
    let page: StudioPage
    let studio: Studio

    func respond(to request: Request, context: BasicRequestContext) async throws -> Response {
        guard
            let path = gate.admit(
                path: request.uri.path, authority: request.head.authority,
                origin: request.headers[.origin])
        else {
            let words = "Open the address that larder studio has printed. Each start has another.\n"
            return response(.forbidden, "text/plain; charset=utf-8", Array(words.utf8))
        }
        if request.method == .get, let file = page[path] {
            return response(.ok, file.type, file.bytes)
        }
        do {
            let query = StudioQuery(request.uri.queryParameters.map { ("\($0)", "\($1)") })
            return try json(.ok, try await answer("\(request.method) \(path)", query))
        } catch {
            let explained = explaining(error)
            let status: HTTPResponse.Status =
                explained.kind == .usage
                ? .badRequest : explained.kind == .refused ? .conflict : .serviceUnavailable
            return try json(status, ["error": explained.description])
        }
    }

    private func answer(_ route: String, _ query: StudioQuery) async throws -> any Encodable {
        switch route {
        case "GET api/ring": try await studio.ring()
        case "GET api/servers": await studio.servers()
        case "GET api/pulse": try await studio.pulse()
        case "POST api/probe": try await studio.probe()
        case "GET api/schema": try await studio.schema(query)
        case "GET api/rows": try await studio.rows(query)
        case "GET api/lists": try await studio.lists(query)
        case "GET api/copies": try await studio.copies(query)
        case "POST api/verify": try await studio.verify()
        case "POST api/repair": try await studio.repair()
        case "GET api/streams": try await studio.streams()
        case "GET api/tail": try await studio.tail(query)
        case "GET api/trace": try await studio.trace(query)
        case "GET api/queues": try await QueuesReport(studio.redis)
        case "GET api/jobs": try await studio.jobs(query)
        case "GET api/job": try await studio.job(query)
        case "POST api/jobs": try await studio.changeJobs(query)
        default: throw DeviceError(.usage, "no_route", "The studio does not know \(route).")
        }
    }

    private func explaining(_ error: any Error) -> DeviceError {
        if case JobQueueError.redis(let error) = error { return studio.options.explaining(error) }
        return (error as? RedisError).map(studio.options.explaining)
            ?? DeviceError(explaining: error)
    }

    private func json(_ status: HTTPResponse.Status, _ content: any Encodable) throws -> Response {
        response(status, "application/json", Array(try JSONText.write(content, pretty: false).utf8))
    }

    private func response(_ status: HTTPResponse.Status, _ type: String, _ bytes: [UInt8])
        -> Response
    {
        var headers = Self.headers
        headers[.contentType] = type
        return Response(
            status: status, headers: headers, body: .init(byteBuffer: ByteBuffer(bytes: bytes)))
    }
}
