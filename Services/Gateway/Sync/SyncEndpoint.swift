internal import Foundation
package import GatewayDocuments
package import GatewayHTTP
package import HTTPTypes
package import Logging
internal import Metrics
internal import NIOCore
internal import Observability
internal import SyncProtocol

/// Answers `POST /v1/sync`, by which devices exchange changes with the server.
///
/// `SyncChannelHandler` calls it, and not Hummingbird. So it has to do everything that the
/// middleware does for other requests: trace, log, metrics, form of errors, `Date`.
package struct SyncEndpoint: Sendable {
    /// What is known of a sync before its body arrives.
    package struct Opening: Sendable {
        package let caller: Caller
        let isJSON: Bool
    }

    let authenticator: Authenticator
    package let handler: SyncHandler
    package let logger: Logger
    private let log = RequestLog()
    private let date = HTTPDate()
    private let documents = Counter(label: "larder_sync_documents_total")

    package init(authenticator: Authenticator, handler: SyncHandler, logger: Logger) {
        self.authenticator = authenticator
        self.handler = handler
        self.logger = logger
    }

    /// Whether a request is a sync. Like Hummingbird's router, this ignores additional slashes.
    package static func takes(_ head: HTTPRequest) -> Bool {
        guard head.method == .post, let path = head.path else { return false }
        return path == Route.sync.path
            || path.prefix { $0 != "?" }.split(separator: "/") == ["v1", "sync"]
    }

    /// Admits a sync whose sender is known already. When this returns nil, ask `open`, which checks
    /// new tokens and answers why a sync is refused.
    func openAtOnce(_ head: HTTPRequest) -> Opening? {
        let fields = head.headerFields
        guard let isJSON = try? Self.checkHeaders(fields),
            let caller = authenticator.knownCaller(fields, trace: TraceID(from: fields))
        else { return nil }
        return Opening(caller: caller, isJSON: isJSON)
    }

    package func open(_ head: HTTPRequest) async -> (Opening?, refusal: Answer?) {
        let (trace, start) = (TraceID(from: head.headerFields), ContinuousClock.now)
        do {
            let caller = try await authenticator.caller(head.headerFields, trace: trace)
            let isJSON = try Self.checkHeaders(head.headerFields)
            return (Opening(caller: caller, isJSON: isJSON), nil)
        } catch {
            await APIError(error).holdBack()
            return (nil, finished(.failure(error), trace, start))
        }
    }

    /// Throws if the body may not be read. Returns whether it is in JSON, and not in the binary form.
    private static func checkHeaders(_ fields: HTTPFields) throws -> Bool {
        // Older clients also send another media type, and must be told to update.
        try ProtocolGate.check(fields)
        return try fields.bodyType(SyncFormat.mediaType, "application/json") != SyncFormat.mediaType
    }

    /// Answers a sync whose body has arrived. `then` may be called on any thread, even before this
    /// returns.
    func answer(
        _ opening: Opening, _ body: ByteBuffer, then: @escaping @Sendable (Answer) -> Void
    ) {
        let start = ContinuousClock.now
        RequestExecutor.dispatch(weight: RequestExecutor.weight(ofEncoded: body.readableBytes)) {
            answer(opening, body, since: start, then)
        }
    }

    private func answer(
        _ opening: Opening, _ body: ByteBuffer, since start: ContinuousClock.Instant,
        _ then: @escaping @Sendable (Answer) -> Void
    ) {
        let caller = opening.caller
        let finish = { @Sendable (result: Result<Answer, any Error>) in
            then(finished(result, caller.traceID, start))
        }
        let request: SyncRequest
        do {
            request =
                opening.isJSON
                ? try JSONBody.decode(SyncRequestJSON.self, from: body.readableBytesView).request()
                : try SyncRequest(decoding: Array(body.readableBytesView))
        } catch { return finish(.failure(error)) }
        documents.increment(by: request.documents.count)
        // Counted before any work is done, because each document costs a question to the shards.
        let rates = authenticator.rates
        rates.charge(caller.rated, documents: request.documents.count, bytes: body.readableBytes)
        handler.answer(request, of: caller) { response in
            // If not a single document could be synced, the whole request fails, so that the client
            // repeats it.
            if !response.documents.isEmpty,
                response.documents.allSatisfy({ $0.status == .notConfirmed })
            {
                return finish(.failure(APIError.notConfirmed))
            }
            let answer =
                opening.isJSON
                ? Answer.json(SyncResponseJSON(response))
                : Answer(response.encoded(), SyncFormat.mediaType)
            rates.charge(caller.rated, bytes: answer.body.readableBytes)
            finish(.success(answer))
        }
    }

    /// The answer to a sync whose body cannot be read to its end.
    func refusal(_ error: any Error, _ opening: Opening) -> Answer {
        finished(.failure(error), opening.caller.traceID, .now)
    }

    private func finished(
        _ result: Result<Answer, any Error>, _ trace: TraceID, _ start: ContinuousClock.Instant
    ) -> Answer {
        var answer: Answer
        switch result {
        case .success(let success): answer = success
        case .failure(let error):
            let refusal = APIError(error)
            if refusal.code == .internalError {
                logger.tracing(trace).error("A sync failed", metadata: ["error": "\(error)"])
            }
            answer = refusal.answer
        }
        answer.headers.append(
            HTTPField(name: .contentLength, value: String(answer.body.readableBytes)))
        if let name = TraceID.headerName {
            answer.headers.append(HTTPField(name: name, value: trace.hex))
        }
        answer.headers.append(HTTPField(name: .date, value: date.now))
        let path = Route.sync.path
        log.note(.post, path, route: path, answer.status, since: start, logger, trace)
        return answer
    }
}
