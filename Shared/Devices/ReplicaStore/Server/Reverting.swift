internal import Foundation
package import ListCRDT
internal import NIOCore
internal import NIOHTTP1

/// The answer of `/v1/lists/{list}/revert`.
package struct RevertAnswer: Codable, Sendable {
    package struct List: Codable, Sendable {
        package let id, name: String
        package let kind: String?
        package let servings: Int?
        package let rows: [Row]
    }

    package struct Row: Codable, Sendable {
        package let text: String
        package let checked: Bool
        package let note, category, due: String?
    }

    package struct MovedItem: Codable, Sendable {
        package let item, list: String
    }

    package let list: List
    package let restored, changed, removed: [String]
    package let listFields, movedHere: [String]
    package let movedAway: [MovedItem]
    package let edits, unknown: Int
    package let undo: String?
}

extension ReplicaStore {
    /// - Parameter fields: those of the request's body.
    package func revert(_ list: DocumentID, _ fields: [String: String], isPreview: Bool)
        async throws -> RevertAnswer
    {
        let (path, timeout) = ("/v1/lists/\(list.hex)/revert", TimeAmount.minutes(5))
        guard isPreview else { return try await postOnce(path, fields, timeout: timeout) }
        let query = fields.map {
            "\($0)=\($1.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "")"
        }
        return try await ask(
            .GET, path + "?" + query.sorted().joined(separator: "&"), timeout: timeout)
    }

    /// Repeats the request with the same key if its answer is lost, since only that has the token for undoing.
    private func postOnce(_ path: String, _ fields: [String: String], timeout: TimeAmount)
        async throws -> RevertAnswer
    {
        let key = UUID().uuidString
        for seconds in [1, 2, 4] {
            do {
                return try await ask(.POST, path, fields, idempotencyKey: key, timeout: timeout)
            } catch let error where DeviceError(explaining: error).kind == .tryAgain {
                try await Task.sleep(for: .seconds(seconds))
            }
        }
        return try await ask(.POST, path, fields, idempotencyKey: key, timeout: timeout)
    }
}
