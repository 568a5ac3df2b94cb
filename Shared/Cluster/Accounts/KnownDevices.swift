import Crypto
import Foundation
import ListCRDT

/// Issues and checks device tokens. With one, a device proves that a person has logged in on it
/// before, so that other people's wrong guesses at the name do not lock that person out. A device
/// token does not log anybody in.
///
/// It has the form `<id>.<expiry, seconds since 1970>.<HMAC-SHA256 of both and the user name>`, so
/// the server stores nothing.
package struct KnownDevices: Sendable {
    package static let lifetimeSeconds: UInt64 = 365 * 24 * 3_600

    private let key: SymmetricKey

    /// Derives the HMAC key from the signing key, which all gateways share.
    package init(_ signingKey: SigningKey) {
        key = SymmetricKey(data: signingKey.derivedSecret(for: "device"))
    }

    /// - Parameter now: milliseconds since 1970.
    package func token(for username: Username, now: UInt64) -> String {
        let head = "\(Identifier.secureRandom().hex).\(now / 1_000 + Self.lifetimeSeconds)"
        let code = HMAC<SHA256>.authenticationCode(for: Self.signed(head, username), using: key)
        return "\(head).\(Data(code).base64EncodedString())"
    }

    /// Returns the device's id, or nil if the token is invalid, has expired, or belongs to another
    /// name.
    package func device(_ token: String, of username: Username, now: UInt64) -> String? {
        let parts = token.split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count == 3, let end = UInt64(parts[1]), now / 1_000 < end,
            let code = Data(base64Encoded: String(parts[2])),
            HMAC<SHA256>.isValidAuthenticationCode(
                code, authenticating: Self.signed("\(parts[0]).\(parts[1])", username), using: key)
        else { return nil }
        return String(parts[0])
    }

    private static func signed(_ head: String, _ username: Username) -> Data {
        Data("\(head).\(username.text)".utf8)
    }
}
