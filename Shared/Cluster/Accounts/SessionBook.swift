import ListCRDT

/// The sessions of one person as their document has them, or the part that was read, and what is
/// done to them. Pure.
struct SessionBook {
    private static let lifetime = UInt64(Sessions.lifetime.milliseconds)
    private static let lifetimeMax = UInt64(Sessions.lifetimeMax.milliseconds)

    private(set) var states: [Identifier: SessionState] = [:]
    /// Sessions from before this time have ended unless they are in the book. It is in the head.
    private var cutMilliseconds: UInt64
    private let read: (states: [Identifier: SessionState], cutMilliseconds: UInt64)
    private let now: UInt64

    init(_ document: Document, now: UInt64) {
        for (key, entry) in document.entries where key.collection == .items {
            let versions = entry.versions.compactMap { SessionState($0.fields) }
            states[key.id] = versions.first.map { versions.reduce($0) { $0.joined($1) } }
        }
        let cuts = (document.entries[.head]?.versions ?? []).compactMap {
            SessionState($0.fields)?.endedMilliseconds
        }
        cutMilliseconds = cuts.max() ?? 0
        read = (states, cutMilliseconds)
        self.now = now
    }

    /// The entries that differ from those that were read.
    var changes: [EntryContent] {
        let head: [EntryContent] =
            cutMilliseconds == read.cutMilliseconds
            ? [] : [(.head, SessionState.ended(atMilliseconds: cutMilliseconds).values)]
        return head + changed.map { (EntryKey(.items, $0), states[$0]?.values ?? []) }
    }

    var changed: [Identifier] {
        Set(states.keys).union(read.states.keys).filter { states[$0] != read.states[$0] }.sorted()
    }

    // MARK: Questions

    /// The sessions that have neither ended nor run out, the last used first.
    var listed: [ListedSession] {
        states.keys.compactMap { family in
            live(family).map {
                ListedSession(family: family, madeMilliseconds: $0.madeMilliseconds, last: $0.last)
            }
        }.sorted { ($0.last.atMilliseconds, $0.family) > ($1.last.atMilliseconds, $1.family) }
    }

    func live(_ family: Identifier) -> OpenSession? {
        states[family]?.open.flatMap { now < $0.expiresMilliseconds ? $0 : nil }
    }

    /// Whether the session of an access token has ended. One that is not in the book may be known to
    /// Redis alone, or be newer than a backup that was restored.
    func refuses(_ claims: AccessClaims) -> Bool {
        // A token tells its time in whole seconds.
        guard let state = states[claims.family] else {
            return claims.issuedMilliseconds + 1_000 <= cutMilliseconds
        }
        return state.endedMilliseconds != nil
    }

    // MARK: Changes

    /// Takes in what Redis knows of a session. An older copy changes nothing.
    mutating func adopt(_ copy: SessionState, of family: Identifier) {
        if let known = states[family] {
            states[family] = known.joined(copy)
        } else if let session = copy.open, session.madeMilliseconds < cutMilliseconds {
            end(family)
        } else {
            states[family] = copy
        }
    }

    /// Requires the whole document. If the person has too many sessions, those that were unused the
    /// longest end.
    mutating func open(
        _ token: RefreshToken, user: UserID, username: String, at visit: SessionVisit
    ) {
        for surplus in listed.dropFirst(Sessions.perPersonMax - 1) { end(surplus.family) }
        tidy()
        states[token.family] = .open(
            OpenSession(
                user: user, username: username, madeMilliseconds: now,
                expiresMilliseconds: now + Self.lifetime, last: visit,
                tokens: ValidTokens(issued: [token.secretHash])))
    }

    /// Gives a valid token a successor. Any other token ends the session, and so does its age.
    mutating func rotate(_ token: RefreshToken, to next: RefreshToken, at visit: SessionVisit)
        -> Result<OpenSession, SessionError>
    {
        guard var session = live(token.family) else { return .failure(.ended) }
        let isValid = session.tokens.contains(token.secretHash)
        guard isValid, now < session.madeMilliseconds + Self.lifetimeMax else {
            end(token.family)
            return .failure(isValid ? .ended : .reused)
        }
        session.tokens.use(token.secretHash, issuing: next.secretHash)
        session.expiresMilliseconds = max(session.expiresMilliseconds, now + Self.lifetime)
        session.last = visit
        states[token.family] = .open(session)
        return .success(session)
    }

    mutating func end(_ family: Identifier) {
        if states[family]?.endedMilliseconds == nil { states[family] = .ended(atMilliseconds: now) }
    }

    /// Requires the whole document.
    mutating func endAll(but kept: Identifier?) {
        for (family, state) in states where state.open != nil && family != kept { end(family) }
        cutMilliseconds = max(cutMilliseconds, now)
        tidy()
    }

    /// Forgets the sessions that have run out, and the ends that no copy can have outlived. Of too
    /// many ends, the cut stands in for the oldest.
    private mutating func tidy() {
        states = states.filter { family, state in
            state.endedMilliseconds.map { now < $0 + Self.lifetime } ?? (live(family) != nil)
        }
        let ends = states.compactMap { family, state in
            state.endedMilliseconds.map { (time: $0, family: family) }
        }
        for end in ends.sorted(by: >).dropFirst(Sessions.perPersonMax) {
            states[end.family] = nil
            cutMilliseconds = max(cutMilliseconds, end.time)
        }
    }
}
