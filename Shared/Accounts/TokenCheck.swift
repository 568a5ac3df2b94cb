import ListCRDT

/// Asks the ring whether a personal token is good, and notes that it was used.
struct TokenCheck: Sendable {
    private static let lifetime = UInt64(AccessTokens.lifetime.components.seconds) * 1_000

    let documents: any UnloggedDocuments

    /// The claims hold as long as those of a new access token, or until the token's end.
    func claims(of secret: TokenSecret, now: UInt64) async throws(AccessTokenError) -> AccessClaims
    {
        let (id, home) = (secret.id, DocumentID.tokensDocument(of: secret.user))
        let use = PersonalToken.keyOfUse(id)
        guard let document = await documents.read(home, entries: [PersonalToken.key(id), use])
        else { throw .unconfirmed }
        guard let token = PersonalToken(id, in: document), now < token.expiresMilliseconds ?? .max
        else { throw .revoked }
        let username = try await name(of: secret.user)
        let used = token.usedMilliseconds ?? 0
        if max(now, used) - min(now, used) >= Self.lifetime {
            // If this is not confirmed, the next check does it.
            _ = await documents.replace(
                [(use, [(.seenMilliseconds, .int(Int64(clamping: now)))])], over: document, in: home
            )
        }
        return AccessClaims(
            user: secret.user, username: username, family: id,
            issuedMilliseconds: token.createdMilliseconds,
            expiresMilliseconds: min(token.expiresMilliseconds ?? .max, now + Self.lifetime),
            scope: token.scope)
    }

    /// The name that the person has by now. Throws if the account is locked or gone, so that this
    /// holds even if revoking its tokens has failed.
    private func name(of user: UserID) async throws(AccessTokenError) -> String {
        let key = DirectoryLayout.key(of: user)
        async let beyond = documents.read(.directoryEntries(of: user), entries: [key])
        guard let root = await documents.read(.directory, entries: [key]), let beyond = await beyond
        else { throw .unconfirmed }
        let account = DirectoryLayout.account([root.entries[key], beyond.entries[key]])
        guard let name = account[.username]?.text, account[.locked]?.truth != true else {
            throw .revoked
        }
        return name
    }
}
