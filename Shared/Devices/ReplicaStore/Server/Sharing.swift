internal import Foundation
package import ListCRDT
internal import NIOHTTP1

/// Requests that need the server: inviting people, changing members, and reading the history.
extension ReplicaStore {
    package func invite(to list: DocumentID, as role: Role) async throws -> InvitationAnswer {
        try await ask(.POST, "/v1/lists/\(list.hex)/invitations", ["role": role.word])
    }

    /// - Parameter token: the token of an invitation, or the link that ends in it.
    package func join(token: String) async throws -> DocumentID {
        let last = token.split(separator: "/").last.map(String.init) ?? token
        let escaped =
            last.addingPercentEncoding(
                withAllowedCharacters: .alphanumerics.union(CharacterSet(charactersIn: "-_.")))
            ?? last
        return try await follow(await ask(.POST, "/v1/invitations/\(escaped)"))
    }

    func follow(_ joined: JoinedList) async throws -> DocumentID {
        guard let list = DocumentID(hex: joined.id) else {
            throw DeviceError.refused("not_larder", "The server did not say which list that is.")
        }
        try await follow(list, named: joined.name ?? "shared list")
        return list
    }

    package func history(of list: DocumentID, limit: Int) async throws -> HistoryAnswer {
        try await ask(.GET, "/v1/lists/\(list.hex)/history?limit=\(limit)")
    }

    /// - Parameter role: the new role, or nil to remove the member.
    package func set(_ role: Role?, of member: UserID, in list: DocumentID) async throws {
        let path = "/v1/lists/\(list.hex)/members/\(member.hex)"
        if let role {
            let _: Unread = try await ask(.PUT, path, ["role": role.word])
        } else {
            let _: Unread = try await ask(.DELETE, path)
        }
    }
}

/// An answer whose content is ignored.
struct Unread: Decodable {
    init(from decoder: any Decoder) throws {}
}
