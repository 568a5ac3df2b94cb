package import ListCRDT
package import Redis

/// Login sessions. A session is a family of refresh tokens, and is kept in its person's document on
/// the ring (`SessionBook`). Redis has copies (`SessionCopies`), which it may lose or have in an
/// older state. Each operation joins both, writes the ring, and then renews the copies.
package struct Sessions: Sendable {
    /// How long a session lives after its last use.
    package static let lifetime = Duration.seconds(30 * 24 * 3600)

    /// How long a session lives at most, however much it is used.
    package static let lifetimeMax = Duration.seconds(365 * 24 * 3600)

    /// Most sessions of one person.
    package static let perPersonMax = 1_000

    private typealias Copies = [Identifier: SessionCopy]

    private let documents: any UnloggedDocuments
    private let copies: SessionCopies

    package init(documents: any UnloggedDocuments, redis: RedisClient) {
        self.documents = documents
        copies = SessionCopies(redis: redis)
    }

    /// Opens a session. If the person has too many, the one that was unused the longest ends.
    package func open(user: UserID, username: String, at visit: SessionVisit)
        async throws(SessionError) -> Session
    {
        let token = RefreshToken.random(family: .newSession(of: user))
        try await change(.sessionsDocument(of: user), nil, [:], now: visit.atMilliseconds) {
            $0.open(token, user: user, username: username, at: visit)
        }
        return Session(
            family: token.family, user: user, username: username, refreshToken: token.text)
    }

    /// Returns the session with a successor of `refreshToken`. Once one successor is used, the use of
    /// the token or of another successor ends the session.
    package func rotate(_ refreshToken: String, at visit: SessionVisit) async throws(SessionError)
        -> Session
    {
        guard let token = RefreshToken(refreshToken) else { throw .ended }
        let next = RefreshToken.random(family: token.family)
        let session = try await change(token.family, now: visit.atMilliseconds) {
            $0.rotate(token, to: next, at: visit)
        }.get()
        return Session(
            family: next.family, user: session.user, username: session.username,
            refreshToken: next.text)
    }

    /// The person's sessions, the last used first.
    package func all(of user: UserID, now: UInt64) async throws(SessionError) -> [ListedSession] {
        let home = DocumentID.sessionsDocument(of: user)
        let known = SessionBook(try await read(home, nil), now: now).listed.map(\.family)
        let found = try await copies.read(known, andAllOf: user, now: now)
        return try await change(home, nil, found, now: now) { $0.listed }
    }

    /// Ends a session that is known to be this person's.
    package func end(own family: Identifier, of user: UserID, now: UInt64)
        async throws(SessionError)
    {
        // Redis comes first: its part takes effect even while shards are away.
        try await copies.end(family)
        try await change(.sessionsDocument(of: user), family, [family: .ended(now)], now: now) {
            _ in
        }
    }

    /// Ends one of this person's sessions. Returns false if they have no such session.
    package func end(_ family: Identifier, of user: UserID, now: UInt64) async throws(SessionError)
        -> Bool
    {
        guard try await all(of: user, now: now).contains(where: { $0.family == family }) else {
            return false
        }
        try await end(own: family, of: user, now: now)
        return true
    }

    /// Tells gateways and bridges at once that the tokens of a link's guests have ended.
    package func announceEnd(ofLink link: EntryID, now: UInt64) async throws(SessionError) {
        try await copies.write(.ended(atMilliseconds: now), of: link, over: nil, now: now)
    }

    /// Ends all sessions of the person but `kept`.
    package func endAll(of user: UserID, but kept: Identifier?, now: UInt64)
        async throws(SessionError)
    {
        let ended = try await copies.endAll(of: user, but: kept)
        var found = try await copies.read(kept.map { [$0] } ?? [], now: now)
        for family in ended { found[family] = .ended(now) }
        try await change(.sessionsDocument(of: user), nil, found, now: now) { $0.endAll(but: kept) }
    }

    /// Whether the session of this refresh token has ended or has used a newer token. False if the
    /// session is not known, because then nobody can tell.
    package func hasEnded(_ refreshToken: String, now: UInt64) async throws(SessionError) -> Bool {
        guard let token = RefreshToken(refreshToken) else { return true }
        let copy = try await copies.read([token.family], now: now)[token.family]
        let home = try await home(of: token.family, copy, now: now)
        var book = SessionBook(try await read(home, token.family), now: now)
        if let copy { book.adopt(copy.state, of: token.family) }
        guard let state = book.states[token.family] else { return false }
        return state.open?.tokens.contains(token.secretHash) != true
    }

    /// Migrates into the ring the sessions that 0.1.0 and 0.2.0 stored in Redis alone, and returns
    /// how many there were. O(keys in Redis).
    package func adoptAll(now: @Sendable () -> UInt64) async throws(SessionError) -> Int {
        var (cursor, count): (ScanCursor?, Int) = (ScanCursor(), 0)
        while let from = cursor {
            let page = try await copies.scan(from: from)
            let news = try await copies.read(page.families, now: now()).filter { !$1.isOfRing }
            for family in news.keys.sorted() { try await change(family, now: now()) { _ in } }
            count += news.count
            cursor = page.next
        }
        return count
    }

    // MARK: Joining the ring and Redis

    /// Changes one session, whoever's it is.
    private func change<Result>(
        _ family: Identifier, now: UInt64, _ body: (inout SessionBook) -> Result
    ) async throws(SessionError) -> Result {
        let found = try await copies.read([family], now: now)
        let home = try await home(of: family, found[family], now: now)
        return try await change(home, family, found, now: now, body)
    }

    /// - Parameters:
    ///   - family: the one session that is concerned; nil for all.
    ///   - found: what Redis has of sessions that belong into this document.
    private func change<Result>(
        _ home: DocumentID, _ family: Identifier?, _ found: Copies, now: UInt64,
        _ body: (inout SessionBook) -> Result
    ) async throws(SessionError) -> Result {
        let document = try await read(home, family)
        var book = SessionBook(document, now: now)
        for (family, copy) in found { book.adopt(copy.state, of: family) }
        let result = body(&book)
        try await write(book, over: document, to: home)
        let stale = found.filter { !$1.agrees(with: book.states[$0]) }.keys
        for family in Set(book.changed).union(stale).sorted() {
            guard let state = book.states[family] else { continue }
            try await point(family, to: home, now: now)
            try await copies.write(state, of: family, over: found[family], now: now)
        }
        return result
    }

    /// The document that has a session, or would have it.
    private func home(of family: Identifier, _ copy: SessionCopy?, now: UInt64)
        async throws(SessionError) -> DocumentID
    {
        let named = DocumentID.sessionsDocument(naming: family)
        let persons = copy?.state.open.map { DocumentID.sessionsDocument(of: $0.user) }
        if persons == named { return named }
        switch SessionBook(try await read(named, family), now: now).states[family] {
        case .elsewhere(let home): return home
        case .open, .ended: return named
        case nil: return persons ?? named
        }
    }

    /// Sees to it that a session's id leads to its document.
    private func point(_ family: Identifier, to home: DocumentID, now: UInt64)
        async throws(SessionError)
    {
        let named = DocumentID.sessionsDocument(naming: family)
        if named == home { return }
        let document = try await read(named, family)
        var book = SessionBook(document, now: now)
        book.adopt(.elsewhere(home), of: family)
        try await write(book, over: document, to: named)
    }

    private func read(_ id: DocumentID, _ family: Identifier?) async throws(SessionError)
        -> Document
    {
        guard let document = await documents.read(id, family) else { throw .unconfirmed }
        return document
    }

    private func write(_ book: SessionBook, over read: Document, to id: DocumentID)
        async throws(SessionError)
    {
        guard await documents.replace(book.changes, over: read, in: id) else { throw .unconfirmed }
    }
}
