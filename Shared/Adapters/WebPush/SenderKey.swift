package import Accounts
internal import Crypto
internal import Foundation

/// The P-256 key by which push services know this server (VAPID, RFC 8292). A browser binds each
/// subscription to it.
package struct SenderKey: Sendable {
    private struct Claims: Encodable {
        var aud, sub: String
        var exp: UInt64
    }

    private let key: P256.Signing.PrivateKey

    /// All gateways derive the same one, and so does a server that was restored.
    package init(_ signingKey: SigningKey) throws {
        key = try P256.Signing.PrivateKey(rawRepresentation: signingKey.derivedSecret(for: "push"))
    }

    package init?(secretText: String) {
        guard let bytes = Base64URL.bytes(secretText),
            let key = try? P256.Signing.PrivateKey(rawRepresentation: bytes)
        else { return nil }
        self.key = key
    }

    package var secretText: String { Base64URL.text(key.rawRepresentation) }

    /// What browsers take as `applicationServerKey`.
    package var publicText: String { Base64URL.text(key.publicKey.x963Representation) }

    /// Whom push services are told to contact, if the operator has named nobody. Apple refuses a name
    /// that is not public, and a token without one.
    package static func contact(for appURL: String) -> String {
        let labels = URL(string: appURL)?.host()?.lowercased().split(separator: ".") ?? []
        let isPublic =
            labels.count > 1 && labels.last?.first?.isLetter == true
            && !privateDomains.contains(labels.last ?? "")
        return "https://" + (isPublic ? labels.joined(separator: ".") : "example.org")
    }

    private static let privateDomains: Set<Substring> = [
        "arpa", "corp", "example", "home", "internal", "invalid", "lan", "local", "localdomain",
        "localhost", "test",
    ]

    /// The value of the header `Authorization`.
    ///
    /// - Parameter contact: a `mailto:` or `https:` address of whoever runs the server.
    package func authorization(at origin: PushOrigin, contact: String, untilSeconds: UInt64) throws
        -> String
    {
        let claims = try Claims(aud: origin.description, sub: contact, exp: untilSeconds)
            .sortedJSON().utf8
        let signed =
            Base64URL.text(#"{"typ":"JWT","alg":"ES256"}"#.utf8) + "." + Base64URL.text(claims)
        let signature = try key.signature(for: Array(signed.utf8)).rawRepresentation
        return "vapid t=\(signed).\(Base64URL.text(signature)), k=\(publicText)"
    }
}
