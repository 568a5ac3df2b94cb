import Crypto
import Foundation
import ListCRDT

/// Issues and checks the tokens in links with which people choose a new password.
///
/// A token has the form `<name>~<expiry, seconds since 1970>~<HMAC-SHA256>`. The code also covers
/// the password verifier of that moment, so a token ends with the password that it replaces: it is
/// good once, and the server stores nothing.
package struct PasswordResets: Sendable {
    package static let lifetimeSeconds: UInt64 = 24 * 3_600

    private let key: SymmetricKey

    /// Derives the HMAC key from the signing key, which all gateways share.
    package init(_ signingKey: SigningKey) {
        key = SymmetricKey(data: signingKey.derivedSecret(for: "reset"))
    }

    /// - Parameter now: milliseconds since 1970.
    package func token(for account: AccountRecord, now: UInt64) -> String {
        let head = "\(account.username)~\(now / 1_000 + Self.lifetimeSeconds)"
        let code = HMAC<SHA256>.authenticationCode(for: Self.signed(head, account), using: key)
        return "\(head)~\(Base64URL.text(code))"
    }

    /// Whose token this says it is. Nil if it has run out or cannot be one.
    package static func username(in token: String, now: UInt64) -> Username? {
        let parts = token.split(separator: "~", omittingEmptySubsequences: false)
        guard parts.count == 3, let end = UInt64(parts[1]), now / 1_000 < end,
            parts[2].utf8.count == 43
        else { return nil }
        return try? Username(String(parts[0]))
    }

    /// Whether the token was issued for this account, and its password is still the same.
    package func isValid(_ token: String, for account: AccountRecord, now: UInt64) -> Bool {
        guard Self.username(in: token, now: now)?.text == account.username,
            let end = token.lastIndex(of: "~"),
            let code = Data(
                base64Encoded: token[token.index(after: end)...].replacing("-", with: "+")
                    .replacing("_", with: "/") + "=")
        else { return false }
        return HMAC<SHA256>.isValidAuthenticationCode(
            code, authenticating: Self.signed(String(token[..<end]), account), using: key)
    }

    private static func signed(_ head: String, _ account: AccountRecord) -> Data {
        Data("\(head)~\(account.user.hex)~".utf8) + account.verifier.bytes
    }
}
