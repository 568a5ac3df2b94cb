import Crypto
import Foundation

/// The secret in the link with which somebody becomes the administrator of a server that has none.
///
/// It is the HMAC of a random seed (`SetupSeeds`) under the signing key. The key keeps it from those
/// who can read the seed, and the seed ends with its use: a link in an old log does not work again
/// when a server loses its data and keeps its key.
///
/// The server publishes the seed as a `challenge`, from which the key's holder computes the token.
/// The challenge is signed, so the command line sends nothing made with a key to another key's server.
package struct SetupToken: Sendable {
    package let text: String
    /// `<seed>.<signature>`.
    package let challenge: String

    package init(seed: String, key: SigningKey) {
        let secret = SymmetricKey(data: key.derivedSecret(for: "setup"))
        func code(_ purpose: String) -> String {
            let message = Data("\(purpose).\(seed)".utf8)
            return Base64URL.text(HMAC<SHA256>.authenticationCode(for: message, using: secret))
        }
        text = code("token")
        challenge = "\(seed).\(code("challenge"))"
    }

    /// Returns nil if the challenge is from a server with another key.
    package init?(challenge: String, key: SigningKey) {
        self.init(seed: String(challenge.prefix { $0 != "." }), key: key)
        guard self.challenge == challenge else { return nil }
    }

    /// Compares digests, so that the time tells nothing about the token.
    package func matches(_ given: String) -> Bool {
        SHA256.hash(data: Data(given.utf8)) == SHA256.hash(data: Data(text.utf8))
    }

    /// The token is in the fragment, which browsers send neither to servers nor in `Referer`.
    package func link(at address: String) -> String {
        "\(address.hasSuffix("/") ? String(address.dropLast()) : address)/setup#/\(text)"
    }
}
