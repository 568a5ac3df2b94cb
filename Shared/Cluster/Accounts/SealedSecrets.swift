import Crypto
import Foundation

/// Encrypts secrets that gateways store and have to read again. The key derives from the signing
/// key, so databases and Redis alone do not reveal them.
package struct SealedSecrets: Sendable {
    private let secret: [UInt8]
    private var key: SymmetricKey { SymmetricKey(data: secret) }

    package init(_ signingKey: SigningKey) {
        secret = signingKey.derivedSecret(for: "sealed-secrets")
    }

    /// - Parameter purpose: what the secret is for. It opens for no other.
    package func seal(_ text: String, for purpose: String) throws -> [UInt8] {
        let box = try ChaChaPoly.seal(
            Data(text.utf8), using: key, authenticating: Data(purpose.utf8))
        return Array(box.combined)
    }

    /// Nil if it was sealed for another purpose or under another signing key, or was changed.
    package func open(_ sealed: [UInt8], for purpose: String) -> String? {
        guard let box = try? ChaChaPoly.SealedBox(combined: sealed),
            let text = try? ChaChaPoly.open(box, using: key, authenticating: Data(purpose.utf8))
        else { return nil }
        return String(decoding: text, as: UTF8.self)
    }
}
