package import ListCRDT
internal import NIOCore
internal import NIOHTTP1
internal import ReplicaCore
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
            answer = try await store.send(
                .POST, "/v1/sync", contentType: SyncFormat.mediaType, body: request.encoded(),
                timeout: TimeAmount(timeout))
        } catch let error as DeviceError where error.kind != .tryAgain {
            let isOver = error.code == ReplicaStore.signedOut.code
            throw SyncFailure(kind: isOver ? .unauthorised : .refused, why: error.description)
        } catch { throw .unreachable(DeviceError(explaining: error).description) }
        if answer.status == .ok { return try Self.response(in: answer.body) }
        if answer.trouble.code == DeviceError.updateRequiredCode {
            throw SyncFailure(kind: .refused, why: answer.trouble.description, needsUpdate: true)
        }
        // During a rolling upgrade, the next attempt may reach a newer gateway.
        if answer.status == .unsupportedMediaType {
            throw SyncFailure(
                kind: .busy(retryAfterSeconds: 0),
                why: "The server is older than this program, and has to be updated.")
        }
        let kind = SyncMachine.Failure(
            status: answer.status.code, retryAfterSeconds: answer.retryAfterSeconds ?? 0)
        throw SyncFailure(
            kind: kind, why: kind == .refused ? answer.trouble.description : "The server is busy.")
    }

    package func hasRoom(in list: DocumentID, timeout: Duration) async -> Bool {
        struct Answer: Decodable { let hasRoom: Bool }
        let answer: Answer? = try? await store.ask(
            .GET, "/v1/lists/\(list.hex)/room", timeout: TimeAmount(timeout))
        return answer?.hasRoom == true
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
}

extension SyncEngine {
    /// Syncs with the store's own server.
    package init(_ store: ReplicaStore) {
        self.init(store: store, transport: GatewayTransport(store))
    }
}
