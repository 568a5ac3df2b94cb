internal import NIOHTTP1

/// Somebody's copy of a list, which a restored server takes back once an owner accepts it.
package struct CopyAnswer: Codable, Sendable {
    /// Something that it does and that only an owner may do.
    package struct Change: Codable, Sendable {
        /// `member`, `guest`, `invitation`, `link`, `trashed` or `untrashed`.
        package var subject: String
        package var name, role: String?
    }

    package var id, list, listName, heldBy: String
    package var offeredAt: JSONTime
    package var changes: [Change]
}

extension ReplicaStore {
    private struct Copies: Decodable {
        var copies: [CopyAnswer]
    }

    /// Those that wait for this person.
    package func offeredCopies() async throws -> [CopyAnswer] {
        let answer: Copies = try await ask(.GET, "/v1/copies")
        return answer.copies
    }

    package func accept(_ copy: CopyAnswer) async throws {
        let _: Unread = try await ask(.POST, "/v1/copies/\(copy.id)")
    }
}
