internal import NIOCore
internal import NIOHTTP1
package import SyncProtocol

/// Sends sync requests to a gateway, as `POST /v1/sync`.
package struct GatewayTransport: SyncTransport {
    private let store: ReplicaStore

    package init(_ store: ReplicaStore) { self.store = store }

    package func exchange(
        _ request: SyncRequest, timeout: Duration
    ) async throws(SyncFailure) -> SyncResponse {
        let answer: GatewayClient.Answer
        do {
            answer = try await store.gateway().send(
                .POST, "/v1/sync", token: try await store.accessToken(),
                contentType: SyncFormat.mediaType,
                body: request.encoded(), timeout: TimeAmount(timeout))
        } catch {
            throw .unreachable((error as? DeviceError)?.description ?? "\(error)")
        }
        switch answer.status {
        case .ok: return try Self.response(in: answer.body)
        case .unauthorized: throw .unauthorised
        case .serviceUnavailable, .tooManyRequests, .badGateway, .gatewayTimeout,
            .internalServerError:
            throw .busy(retryAfterSeconds: answer.retryAfterSeconds)
        default: throw .refused(answer.trouble.description)
        }
    }

    package static func response(in body: [UInt8]) throws(SyncFailure) -> SyncResponse {
        do { return try SyncResponse(decoding: body) } catch {
            // Text, such as the log-in page of a Wi-Fi network.
            if String(validating: body, as: UTF8.self)?.contains("<") == true {
                throw .unreachable("What answered is not the server.")
            }
            throw .refused("The server's answer cannot be read (\(error)). Is this larder too old?")
        }
    }

    package func refreshSession() async throws -> Bool {
        do {
            try await store.refreshSession(refused: try await store.accessToken())
            return true
        } catch let error as DeviceError where error.kind != .tryAgain {
            return false
        }
    }
}

extension SyncEngine {
    /// Syncs with the store's own server.
    package init(_ store: ReplicaStore) {
        self.init(store: store, transport: GatewayTransport(store))
    }
}
