import Crypto
import Foundation
package import ListCRDT

/// A guest's refresh token. The server stores nothing of it, so it lasts as long as the link does.
package struct GuestPass: Hashable, Sendable {
    package static let prefix = "guest_"

    package let list: DocumentID
    package var link: EntryID
    fileprivate let secret: Identifier
    package var username: String

    /// It stays the same when the guest comes by another link to the list.
    package var user: UserID {
        let hash = SHA256.hash(data: Array("larder.guest.".utf8) + list.bytes + secret.bytes)
        return UserID(bytes: Array(hash.prefix(16))) ?? .zero
    }

    fileprivate var bytes: [UInt8] { list.bytes + link.bytes + secret.bytes + username.utf8 }
}

extension GuestPass {
    package init(newFor link: EntryID, of list: DocumentID) {
        self.init(list: list, link: link, secret: .secureRandom(), username: Guest.mark)
    }
}

/// Writes and reads passes: `guest_`, then in base64url an HMAC-SHA256 and what it is of.
package struct GuestPasses: Sendable {
    private static let codeBytes = SHA256.byteCount

    private let key: SymmetricKey

    package init(_ signingKey: SigningKey) {
        key = SymmetricKey(data: signingKey.derivedSecret(for: "guest"))
    }

    package func text(of pass: GuestPass) -> String {
        let code = HMAC<SHA256>.authenticationCode(for: pass.bytes, using: key)
        return GuestPass.prefix + Base64URL.text(Array(code) + pass.bytes)
    }

    /// Nil if the text cannot be a pass. One that is not signed was made up, or is older than the key.
    package func read(_ text: String) -> (pass: GuestPass, isSigned: Bool)? {
        guard text.hasPrefix(GuestPass.prefix), text.utf8.count <= AccessTokens.bytesMax,
            let bytes = Base64URL.bytes(text.dropFirst(GuestPass.prefix.count))
        else { return nil }
        let content = Array(bytes.dropFirst(Self.codeBytes))
        func id(_ index: Int) -> Identifier? {
            Identifier(bytes: Array(content.dropFirst(16 * index).prefix(16)))
        }
        guard let list = id(0), let link = id(1), let secret = id(2) else { return nil }
        let username = String(decoding: content.dropFirst(3 * 16), as: UTF8.self)
        return (
            GuestPass(list: list, link: link, secret: secret, username: username),
            HMAC<SHA256>.isValidAuthenticationCode(
                Array(bytes.prefix(Self.codeBytes)), authenticating: content, using: key)
        )
    }
}
