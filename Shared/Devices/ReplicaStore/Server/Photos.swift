internal import Foundation
package import ListCRDT
internal import NIOHTTP1

/// Photos are not kept on this device.
extension ReplicaStore {
    private static let attemptsMax = 10

    /// Nil if the server does not have it.
    package func photo(_ id: Identifier, of list: DocumentID) async throws -> [UInt8]? {
        let answer = try await sendPatiently(.GET, id, list, nil)
        guard answer.status != .notFound else { return nil }
        guard answer.status == .ok else { throw answer.trouble }
        return answer.body
    }

    package func upload(photo bytes: [UInt8], as id: Identifier, to list: DocumentID) async throws {
        let answer = try await sendPatiently(.PUT, id, list, bytes)
        guard answer.status == .noContent else { throw answer.trouble }
    }

    /// Many photos in a row meet the server's limit of requests.
    private func sendPatiently(
        _ method: HTTPMethod, _ id: Identifier, _ list: DocumentID, _ body: [UInt8]?
    ) async throws -> GatewayClient.Answer {
        var attempts = 0
        while true {
            let answer = try await send(
                method, "/v1/lists/\(list.hex)/photos/\(id.hex)", contentType: "image/jpeg",
                body: body, timeout: GatewayClient.patience)
            attempts += 1
            guard let seconds = answer.retryAfterSeconds, seconds <= 10, attempts < Self.attemptsMax
            else { return answer }
            try await Task.sleep(for: .seconds(seconds))
        }
    }
}
