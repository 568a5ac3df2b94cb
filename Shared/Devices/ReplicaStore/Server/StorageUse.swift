internal import NIOHTTP1

/// How much of its quota an account has used. Both are nil if the server has none.
package struct StorageUse: Decodable, Sendable {
    package var usedBytes, quotaBytes: Int?

    package var isFull: Bool { usedBytes ?? 0 >= quotaBytes ?? .max }
}

extension ReplicaStore {
    package func storageUse() async throws -> StorageUse { try await ask(.GET, "/v1/storage") }
}
