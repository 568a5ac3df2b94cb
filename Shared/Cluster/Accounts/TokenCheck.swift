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
        async let account = account(of: secret.user)
        guard let document = await documents.read(home, entries: [PersonalToken.key(id), use])
        else { throw .unconfirmed }
        guard let token = PersonalToken(id, in: document), now < token.expiresMilliseconds ?? .max
        else { throw .revoked }
        guard let account = await account else { throw .unconfirmed }
        // So a locked or deleted account is refused even if revoking its tokens has failed.
        guard let username = account[.username]?.text, account[.locked]?.truth != true else {
            throw .revoked
        }
        // The token works again when the suspension ends.
        guard account[.suspended]?.truth != true else { throw .revoked }
        let used = token.usedMilliseconds ?? 0
        if max(now, used) - min(now, used) >= Self.lifetime {
            let note: EntryContent = (use, [(.seenMilliseconds, .int(Int64(clamping: now)))])
            // The request does not wait for this. If it is not confirmed, the next check does it.
            Task { await documents.replace([note], over: document, in: home) }
        }
        return AccessClaims(
            user: secret.user, username: username, family: id,
            issuedMilliseconds: token.createdMilliseconds,
            expiresMilliseconds: min(token.expiresMilliseconds ?? .max, now + Self.lifetime),
            scope: token.scope)
    }

    /// What the directory has of the person by now. Nil if too few shards answer.
    private func account(of user: UserID) async -> Fields? {
        let key = DirectoryLayout.key(of: user)
        async let beyond = documents.read(.directoryEntries(of: user), entries: [key])
        guard let root = await documents.read(.directory, entries: [key]), let beyond = await beyond
        else { return nil }
        return DirectoryLayout.account([root.entries[key], beyond.entries[key]])
    }
}
