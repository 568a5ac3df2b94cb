import ListCRDT

/// A session that has not been ended.
struct OpenSession: Hashable, Sendable {
    let user: UserID
    /// The name at the log-in.
    let username: String
    let madeMilliseconds: UInt64
    var expiresMilliseconds: UInt64
    var last: SessionVisit
    var tokens: ValidTokens

    /// `self`, if the other knows of no newer token.
    func joined(_ other: OpenSession) -> OpenSession {
        let tokens = tokens.joined(other.tokens)
        if tokens == self.tokens { return self }
        var joined = other.expiresMilliseconds > expiresMilliseconds ? other : self
        joined.tokens = tokens
        return joined
    }
}

/// What an entry of a sessions document says. Its id is the session's.
enum SessionState: Hashable, Sendable {
    case open(OpenSession)
    case ended(atMilliseconds: UInt64)
    /// The session is in this document. The ids that 0.1.0 and 0.2.0 gave do not lead to their
    /// person's.
    case elsewhere(DocumentID)

    var open: OpenSession? { if case .open(let session) = self { session } else { nil } }

    var endedMilliseconds: UInt64? { if case .ended(let time) = self { time } else { nil } }

    /// Joins concurrent states, whatever the clocks of their writers said: an end is for good.
    func joined(_ other: SessionState) -> SessionState {
        switch (self, other) {
        case (.open(let one), .open(let two)): .open(one.joined(two))
        case (.ended, _), (.elsewhere, .open), (.elsewhere, .elsewhere): self
        case (_, .ended), (.open, .elsewhere): other
        }
    }
}

extension SessionState {
    init?(_ fields: Fields) {
        func time(_ field: Field) -> UInt64? { fields[field]?.integer.map { UInt64(clamping: $0) } }
        if let ended = time(.endedMilliseconds) {
            self = .ended(atMilliseconds: ended)
            return
        }
        if let home = fields[.sessionsDocument]?.data.flatMap({ DocumentID(bytes: $0) }) {
            self = .elsewhere(home)
            return
        }
        guard let user = fields[.userID]?.user, let username = fields[.username]?.text,
            let made = time(.createdMilliseconds), let expires = time(.expiresMilliseconds),
            let seen = time(.seenMilliseconds), let device = fields[.device]?.text,
            let address = fields[.address]?.text,
            let generation = fields[.tokenGeneration]?.integer,
            let issued = fields[.issuedTokens]?.data
        else { return nil }
        self = .open(
            OpenSession(
                user: user, username: username, madeMilliseconds: made,
                expiresMilliseconds: expires,
                last: SessionVisit(device: device, address: address, atMilliseconds: seen),
                tokens: ValidTokens(
                    generation: generation, used: fields[.usedToken]?.data,
                    issued: issued.tokenHashes)))
    }

    var values: [(field: Field, value: Value)] {
        switch self {
        case .ended(let time): [(.endedMilliseconds, .int(Int64(clamping: time)))]
        case .elsewhere(let home): [(.sessionsDocument, .bytes(home.bytes))]
        case .open(let session):
            [
                (.userID, .bytes(session.user.bytes)), (.username, .string(session.username)),
                (.createdMilliseconds, .int(Int64(clamping: session.madeMilliseconds))),
                (.expiresMilliseconds, .int(Int64(clamping: session.expiresMilliseconds))),
                (.seenMilliseconds, .int(Int64(clamping: session.last.atMilliseconds))),
                (.device, .string(session.last.device)), (.address, .string(session.last.address)),
                (.tokenGeneration, .int(session.tokens.generation)),
                (.usedToken, session.tokens.used.map { .bytes($0) } ?? .null),
                (.issuedTokens, .bytes(session.tokens.issued.flatMap { $0 })),
            ]
        }
    }
}
