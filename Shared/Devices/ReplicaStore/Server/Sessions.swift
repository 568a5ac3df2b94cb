internal import NIOHTTP1

package struct SessionsAnswer: Codable, Sendable {
    package struct Session: Codable, Sendable {
        package var id: String
        package var device: String
        package var address: String
        package var createdAt: JSONTime
        package var seenAt: JSONTime
        /// Whether it is this device's.
        package var current: Bool
    }

    package var sessions: [Session]
}

/// Where a person is logged in, and their password.
extension ReplicaStore {
    package func sessions() async throws -> [SessionsAnswer.Session] {
        let answer: SessionsAnswer = try await ask(.GET, "/v1/sessions")
        return answer.sessions
    }

    /// Ends one of the person's sessions, or all but this one if `id` is nil.
    package func endSession(_ id: String?) async throws {
        let _: GatewayClient.Nothing = try await ask(.DELETE, "/v1/sessions/\(id ?? "others")")
    }

    private struct PasswordChange: Encodable {
        var password, newPassword: String
        var keepTokens: [String]
    }

    /// Changes the password, which ends all other sessions and the tokens that are not kept.
    package func changePassword(from old: String, to new: String, keepingTokens ids: [String])
        async throws
    {
        let change = PasswordChange(password: old, newPassword: new, keepTokens: ids)
        let _: GatewayClient.Nothing = try await ask(.PUT, "/v1/password", change)
    }
}
