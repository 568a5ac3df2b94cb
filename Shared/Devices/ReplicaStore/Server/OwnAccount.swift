internal import Foundation
internal import NIOHTTP1

/// What the server says when an account has been deleted.
package struct FarewellAnswer: Codable, Sendable {
    /// When the servers will have forgotten the last of it.
    package var goneAt: JSONTime
}

extension ReplicaStore {
    /// Gives the account another name, which this device uses from now on.
    package func rename(to name: String, password: String) async throws {
        let _: GatewayClient.Nothing = try await ask(
            .PUT, "/v1/username", ["username": name, "password": password])
        try await refreshSession(refused: try await accessToken())
    }

    /// Deletes the account on the server for good, and then everything that this device has of it.
    package func deleteAccount(password: String) async throws -> FarewellAnswer {
        let farewell: FarewellAnswer = try await ask(
            .POST, "/v1/deletion", ["password": password])
        try folder.setCurrent(nil)
        for ending in ["", "-wal", "-shm"] {
            try? FileManager.default.removeItem(atPath: folder.storePath(of: user) + ending)
        }
        return farewell
    }
}

extension Administration {
    /// Deletes somebody's account for good.
    package func delete(_ name: String) async throws -> FarewellAnswer {
        try await ask(.DELETE, Self.path(of: name))
    }
}
