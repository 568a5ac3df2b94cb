internal import Foundation
internal import GRDB
package import ListCRDT
internal import NIOHTTP1

package struct LinkAnswer: Codable, Sendable {
    package var id, role: String
    package var createdAt: JSONTime
    package var expiresAt: JSONTime?
    package var guests: Int
    /// Whether it admits nobody new. Nil from servers up to 0.6.0.
    package var closed: Bool?
    /// Only when it is made.
    package var token, url: String?
}

/// Links with which anyone may use a list, and being the guest of one.
extension ReplicaStore {
    private struct NewLink: Encodable {
        var role: String
        var expiresInSeconds: Int?
    }

    private struct Links: Decodable {
        var links: [LinkAnswer]
    }

    /// No account's name has a parenthesis.
    package static func isGuest(_ username: String) -> Bool {
        username.utf8.last == UInt8(ascii: ")")
    }

    package func makeLink(to list: DocumentID, as role: Role, seconds: Int?) async throws
        -> LinkAnswer
    {
        try await ask(
            .POST, "/v1/lists/\(list.hex)/links",
            NewLink(role: role.word, expiresInSeconds: seconds))
    }

    package func links(of list: DocumentID) async throws -> [LinkAnswer] {
        let answer: Links = try await ask(.GET, "/v1/lists/\(list.hex)/links")
        return answer.links
    }

    package func revokeLink(_ link: EntryID, of list: DocumentID) async throws {
        let _: GatewayClient.Nothing = try await ask(
            .DELETE, "/v1/lists/\(list.hex)/links/\(link.hex)")
    }

    /// Makes this account a member by a link's token, or by the refresh token of its guest.
    package func join(byLink token: String) async throws -> DocumentID {
        try await follow(await ask(.POST, "/v1/links/join", ["token": token]))
    }

    /// Nil unless this is a guest who has not left.
    package func guestPass() async throws -> String? {
        Self.isGuest(username) ? try await session()?.refreshToken : nil
    }
}

extension SignIn {
    private struct NewGuest: Encodable {
        var token: String
        var name, refreshToken: String?
    }

    /// Asks for a guest's tokens. Without a name, that stores nothing.
    ///
    /// - Parameter pass: of an earlier guest. If it is of the same list, they stay who they are.
    package static func visit(
        _ token: String, at server: String, after pass: String? = nil, name: String? = nil
    ) async throws -> SessionAnswer {
        try await GatewayClient.confirmed(server).json(
            .POST, "/v1/guests", NewGuest(token: token, name: name, refreshToken: pass))
    }

    /// Makes a guest the folder's current account, and returns it with their list.
    package static func enter(_ folder: DataFolder, server: String, as visit: SessionAnswer)
        async throws -> (ReplicaStore, DocumentID)
    {
        guard let guest = visit.guest else {
            throw DeviceError.refused("not_larder", "\(server) did not say which list that is.")
        }
        let store = try await enter(folder, server: server, with: visit)
        return (store, try await store.follow(JoinedList(id: guest.list, name: guest.listName)))
    }
}
