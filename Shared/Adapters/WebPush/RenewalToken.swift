package import Accounts
internal import Crypto
package import ListCRDT

/// Lets a service worker replace the endpoint of one session's subscription, and nothing else. It cannot
/// use the session's own tokens, which only a page may refresh.
package struct RenewalToken: Sendable {
    private static let idsBytes = 32

    private let secret: [UInt8]

    package init(_ signingKey: SigningKey) { secret = signingKey.derivedSecret(for: "renewal") }

    package func text(for session: Identifier, of user: UserID) -> String {
        let ids = user.bytes + session.bytes
        let code = HMAC<SHA256>.authenticationCode(for: ids, using: SymmetricKey(data: secret))
        return Base64URL.text(ids + Array(code))
    }

    /// Nil unless this server has made the token.
    package func read(_ text: String) -> (session: Identifier, user: UserID)? {
        guard let bytes = Base64URL.bytes(text),
            HMAC<SHA256>.isValidAuthenticationCode(
                Array(bytes.dropFirst(Self.idsBytes)),
                authenticating: Array(bytes.prefix(Self.idsBytes)),
                using: SymmetricKey(data: secret)),
            let user = UserID(bytes: Array(bytes.prefix(16))),
            let session = Identifier(bytes: Array(bytes.dropFirst(16).prefix(16)))
        else { return nil }
        return (session, user)
    }
}
