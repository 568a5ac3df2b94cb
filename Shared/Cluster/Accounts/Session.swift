package import ListCRDT
package import Redis

/// A login session, as opened or as proved by a refresh token.
package struct Session: Hashable, Sendable {
    package let family: Identifier
    package let user: UserID
    package let username: String
    /// The next refresh token. It is valid until its successor is used.
    package let refreshToken: String

    /// The same session, of somebody who has another name by now.
    package func named(_ username: String) -> Session {
        Session(family: family, user: user, username: username, refreshToken: refreshToken)
    }
}

/// One use of a session: when its tokens were issued, and to whom.
package struct SessionVisit: Hashable, Sendable {
    /// What the device calls itself, for example `Firefox on Android`.
    package let device: String
    package let address: String
    package let atMilliseconds: UInt64

    package init(device: String, address: String, atMilliseconds: UInt64) {
        self.device = device
        self.address = address
        self.atMilliseconds = atMilliseconds
    }
}

/// A session as its person sees it among the others.
package struct ListedSession: Hashable, Sendable {
    package let family: Identifier
    package let madeMilliseconds: UInt64
    package let last: SessionVisit
}

package enum SessionError: Error, Equatable, Sendable {
    /// The session does not exist or has ended, or the token is malformed. The person has to log
    /// in.
    case ended
    /// The token is not the valid one of its session, most likely because its successor was used.
    /// The session has been ended, because the token may be stolen; the person has to log in.
    case reused
    /// Redis does not answer.
    case unavailable(RedisError)
    /// Too few shards have answered. What was asked for may have happened.
    case unconfirmed
}
