internal import Bus
internal import COpenAPI
internal import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird

/// Routes about the service itself: a greeting, the API's description, its health, and where live updates are.
struct MetaRoutes: Sendable {
    private struct Endpoints: Encodable {
        var live: String
    }

    private static let noEdits = APIError(
        .unavailable, "Edits cannot be saved through this gateway at this moment.")

    let parts: GatewayAPI.Parts

    var routes: [Route] {
        [
            .open(.get, "/") { _ in
                Answer(Array(Self.greeting.utf8), "text/plain; charset=utf-8").response
            },
            .open(.get, "/v1/openapi.json") { _ in
                Answer(OpenAPIDocument.bytes, "application/json; charset=utf-8").response
            },
            .open(.get, "/v1/health") { _ in
                let state = try await parts.servingState()
                guard state.writable == .all else { throw Self.noEdits }
                guard state.hasLiveUpdates else { throw LiveProxy.noBridge }
                return .json(["healthy": true])
            },
            .open(.get, "/v1/endpoints") { call in
                // Load balancers check this. A machine that is cut off may still have a Redis and a bridge.
                if parts.machine != nil, try await parts.servingState().writable == .none {
                    throw Self.noEdits
                }
                // Any bridge will do. The random choice spreads devices over them.
                guard let bridge = try await parts.bridges().randomElement(),
                    let direct = bridge.liveURL
                else { throw LiveProxy.noBridge }
                let own = "ws\(parts.address.of(call).dropFirst("http".count))\(LiveProxy.path)"
                return .json(Endpoints(live: bridge.door?.isUsual == true ? own : direct))
            },
        ]
    }

    private static let greeting = """
        This is Larder: shared lists that are kept on people's own devices and made to agree.
        The API is described at /v1/openapi.json, everything else in the project's README.

        """
}

/// The API's description in OpenAPI 3.1: the content of `openapi.json`.
package enum OpenAPIDocument {
    package static var bytes: [UInt8] {
        Array(UnsafeBufferPointer(start: larder_openapi_bytes(), count: larder_openapi_count()))
    }
}
