import Crypto
import Foundation
import JWTKit
package import ListCRDT

/// A log-in through the household's identity provider that one browser has begun.
package struct SignOnFlow: Codable, Hashable, Sendable {
    /// Comes back with the provider's answer, so that nobody can pass an answer of theirs off on
    /// another browser.
    package let state: String
    /// Comes back within the identity token, which is good for this log-in only.
    package let nonce: String
    /// Proves to the provider that its code is used by whoever asked for it (PKCE, RFC 7636).
    package let verifier: String
    /// The token of the invitation that brought the person here.
    package let invitation: String?
    /// Whose account is to be linked. Nil if somebody logs in.
    package let account: SignOnAccount?
    private let offline: Bool?

    /// Whether it asks for offline access, where the provider has that.
    package var isOffline: Bool { offline == true }

    package init(invitation: String?, account: SignOnAccount? = nil, isOffline: Bool = true) {
        offline = isOffline
        state = Self.secret()
        nonce = Self.secret()
        verifier = Self.secret()
        self.invitation = invitation
        self.account = account
    }

    /// What the provider is told of `verifier`: its SHA-256 in base64url.
    package var challenge: String { Base64URL.text(SHA256.hash(data: Data(verifier.utf8))) }

    private static func secret() -> String {
        Identifier.secureRandom().hex + Identifier.secureRandom().hex
    }
}

package struct SignOnAccount: Codable, Hashable, Sendable {
    package let user: String
    package let username: String
    /// The session in which this was begun.
    package let session: String

    package init(user: UserID, username: String, session: Identifier) {
        self.user = user.hex
        self.session = session.hex
        self.username = username
    }
}

/// Who somebody has proved to be at the provider, until they have entered.
package struct ProvedPerson: Codable, Hashable, Sendable {
    /// Makes the proof good for one log-in.
    package let id: String
    private let document: String
    /// The name that the provider has for them, which need not be a valid user name.
    package let name: String?
    /// Whether a refresh token of the provider waits for their account.
    package var hasGrant: Bool?

    /// The document that says which account is theirs.
    package var identity: DocumentID { DocumentID(hex: document) ?? .zero }

    package init(issuer: String, _ person: ProvidersPerson) {
        id = Identifier.secureRandom().hex
        document = DocumentID.identityDocument(issuer: issuer, subject: person.subject).hex
        name = person.name
    }
}

/// Signs what a browser keeps in its cookie during a log-in through the provider, so that the server
/// stores nothing.
package struct SignOnTokens: Sendable {
    package static let lifetimeSeconds: UInt64 = 600

    private struct Signed<Content: Codable & Sendable>: JWTPayload {
        var aud = "\(Content.self)"
        let exp: UInt64
        let content: Content

        /// Does nothing: `content(of:now:)` checks the time, which it gets as a parameter.
        func verify(using algorithm: some JWTAlgorithm) throws {}
    }

    private let keys: JWTKeyCollection

    /// Derives the HMAC key from the signing key, which all gateways share.
    package init(_ signingKey: SigningKey) async {
        let secret = signingKey.derivedSecret(for: "sign-on")
        keys = await JWTKeyCollection().add(
            hmac: HMACKey(from: Data(secret)), digestAlgorithm: .sha256)
    }

    /// - Parameter now: milliseconds since 1970.
    package func token(for content: some Codable & Sendable, now: UInt64) async throws -> String {
        try await keys.sign(Signed(exp: now / 1_000 + Self.lifetimeSeconds, content: content))
    }

    /// Returns nil if the token was not signed here, has run out, or is about something else.
    package func content<Content: Codable & Sendable>(of token: String, now: UInt64) async
        -> Content?
    {
        guard token.utf8.count <= 4_096,
            let signed = try? await keys.verify(token, as: Signed<Content>.self),
            signed.aud == "\(Content.self)", now / 1_000 < signed.exp
        else { return nil }
        return signed.content
    }
}
