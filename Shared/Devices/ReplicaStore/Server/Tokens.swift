internal import GRDB
package import ListCRDT
internal import NIOHTTP1

package struct TokenAnswer: Codable, Sendable {
    package var id: String
    package var name: String
    package var readOnly: Bool
    /// Nil for all.
    package var lists: [String]?
    package var createdAt: JSONTime
    package var expiresAt: JSONTime?
    package var usedAt: JSONTime?
    /// Only when it is made.
    package var token: String?
    /// Only to the token itself.
    var user: SessionAnswer.User?
}

/// A person's personal tokens.
extension ReplicaStore {
    private struct NewToken: Encodable {
        var name: String
        var readOnly: Bool
        var lists: [String]?
        var expiresInSeconds: Int?
        var timeZone: String?
    }

    private struct Tokens: Decodable {
        var tokens: [TokenAnswer]
    }

    package func tokens() async throws -> [TokenAnswer] {
        let answer: Tokens = try await ask(.GET, "/v1/tokens")
        return answer.tokens
    }

    package func makeToken(
        named name: String, isReadOnly: Bool, lists: [DocumentID]?, seconds: Int?,
        timeZone: String? = nil
    )
        async throws -> TokenAnswer
    {
        let wanted = NewToken(
            name: name, readOnly: isReadOnly, lists: lists?.map(\.hex), expiresInSeconds: seconds,
            timeZone: timeZone)
        return try await ask(.POST, "/v1/tokens", wanted)
    }

    package func revokeToken(_ id: String) async throws {
        let _: GatewayClient.Nothing = try await ask(.DELETE, "/v1/tokens/\(id)")
    }
}

extension SignIn {
    /// Makes the account of a personal token the folder's current one. The token takes the place of
    /// the access token, and there is no refresh token.
    package static func enter(_ folder: DataFolder, server: String, token: String) async throws
        -> ReplicaStore
    {
        guard token.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) else {
            throw DeviceError(.usage, "no_token", "That is no token. A token begins with larder_.")
        }
        let answer: TokenAnswer = try await GatewayClient.confirmed(server).json(
            .GET, "/v1/tokens/current", token: token, GatewayClient.Nothing?.none)
        guard let user = answer.user, let id = UserID(hex: user.id) else {
            throw DeviceError.refused("not_larder", "\(server) did not say who you are.")
        }
        let store = try await ReplicaStore.open(
            id, named: user.username, server: server, in: folder)
        if answer.readOnly || answer.lists != nil, try await store.pendingCount() > 0 {
            throw DeviceError.refused(
                "unsent_edits",
                "This folder has edits that were not sent, and the token may not be good for them. Sync first, or choose another folder with --data."
            )
        }
        try await store.edit { writer in
            try writer.db.run("UPDATE device SET accessToken = ?, refreshToken = NULL", [token])
        }
        // Such a token may not read the shelf.
        for list in (answer.lists ?? []).compactMap({ DocumentID(hex: $0) }) {
            try await store.follow(list, named: "shared list")
        }
        try folder.setCurrent(id)
        return store
    }
}
