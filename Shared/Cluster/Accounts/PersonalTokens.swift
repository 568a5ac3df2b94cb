package import ListCRDT
package import Redis

/// Makes, lists and revokes personal tokens. They are kept in one document for each person, on the
/// ring. `AccessTokenVerifier` accepts them wherever it accepts an access token.
package struct PersonalTokens: Sendable {
    /// Most tokens of one person.
    package static let perPersonMax = 100

    private let documents: any UnloggedDocuments
    private let copies: SessionCopies

    package init(documents: any UnloggedDocuments, redis: RedisClient) {
        self.documents = documents
        copies = SessionCopies(redis: redis)
    }

    /// The person's tokens, the newest first. Those that have run out stay until they are revoked.
    package func all(of user: UserID) async throws(SessionError) -> [PersonalToken] {
        Self.tokens(in: try await read(user))
    }

    /// Returns the token with its text, which is kept nowhere. Nil if the person has too many.
    package func make(
        for user: UserID, name: String, scope: TokenScope, expiresMilliseconds: UInt64?, now: UInt64
    ) async throws(SessionError) -> (token: PersonalToken, text: String)? {
        let document = try await read(user)
        guard Self.tokens(in: document).count < Self.perPersonMax else { return nil }
        let secret = TokenSecret(newOf: user)
        let token = PersonalToken(
            id: secret.id, name: name, scope: scope, createdMilliseconds: now,
            expiresMilliseconds: expiresMilliseconds)
        try await write([(PersonalToken.key(token.id), token.values)], over: document, of: user)
        return (token, secret.text)
    }

    /// Returns false if the person has no such token.
    @discardableResult
    package func revoke(_ id: Identifier, of user: UserID, now: UInt64) async throws(SessionError)
        -> Bool
    {
        try await revoke(of: user, now: now) { $0 == id }
    }

    package func revokeAll(of user: UserID, but kept: Set<Identifier> = [], now: UInt64)
        async throws(SessionError)
    {
        _ = try await revoke(of: user, now: now) { !kept.contains($0) }
    }

    private func revoke(of user: UserID, now: UInt64, where ends: (Identifier) -> Bool)
        async throws(SessionError) -> Bool
    {
        let document = try await read(user)
        let all = Self.tokens(in: document).map(\.id)
        let ended = all.filter(ends)
        // Gateways and bridges hear of it at once, as of a session. This comes first, so that a
        // request that fails halfway can be repeated.
        for id in ended {
            try await copies.write(.ended(atMilliseconds: now), of: id, over: nil, now: now)
        }
        let kept = Set(all).subtracting(ended).flatMap {
            [PersonalToken.key($0), PersonalToken.keyOfUse($0)]
        }
        let removed = Set(document.entries.keys).subtracting(kept).sorted()
        try await write(removed.map { ($0, []) }, over: document, of: user)
        return !ended.isEmpty
    }

    private static func tokens(in document: Document) -> [PersonalToken] {
        document.entries.keys.compactMap { PersonalToken($0.id, in: document) }
            .sorted { ($0.createdMilliseconds, $0.id) > ($1.createdMilliseconds, $1.id) }
    }

    private func read(_ user: UserID) async throws(SessionError) -> Document {
        guard let document = await documents.read(.tokensDocument(of: user), entries: nil) else {
            throw .unconfirmed
        }
        return document
    }

    private func write(_ contents: [EntryContent], over read: Document, of user: UserID)
        async throws(SessionError)
    {
        guard await documents.replace(contents, over: read, in: .tokensDocument(of: user)) else {
            throw .unconfirmed
        }
    }
}
