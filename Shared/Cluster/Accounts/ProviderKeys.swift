import Foundation
import JWTKit

/// A person as an identity provider knows them.
package struct ProvidersPerson: Hashable, Sendable {
    /// The provider's id of the person, which never changes.
    package let subject: String
    package let name: String?
}

package enum IdentityTokenError: Error, Hashable, Sendable {
    /// The provider may have new keys: get them and try again.
    case unknownKey
    /// The provider may have replaced a key and kept its id: get them and try again.
    case wrongSignature
    /// The claim with this name does not fit the log-in.
    case wrongClaim(String)
    case invalid
}

/// The public keys of an identity provider, which verify its identity tokens (OpenID Connect Core,
/// 3.1.3.7).
package struct ProviderKeys: Sendable {
    /// Longest token that is looked at.
    static let tokenBytesMax = 32 << 10
    private static let keysMax = 50
    /// How far the clocks of both servers may differ.
    private static let leewaySeconds = 60.0

    private struct Offer: Decodable {
        struct Key: Decodable {
            /// Nil for keys that sign nothing, and for kinds that are not known here.
            let key: JWK?

            private enum Name: String, CodingKey { case use }

            init(from decoder: any Decoder) throws {
                let use = try decoder.container(keyedBy: Name.self)
                    .decodeIfPresent(String.self, forKey: .use)
                key = use == "enc" ? nil : try? JWK(from: decoder)
            }
        }
        let keys: [Key]
    }

    private let keys: JWTKeyCollection
    private let ids: Set<String>

    /// Reads a JSON Web Key Set. Throws if it has no key that could sign.
    package init(_ json: [UInt8]) async throws(IdentityTokenError) {
        guard let offer = try? JSONDecoder().decode(Offer.self, from: Data(json)) else {
            throw .invalid
        }
        let keys = JWTKeyCollection()
        var ids: Set<String> = []
        for var key in offer.keys.prefix(Self.keysMax).compactMap(\.key) {
            let id = key.keyIdentifier ?? JWKIdentifier(string: "")
            key.keyIdentifier = id
            if (try? await keys.add(jwk: key)) != nil { ids.insert(id.string) }
        }
        guard !ids.isEmpty else { throw .invalid }
        self.keys = keys
        self.ids = ids
    }

    /// Returns whose token this is, if `issuer` has made it for `client` and the log-in with this
    /// nonce.
    package func verify(
        _ token: String, from issuer: String, for client: String, nonce: String, now: UInt64
    ) async throws(IdentityTokenError) -> ProvidersPerson {
        guard token.utf8.count <= Self.tokenBytesMax,
            let header = try? DefaultJWTParser().parse(Array(token.utf8), as: Claims.self).header
        else { throw .invalid }
        // JWTKit would try another key.
        if let id = header.kid, !ids.contains(id) { throw .unknownKey }
        guard let claims = try? await keys.verify(token, as: Claims.self, iteratingKeys: true)
        else { throw .wrongSignature }
        let seconds = Double(now) / 1_000
        let checks: KeyValuePairs = [
            "iss": claims.iss == issuer, "aud": claims.aud.clients.contains(client),
            "azp": claims.azp.map { $0 == client } ?? (claims.aud.clients.count == 1),
            "nonce": claims.nonce == nonce, "exp": seconds < claims.exp + Self.leewaySeconds,
            "iat": claims.iat < seconds + Self.leewaySeconds,
            "sub": (1...255).contains(claims.sub.utf8.count),
        ]
        if let failed = checks.first(where: { !$0.value }) { throw .wrongClaim(failed.key) }
        return ProvidersPerson(subject: claims.sub, name: claims.preferredName)
    }

    /// For whom a token is. JWTKit's own type ends the program if a token names nobody.
    private struct Audience: Codable {
        let clients: [String]

        init(from decoder: any Decoder) throws {
            let container = try decoder.singleValueContainer()
            clients =
                try (try? container.decode(String.self)).map { [$0] }
                ?? container.decode([String].self)
        }

        func encode(to encoder: any Encoder) throws { try clients.encode(to: encoder) }
    }

    private struct Claims: JWTPayload {
        let iss, sub: String
        let aud: Audience
        let exp, iat: Double
        let nonce, azp, preferredName: String?

        private enum CodingKeys: String, CodingKey {
            case iss, sub, aud, exp, iat, nonce, azp
            case preferredName = "preferred_username"
        }

        /// Does nothing: `ProviderKeys` checks the claims, because it knows what to expect.
        func verify(using algorithm: some JWTAlgorithm) throws {}
    }
}
