internal import Foundation
internal import NIOHTTP1

/// What a server tells an administrator about an account.
package struct PersonAnswer: Codable, Sendable {
    package var id, username: String
    package var createdAt: JSONTime
    package var administrator, locked: Bool
    /// How many lists the person has.
    package var lists: Int
}

package struct SettingsAnswer: Codable, Sendable {
    /// Whether this person is an administrator.
    package var administrator: Bool
    /// Who may make an account: `open`, `invitation` or `closed`.
    package var registration: String
    /// Whether lists may be shared by a link.
    package var links: Bool
}

package struct ResetLinkAnswer: Codable, Sendable {
    package var token, url: String
    package var expiresAt: JSONTime
}

/// What a server without an administrator tells anybody.
package struct SetupAnswer: Codable, Sendable {
    /// Nil if it has one.
    package var challenge: String?
    package var publicUrl: String?
}

extension GatewayClient {
    package func setupState() async throws -> SetupAnswer {
        try await json(.GET, "/v1/setup", Nothing?.none)
    }
}

/// Requests that only administrators may make.
package struct Administration: Sendable {
    private enum Asker: Sendable {
        case person(ReplicaStore)
        case operators(GatewayClient, token: String)
    }

    private struct People: Codable {
        var users: [PersonAnswer]
        var more: Bool
    }

    private struct Change: Codable {
        var locked, administrator: Bool?
    }

    private static let path = "/v1/admin"
    private let asker: Asker

    /// As the person who is logged in on this device.
    package init(_ store: ReplicaStore) { asker = .person(store) }

    /// - Parameter token: an access token of the servers' operators.
    package init(server: String, token: String) {
        asker = .operators(GatewayClient(server: server), token: token)
    }

    func client() async throws -> GatewayClient {
        switch asker {
        case .person(let store): try await store.gateway()
        case .operators(let client, _): client
        }
    }

    package func settings() async throws -> SettingsAnswer { try await ask(.GET, Self.path) }

    package func set(registration: String) async throws -> SettingsAnswer {
        try await ask(.PATCH, Self.path, ["registration": registration])
    }

    package func set(links: Bool) async throws -> SettingsAnswer {
        try await ask(.PATCH, Self.path, ["links": links])
    }

    package func people() async throws -> [PersonAnswer] {
        var people: [PersonAnswer] = []
        while true {
            let after = Self.escaped(people.last?.username ?? "")
            let next: People = try await ask(.GET, "\(Self.path)/users?after=\(after)")
            people += next.users
            guard next.more, !next.users.isEmpty else { return people }
        }
    }

    /// What is nil stays as it is.
    package func change(_ name: String, locked: Bool? = nil, administrator: Bool? = nil)
        async throws -> PersonAnswer
    {
        try await ask(
            .PATCH, Self.path(of: name),
            Change(locked: locked, administrator: administrator))
    }

    package func resetLink(for name: String) async throws -> ResetLinkAnswer {
        try await ask(.POST, "\(Self.path(of: name))/reset")
    }

    /// Has the servers take back from devices what they have lost.
    package func confirmRollback() async throws {
        let _: GatewayClient.Nothing = try await ask(.POST, "\(Self.path)/rollback")
    }

    func ask<Content: Encodable, Result: Decodable>(
        _ method: HTTPMethod, _ path: String, _ content: Content? = GatewayClient.Nothing?.none
    ) async throws -> Result {
        switch asker {
        case .person(let store): try await store.ask(method, path, content)
        case .operators(let client, let token):
            try await GatewayClient.confirmed(client.server).json(
                method, path, token: token, content)
        }
    }

    static func path(of name: String) -> String { "\(path)/users/\(escaped(name))" }

    private static func escaped(_ name: String) -> String {
        name.addingPercentEncoding(
            withAllowedCharacters: .alphanumerics.union(CharacterSet(charactersIn: "-_."))) ?? ""
    }
}

/// A link that a server has made for somebody, or only the token in it: to a list
/// (`https://…/join/TOKEN`, or `https://…/join#TOKEN` for anyone), to choose a new password
/// (`https://…/reset#TOKEN`), or to become the first administrator (`https://…/setup#/TOKEN`).
package struct ServerLink: Sendable, Hashable {
    /// Nil if only the token is known.
    package let server: String?
    package let token: String
    /// Whether it needs no account.
    package let isForAnyone: Bool

    package init(_ text: String) {
        // An invitation's token has 43 characters, and may begin like that of a link.
        isForAnyone = text.contains("/join#") || text.hasPrefix("link_") && text.utf8.count != 43
        for part in ["/join/", "/join#", "/reset#", "/setup#/"] {
            guard let place = text.firstRange(of: part) else { continue }
            server = String(text[..<place.lowerBound])
            token = String(text[place.upperBound...])
            return
        }
        (server, token) = (nil, text)
    }
}

extension SignIn {
    /// Sets a new password with a link that an administrator has handed out.
    package static func reset(_ password: String, with token: String, at server: String)
        async throws
    {
        let _: GatewayClient.Nothing = try await GatewayClient.confirmed(server).json(
            .POST, "/v1/resets", ["token": token, "password": password])
    }
}
