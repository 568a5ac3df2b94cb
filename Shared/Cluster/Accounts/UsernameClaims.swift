import ListCRDT
package import Redis

/// A short lock on a user name, held while it is being registered. It only keeps registrations
/// apart; whether a name is taken is decided by the account document.
package struct UsernameClaim: Hashable, Sendable {
    package let username: Username
    fileprivate let token: String
}

package enum UsernameClaimError: Error, Equatable, Sendable {
    /// Someone else is registering this name right now.
    case held
    /// Redis does not answer. If the claim was granted nevertheless, it expires by itself.
    case unavailable(RedisError)
}

/// Makes registrations of the same name happen one after the other: claim the name, check that the
/// account does not exist, write it, release the claim.
package struct UsernameClaims: Sendable {
    /// How long a claim lasts if its holder dies. This is longer than a registration takes.
    package static let lifetime = Duration.seconds(30)

    private let redis: RedisClient

    package init(redis: RedisClient) {
        self.redis = redis
    }

    package func claim(_ username: Username) async throws(UsernameClaimError) -> UsernameClaim {
        let claim = UsernameClaim(username: username, token: Identifier.secureRandom().hex)
        let reply: RedisValue
        do {
            reply = try await redis.send(
                RedisCommand(
                    "SET", .string(Self.key(username)), .string(claim.token), "NX",
                    "PX", .int(Self.lifetime.components.seconds * 1000)))
        } catch {
            throw .unavailable(error)
        }
        guard !reply.isNull else { throw .held }
        return claim
    }

    /// Releases the claim. If it expired and someone else holds the name now, theirs stays.
    package func release(_ claim: UsernameClaim) async throws(UsernameClaimError) {
        do {
            _ = try await redis.run(
                Self.releaseScript, keys: [Self.key(claim.username)],
                arguments: [.string(claim.token)])
        } catch {
            throw .unavailable(error)
        }
    }

    private static func key(_ username: Username) -> String {
        "larder:claim:username:\(username.text)"
    }

    private static let releaseScript = RedisScript(
        "claim-release",
        source: """
            -- Guarantees: only the claim that was made with this token is taken away.
            if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end
            return 0
            """)
}
