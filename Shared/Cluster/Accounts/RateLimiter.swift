import Crypto
package import Redis

/// How often one key may do something: `burst` times at once, then once more per `interval`.
package struct RateRule: Hashable, Sendable {
    package let name: String
    package let burst: Int
    /// At least a millisecond.
    package let interval: Duration

    package init(name: String, burst: Int, interval: Duration) {
        self.name = name
        self.burst = max(1, burst)
        self.interval = max(.milliseconds(1), interval)
    }

    /// Ten wrong passwords for one name from one address, then one each half minute.
    package static let guessesPerAddress = RateRule(
        name: "login-guess", burst: 10, interval: .seconds(30))
    /// The same limit for a device on which the person has logged in before.
    package static let guessesPerDevice = RateRule(
        name: "login-device", burst: 10, interval: .seconds(30))
    /// Wrong passwords for one name from all addresses together. It takes some thirty addresses to
    /// reach this limit.
    package static let guessesPerUsername = RateRule(
        name: "login-username", burst: 300, interval: .seconds(10))
    /// Wrong passwords from one address, whatever the names. It is generous because many people may
    /// share an address.
    package static let failuresPerAddress = RateRule(
        name: "login-address", burst: 60, interval: .seconds(2))
    /// Successful logins. They are limited because each leaves a session that lives for a month.
    package static let loginsPerPerson = RateRule(
        name: "login-person", burst: 100, interval: .seconds(60))
    /// Attempts to change the password with one session.
    package static let passwordsPerSession = RateRule(
        name: "password-session", burst: 10, interval: .seconds(60))
    /// Other names for one account. All of them stay reserved for it.
    package static let renamesPerPerson = RateRule(
        name: "rename-person", burst: 5, interval: .seconds(24 * 3600))
    /// Attempts to delete the account with one session.
    package static let deletionsPerSession = RateRule(
        name: "deletion-session", burst: 5, interval: .seconds(60))
    /// How often people look at their sessions, or end some, with one of them. A thief's requests
    /// do not keep the owner from ending the thief's session.
    package static let sessionsPerSession = RateRule(
        name: "sessions-session", burst: 60, interval: .seconds(2))
    /// The same for personal tokens.
    package static let tokensPerSession = RateRule(
        name: "tokens-session", burst: 120, interval: .seconds(2))
    package static let registrationsPerAddress = RateRule(
        name: "register-address", burst: 30, interval: .seconds(20))
    /// Invitations that one address looks at.
    package static let invitationReads = RateRule(
        name: "invitation-address", burst: 120, interval: .seconds(1))
    /// Links that one address opens, and the refreshes of its guests.
    package static let linkVisits = RateRule(
        name: "link-address", burst: 600, interval: .milliseconds(50))
    /// People who are entered in a list by one link, or change their name as its guests.
    package static let arrivalsPerLink = RateRule(
        name: "link-arrival", burst: 200, interval: .seconds(10))
    /// Links that one person makes.
    package static let linksPerPerson = RateRule(
        name: "link-person", burst: 100, interval: .seconds(60))
    /// Lists that one person shares with the members of another list, without asking them.
    package static let listsSharedAlike = RateRule(
        name: "shared-alike", burst: 20, interval: .seconds(600))
    /// Recipes count only here, because a household imports a whole collection.
    package static let listsAndRecipesSharedAlike = RateRule(
        name: "all-shared-alike", burst: 500, interval: .seconds(600))
    /// Subscriptions to notifications that one person sends. The app sends one at each start.
    package static let subscriptionsPerPerson = RateRule(
        name: "subscription", burst: 200, interval: .seconds(30))
    /// Test notifications of one person.
    package static let notificationTests = RateRule(
        name: "notification-test", burst: 20, interval: .seconds(30))
    /// How often one person says that they are going shopping.
    package static let shoppingPerPerson = RateRule(
        name: "shopping", burst: 30, interval: .seconds(60))
    /// Edits of one person with an `Idempotency-Key`, each of which Redis keeps for an hour.
    package static let keyedRequests = RateRule(
        name: "keyed-request", burst: 5_000, interval: .milliseconds(100))
    /// What the app asks about the identity provider, from one address.
    package static let providerQuestions = RateRule(
        name: "provider-address", burst: 120, interval: .seconds(1))
    /// Log-ins through the identity provider that one address begins.
    package static let signOnsBegun = RateRule(
        name: "sign-on-begun", burst: 60, interval: .seconds(2))
    /// Answers of the identity provider that one address brings.
    package static let signOnsAnswered = RateRule(
        name: "sign-on-answered", burst: 60, interval: .seconds(2))
    /// Attempts of one address to enter after that, perhaps with another user name each time.
    package static let signOnsFinished = RateRule(
        name: "sign-on-finished", burst: 60, interval: .seconds(2))
    /// Makes each answer of the identity provider, and each proof made of one, good once.
    package static let signOnOnce = RateRule(
        name: "sign-on-once", burst: 1, interval: .seconds(SignOnTokens.lifetimeSeconds + 60))
    /// How often people look whether their account is linked.
    package static let linkReads = RateRule(name: "link-read", burst: 60, interval: .seconds(1))
    /// Changes of accounts by one administrator.
    package static let accountChanges = RateRule(
        name: "account-change", burst: 60, interval: .seconds(2))
    /// Accounts that one administrator deletes.
    package static let accountDeletions = RateRule(
        name: "account-deletion", burst: 20, interval: .seconds(10))
    /// Decisions of one administrator about who may register.
    package static let settingsChanges = RateRule(
        name: "settings-change", burst: 30, interval: .seconds(2))
    /// Requests for the accounts of the server, each of which reads a hundred documents.
    package static let directoryReads = RateRule(
        name: "directory", burst: 60, interval: .seconds(1))
    /// Checks of the servers, each of which writes.
    package static let checks = RateRule(name: "checks", burst: 60, interval: .seconds(1))
    /// Requests that ask what a person may administrate.
    package static let administrationReads = RateRule(
        name: "administration-read", burst: 60, interval: .seconds(1))
    /// Links for a new password that one administrator hands out.
    package static let resetLinks = RateRule(
        name: "reset-link", burst: 30, interval: .seconds(60))
    /// Attempts to use such a link from one address.
    package static let resetsPerAddress = RateRule(
        name: "reset-address", burst: 20, interval: .seconds(30))
    /// How often one address asks whether the server has an administrator.
    package static let setupQuestions = RateRule(
        name: "setup-question", burst: 120, interval: .seconds(1))
    /// Attempts to use a set-up link from one address.
    package static let setupsPerAddress = RateRule(
        name: "setup-address", burst: 20, interval: .seconds(30))
    /// Attempts to bring back one account that the servers have lost.
    package static let returnsPerPerson = RateRule(
        name: "return-person", burst: 10, interval: .seconds(60))
}

package enum RateLimitError: Error, Equatable, Sendable {
    /// The limit is reached. `retryAfterSeconds` is at least 1.
    case limited(retryAfterSeconds: Int)
    /// Redis does not answer. Callers must refuse what the limit protects; it can be tried again.
    case unavailable(RedisError)
}

/// Counts attempts in Redis, for all gateways together, with the generic cell rate algorithm (ITU-T
/// I.371). Each key holds one number: the time at which its whole burst is available again.
package struct RateLimiter: Sendable {
    /// Longest key that is stored as it is. Longer ones are replaced by their hash.
    private static let keyBytesMax = 64

    private let redis: RedisClient

    package init(redis: RedisClient) {
        self.redis = redis
    }

    /// Counts all `uses` and returns if every one of them is allowed now. Otherwise it throws and
    /// counts none.
    package func admit(_ uses: [(rule: RateRule, key: String)], now: UInt64)
        async throws(RateLimitError)
    {
        let waitMilliseconds = try await run(Self.script, uses, now)
        guard waitMilliseconds <= 0 else {
            throw .limited(retryAfterSeconds: Int((waitMilliseconds + 999) / 1000))
        }
    }

    /// Takes back what `admit` counted, for example because the password turned out to be right.
    package func forgive(_ uses: [(rule: RateRule, key: String)], now: UInt64)
        async throws(RateLimitError)
    {
        _ = try await run(Self.forgivingScript, uses, now)
    }

    private func run(
        _ script: RedisScript, _ uses: [(rule: RateRule, key: String)], _ now: UInt64
    ) async throws(RateLimitError) -> Int64 {
        let rules = uses.flatMap { use -> [RedisArgument] in
            [.int(use.rule.interval.milliseconds), .int(Int64(use.rule.burst))]
        }
        do {
            let reply = try await redis.run(
                script, keys: uses.map { Self.key($0.rule, $0.key) },
                arguments: [.int(Int64(clamping: now))] + rules)
            return reply.int ?? 0
        } catch {
            throw .unavailable(error)
        }
    }

    private static func key(_ rule: RateRule, _ key: String) -> String {
        guard key.utf8.count > keyBytesMax else { return "larder:limit:\(rule.name):\(key)" }
        let hash = SHA256.hash(data: Array(key.utf8)).prefix(16)
        return
            "larder:limit:\(rule.name):\(hash.map { String($0, radix: 16) }.joined(separator: "-"))"
    }

    /// A key holds the time at which it will have its whole burst again. If that is further away than
    /// an empty bucket has it, a clock was ahead, and the key's expiry tells how long it really takes.
    private static let common = """
        local now = tonumber(ARGV[1])
        local function filled(key, most)
            local at = math.max(now, tonumber(redis.call('GET', key)) or now)
            if at <= now + most then return at end
            return now + math.min(most, math.max(0, redis.call('PTTL', key)))
        end

        """

    private static let script = RedisScript(
        "rate-admit",
        source: common + """
            -- Guarantees: all keys are counted, or none is. Returns 0, or the milliseconds to wait.
            local wait, full = 0, {}
            for i, key in ipairs(KEYS) do
                local interval, burst = tonumber(ARGV[2 * i]), tonumber(ARGV[2 * i + 1])
                local at = filled(key, interval * burst) + interval
                wait = math.max(wait, at - interval * burst - now)
                full[i] = at
            end
            if wait > 0 then return wait end
            for i, key in ipairs(KEYS) do
                redis.call('SET', key, string.format('%.0f', full[i]), 'PX', string.format('%.0f', full[i] - now))
            end
            return 0
            """)

    private static let forgivingScript = RedisScript(
        "rate-forgive",
        source: common + """
            -- Guarantees: no key comes to have more than its whole burst.
            for i, key in ipairs(KEYS) do
                local at = filled(key, ARGV[2 * i] * ARGV[2 * i + 1]) - ARGV[2 * i]
                if at > now then
                    redis.call('SET', key, string.format('%.0f', at), 'PX', string.format('%.0f', at - now))
                else
                    redis.call('DEL', key)
                end
            end
            return 0
            """)
}

extension Duration {
    var milliseconds: Int64 {
        components.seconds * 1000 + components.attoseconds / 1_000_000_000_000_000
    }
}
