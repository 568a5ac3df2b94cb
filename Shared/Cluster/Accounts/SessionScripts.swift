import Redis

/// What Redis does with the copies of sessions, each script as a whole or not at all. It keeps
///
/// - `larder:session:<family>`, a hash: whose session it is, where it was last used, and its
///   `ValidTokens`, of which `secret` is the newest. Of a session that has ended, an empty `secret`
///   stays for as long as its tokens could live. Only a copy of the ring has a `generation`.
/// - `larder:sessions:<user>`, a sorted set: the person's sessions by their last use.
/// - `larder:sessions:<user>:cut`, which is only read. Earlier releases stored in it the one session
///   that was kept when all others were ended. Those of 0.1.0 are in no list, and so end when read.
/// - `larder:sessions-ended`, a stream, see `EndedSessions`.
///
/// The first key of every script is that stream, and the others are those of the sessions and the
/// person that the caller knows of. Keys that a script learns from these begin like the stream's,
/// so in a cluster they share its slot.
enum SessionScripts {
    static func key(ofSession family: String) -> String { "larder:session:\(family)" }
    static func key(ofPerson user: String) -> String { "larder:sessions:\(user)" }

    /// Every script begins with these functions, and with the same two arguments: how many
    /// milliseconds a session lives after its last use, and an access token after its session.
    private static let common = """
        local lifetime, tokens = ARGV[1], tonumber(ARGV[2])
        local ended = KEYS[1]
        local base = string.match(ended, '.*:')
        local function key(family) return base .. 'session:' .. family end
        local function index(user) return base .. 'sessions:' .. user end
        local function finish(family)
            local user = redis.call('HGET', key(family), 'user')
            if user then redis.call('ZREM', index(user), family) end
            redis.call('DEL', key(family))
            redis.call('HSET', key(family), 'secret', '')
            redis.call('PEXPIRE', key(family), lifetime)
            local id = redis.call('XADD', ended, '*', 'session', family)
            redis.call('XTRIM', ended, 'MINID', '~', string.format('%.0f', tonumber(string.match(id, '%d+')) - tokens))
            redis.call('PEXPIRE', ended, tokens)
        end

        """

    static let commonArguments: [RedisArgument] = [
        .int(Sessions.lifetime.milliseconds), .int(EndedSessions.lifetime.milliseconds),
    ]

    private static func script(_ name: String, _ source: String) -> RedisScript {
        RedisScript(name, source: common + source)
    }

    static let read = script(
        "session-read",
        """
        -- Returns the sessions that are named, and all of the user. One of 0.1.0 that was cut ends first.
        local families = ARGV[3] == '' and {} or redis.call('ZRANGE', index(ARGV[3]), 0, -1)
        for at = 4, #ARGV do families[#families + 1] = ARGV[at] end
        local found = {}
        for _, family in ipairs(families) do
            local user, made = unpack(redis.call('HMGET', key(family), 'user', 'made'))
            local kept = user and not made and redis.call('GET', index(user) .. ':cut')
            if kept and kept ~= family then finish(family) end
            local row = redis.call('HMGET', key(family), 'secret', 'generation', 'previous', 'issued',
                'user', 'username', 'made', 'seen', 'device', 'address')
            if row[1] then found[#found + 1] = {family, redis.call('PTTL', key(family)), unpack(row)} end
        end
        return found
        """)

    static let copy = script(
        "session-copy",
        """
        -- Guarantees: a copy whose secret has changed since it was read stays, and so does an end.
        local family, read, user, seen, left = unpack(ARGV, 3, 7)
        local secret = redis.call('HGET', key(family), 'secret')
        if secret and (secret == '' or secret ~= read) then return 0 end
        redis.call('HSET', key(family), 'user', user, 'seen', seen, unpack(ARGV, 8))
        redis.call('PEXPIRE', key(family), left)
        redis.call('ZADD', index(user), seen, family)
        redis.call('ZREMRANGEBYSCORE', index(user), '-inf', string.format('%.0f', seen - lifetime))
        redis.call('PEXPIRE', index(user), lifetime)
        return 1
        """)

    static let copyEnd = script(
        "session-copy-end",
        """
        if redis.call('HGET', key(ARGV[3]), 'secret') ~= '' then finish(ARGV[3]) end
        return redis.call('HSET', key(ARGV[3]), 'generation', 0)
        """)

    static let end = script("session-end", "finish(ARGV[3]) return 1")

    static let endAll = script(
        "session-end-all",
        """
        -- Guarantees: of the person's listed sessions none is left but the one to keep. Returns those that ended.
        local user, kept = ARGV[3], ARGV[4]
        local ended = {}
        for _, family in ipairs(redis.call('ZRANGE', index(user), 0, -1)) do
            if family ~= kept then
                finish(family)
                ended[#ended + 1] = family
            end
        end
        return ended
        """)
}
