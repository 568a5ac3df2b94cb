import Redis

/// What Redis does with sessions, each script as a whole or not at all. It keeps
///
/// - `larder:session:<family>`, a hash: the hash of the valid refresh token, whose session it is,
///   and where it was last used. `previous` is the hash of the token that was used last, and
///   `issued` those of its successors. Of a session that has ended, only an empty `secret` stays,
///   for as long as its tokens could live.
/// - `larder:sessions:<user>`, a sorted set: the person's sessions by their last use.
/// - `larder:sessions:<user>:cut`, set when all sessions of a person but one were ended: the one
///   that was kept. Version 0.1.0 did not list sessions, and its other ones count as ended then.
/// - `larder:sessions-ended`, a stream, see `EndedSessions`.
enum SessionScripts {
    /// Every script begins with these functions, and with the same two arguments: how many
    /// milliseconds a session lives after its last use, and an access token after its session.
    private static let common = """
        local lifetime, tokens = ARGV[1], tonumber(ARGV[2])
        local function key(family) return 'larder:session:' .. family end
        local function index(user) return 'larder:sessions:' .. user end
        local function finish(family)
            local user = redis.call('HGET', key(family), 'user')
            if user then redis.call('ZREM', index(user), family) end
            redis.call('DEL', key(family))
            redis.call('HSET', key(family), 'secret', '')
            redis.call('PEXPIRE', key(family), lifetime)
            local ended = 'larder:sessions-ended'
            local id = redis.call('XADD', ended, '*', 'session', family)
            redis.call('XTRIM', ended, 'MINID', '~', string.format('%.0f', tonumber(string.match(id, '%d+')) - tokens))
            redis.call('PEXPIRE', ended, tokens)
        end
        -- Whether a session that is not in the index was ended together with all others.
        local function revoked(family, user)
            local kept = redis.call('GET', index(user) .. ':cut')
            return kept and kept ~= family
        end
        -- Nil if a secret is not valid. Otherwise the successors that it has been given so far.
        local function successors(family, given)
            local secret, previous, issued = unpack(redis.call('HMGET', key(family), 'secret', 'previous', 'issued'))
            if given == secret then return '' end
            -- Gateways of 0.2.0 replace the secret alone.
            if not issued or string.sub(issued, -#given) ~= secret then return nil end
            if given == previous then return issued end
            for start = 1, #issued, #given do
                if string.sub(issued, start, start + #given - 1) == given then return '' end
            end
        end
        local function saw(family, user, device, address, now)
            redis.call('HSET', key(family), 'device', device, 'address', address, 'seen', now)
            redis.call('PEXPIRE', key(family), lifetime)
            redis.call('ZADD', index(user), now, family)
            redis.call('PEXPIRE', index(user), lifetime)
        end

        """

    static let commonArguments: [RedisArgument] = [
        .int(Sessions.lifetime.components.seconds * 1000),
        .int(EndedSessions.lifetime.components.seconds * 1000),
    ]

    static func script(_ name: String, _ source: String) -> RedisScript {
        RedisScript(name, source: common + source)
    }

    static let open = script(
        "session-open",
        """
        -- Guarantees: nobody has more sessions than the limit; the one that was unused the longest makes room.
        local family, user, username, secret, now, most = unpack(ARGV, 3, 8)
        redis.call('HSET', key(family), 'secret', secret, 'user', user, 'username', username, 'made', now)
        saw(family, user, ARGV[9], ARGV[10], now)
        redis.call('ZREMRANGEBYSCORE', index(user), '-inf', string.format('%.0f', now - lifetime))
        local surplus = redis.call('ZCARD', index(user)) - most
        if surplus > 0 then
            for _, old in ipairs(redis.call('ZRANGE', index(user), 0, surplus - 1)) do finish(old) end
        end
        return 1
        """)

    static let rotate = script(
        "session-rotate",
        """
        -- Guarantees: a secret is valid until one of its successors is used, and of these only that one
        -- goes on. Any other secret ends the session, and so does its age.
        local family, old, new, now = unpack(ARGV, 3, 6)
        local session = redis.call('HMGET', key(family), 'secret', 'user', 'username', 'made')
        local user = session[2]
        if not user then return {'ended'} end
        local issued = successors(family, old)
        if not issued then
            finish(family)
            return {'reused'}
        end
        if session[4] and now - session[4] >= tonumber(ARGV[9]) then
            finish(family)
            return {'ended'}
        end
        if not session[4] then
            if revoked(family, user) then
                finish(family)
                return {'ended'}
            end
            redis.call('HSET', key(family), 'made', now)
        end
        issued = string.sub(issued .. new, -\(Sessions.successorsMax) * #new)
        redis.call('HSET', key(family), 'secret', new, 'previous', old, 'issued', issued)
        saw(family, user, ARGV[7], ARGV[8], now)
        return {'rotated', user, session[3]}
        """)

    static let hasEnded = script(
        "session-has-ended",
        """
        -- Returns 1 if the session is known and the secret is not valid in it.
        local isKnown = redis.call('HGET', key(ARGV[3]), 'secret')
        return isKnown and not successors(ARGV[3], ARGV[4]) and 1 or 0
        """)

    static let end = script(
        "session-end",
        """
        -- Guarantees: if a user is given, only a session of theirs ends. Returns whether it did.
        local family, user = ARGV[3], ARGV[4]
        if user ~= '' and redis.call('HGET', key(family), 'user') ~= user then return 0 end
        finish(family)
        return 1
        """)

    static let endAll = script(
        "session-end-all",
        """
        -- Guarantees: of the person's sessions none is left but the one to keep. Returns how many ended.
        local user, kept = ARGV[3], ARGV[4]
        local count = 0
        for _, family in ipairs(redis.call('ZRANGE', index(user), 0, -1)) do
            if family ~= kept then
                finish(family)
                count = count + 1
            end
        end
        redis.call('SET', index(user) .. ':cut', kept, 'PX', lifetime)
        return count
        """)

    static let list = script(
        "session-list",
        """
        -- Returns the person's sessions, the last used first. Those that have run out are left out.
        local found = {}
        for _, family in ipairs(redis.call('ZREVRANGE', index(ARGV[3]), 0, -1)) do
            local session = redis.call('HMGET', key(family), 'device', 'address', 'made', 'seen')
            if session[4] then
                table.insert(session, 1, family)
                found[#found + 1] = session
            end
        end
        return found
        """)
}
