internal import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import Logging

/// Turns whatever a handler throws into the API's one form of error response.
struct ErrorResponses: RouterMiddleware {
    let table: RouteTable
    let app: WebApp?

    func handle(
        _ request: Request, context: GatewayContext,
        next: (Request, GatewayContext) async throws -> Response
    ) async throws -> Response {
        do { return try await next(request, context) } catch {
            let refusal = APIError(error)
            await refusal.holdBack()
            if refusal.code == .internalError {
                context.logger.error("A request failed", metadata: ["error": "\(error)"])
            }
            return refusal.code == .notFound ? nothing(at: request, refusal) : refusal.response
        }
    }

    /// Answers a request for which there is no route: 405 if the path exists with other methods,
    /// 404 otherwise.
    private func nothing(at request: Request, _ refusal: APIError) -> Response {
        let path = request.uri.path
        let ofApp = app?.file(at: path) != nil ? ["GET"] : []
        let allowed = Set(table.methods(at: path).map(\.rawValue) + ofApp)
        // A route's own "not found" stays what it is.
        if allowed.isEmpty || allowed.contains(request.method.rawValue) { return refusal.response }
        let methods = allowed.sorted().joined(separator: ", ")
        var response = APIError(
            .methodNotAllowed, "This address can be asked with \(methods) only."
        ).response
        response.headers[.allow] = methods
        return response
    }
}
