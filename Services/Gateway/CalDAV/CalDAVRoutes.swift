internal import Accounts
internal import CalDAVTasks
internal import Foundation
package import GatewayDocuments
package import GatewayHTTP
package import GatewayLists
internal import HTTPTypes
internal import Hummingbird
internal import PlainText
package import Redis

/// Authenticates CalDAV requests, and passes each method to its handler.
package struct CalDAVRoutes: Sendable {
    private static let allowed = [
        "OPTIONS", "PROPFIND", "PROPPATCH", "REPORT", "GET", "PUT", "DELETE", "MOVE",
    ]
    private static let refused = ["MKCOL", "MKCALENDAR", "COPY", "POST", "ACL", "LOCK"]

    let handler: ListHandler
    let calendars: Calendars
    let transfers: TransferRoutes
    let halfMoves: HalfMoves
    private let authenticator: Authenticator

    package init(
        handler: ListHandler, photos: PhotoStore, redis: RedisClient, authenticator: Authenticator
    ) {
        self.handler = handler
        self.authenticator = authenticator
        calendars = Calendars(handler.library)
        transfers = TransferRoutes(handler: handler, photos: photos)
        halfMoves = HalfMoves(redis: redis, now: handler.library.now)
    }

    package var routes: [Route] {
        func routes(_ methods: [String], _ path: String, _ handle: @escaping Route.Open) -> [Route]
        {
            methods.compactMap { HTTPRequest.Method($0) }.map { .open($0, path, handle) }
        }
        let paths = ["", "/{collection}", "/{collection}/{list}", "/{collection}/{list}/{file}"]
        return paths.flatMap { routes(Self.allowed + Self.refused, DAVPath.prefix + $0, respond) }
            // For clients that are given Larder's own address.
            + routes(["PROPFIND"], "/", respond)
            + routes(["GET", "OPTIONS", "PROPFIND"], "/.well-known/caldav") {
                Response(
                    status: .temporaryRedirect,
                    headers: [.location: handler.address.subPath(of: $0).text + DAVPath.root.text])
            }
    }

    private func respond(to call: Call) async throws -> Response {
        var response: Response
        do {
            response =
                call.request.method == .options
                ? Response(status: .ok) : try await handle(call, by: authenticate(call))
        } catch let refusal as DAVError {
            response = refusal.response
        } catch let refusal as TodoError {
            response = DAVError(refusal).response
        } catch  where APIError(error).code != .internalError {
            await APIError(error).holdBack()
            response = DAVError(APIError(error)).response
        }
        if let dav = HTTPField.Name("DAV") { response.headers[dav] = "1, calendar-access" }
        response.headers[.allow] = (Self.allowed + ["HEAD"]).joined(separator: ", ")
        response.headers[.xContentTypeOptions] = "nosniff"
        return response
    }

    /// The token names its user, so the user name is ignored.
    private func authenticate(_ call: Call) async throws -> Caller {
        let header = Text(call.request.headers[.authorization] ?? "").words
        guard header.count == 2, header[0].folded == "basic",
            let pair = Data(base64Encoded: header[1].string),
            let token = Text(bytes: Bytes(Array(pair))).cut(at: ":")?.tail.trimmed.string,
            PersonalToken.isWellFormed(token)
        else {
            throw DAVError(
                .unauthorized, "The password is a personal token. Make one in Larder's settings.")
        }
        return try await authenticator.caller(
            [.authorization: "Bearer \(token)"], trace: call.context.trace)
    }

    private func handle(_ call: Call, by caller: Caller) async throws -> Response {
        let request = DAVRequest(
            call, by: caller, subPath: handler.address.subPath(of: call).text,
            milliseconds: handler.library.now())
        let response: Response =
            switch (call.request.method.rawValue, DAVPath(call.request.uri.path)) {
            case ("MKCOL", _), ("MKCALENDAR", _), ("DELETE", .list):
                throw APIError(.forbidden, "Lists are made, shared and deleted in Larder itself.")
            case (_, nil): throw TodoError.notFound
            case ("PROPFIND", let path?): try await findProperties(of: path, request)
            case ("PROPPATCH", let path?): try await refuseProperties(of: path, request)
            case ("REPORT", .list(let list)): try await report(on: list, request)
            case ("REPORT", _): throw Self.unsupportedReport
            case ("GET", .task(let list, let file)), ("HEAD", .task(let list, let file)):
                try await get(file, of: list, request)
            case ("GET", let path?), ("HEAD", let path?): try await explain(path, request)
            case ("PUT", .task(let list, let file)): try await put(file, of: list, request)
            case ("DELETE", .task(let list, let file)): try await delete(file, of: list, request)
            case ("MOVE", .task(let list, let file)): try await move(file, of: list, request)
            default: throw DAVError(.methodNotAllowed, "This address does not take this method.")
            }
        authenticator.rates.charge(caller.rated, bytes: response.body.contentLength ?? 0)
        return response
    }
}
