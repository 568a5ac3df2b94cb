internal import Accounts
internal import Crypto
internal import Foundation
package import GatewayHTTP
package import ListCRDT

/// The token in an invitation's link: the list's id and a secret. The list itself stores only a
/// hash of the secret.
package struct InvitationToken: Hashable, Sendable {
    private static let secretBytes = 16

    package let list: DocumentID
    private let secret: [UInt8]

    package init(invitingTo list: DocumentID) {
        self.list = list
        secret = (0..<Self.secretBytes).map { _ in UInt8.random(in: .min ... .max) }
    }

    /// Nil if the text cannot be a token.
    package init?(text: String) {
        guard let data = Base64URL.bytes(text), data.count == 16 + Self.secretBytes,
            let list = DocumentID(bytes: Array(data.prefix(16)))
        else { return nil }
        self.list = list
        secret = Array(data.suffix(Self.secretBytes))
    }

    /// The token in base64url: 43 characters.
    package var text: String { Base64URL.text(list.bytes + secret) }

    /// The key under which the invitation is stored among the list's members: the first 16 bytes of
    /// the secret's SHA-256 hash.
    package var key: EntryKey {
        EntryKey(.members, EntryID(bytes: Array(SHA256.hash(data: secret).prefix(16))) ?? .zero)
    }

    /// The invitation of this token. Throws if there is none, or if it has run out.
    package func invitation(in list: Document, now: UInt64) throws -> InvitationView {
        guard list.trashed == nil,
            let invitation = list.list.invitations.first(where: { $0.id == key.id })
        else {
            throw Self.unknown
        }
        guard now < invitation.expiresMilliseconds ?? 0 else {
            throw APIError(.invitationExpired, "The invitation has run out. Ask for a new one.")
        }
        return invitation
    }

    package static let unknown = APIError(
        .invitationNotFound, "There is no such invitation, or no longer.")
}
