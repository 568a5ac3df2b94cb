package import Redis

/// Sessions that version 0.1.0 opened. Their keys and tokens are valid as they are, but they are
/// missing from the per-user index, by which sessions are listed and access tokens are revoked.
package enum LegacySessions {
    /// About how many keys Redis examines in one step.
    private static let pageKeys: Int64 = 500

    /// Indexes all of them, and returns how many there were. Idempotent; O(keys in Redis).
    package static func index(in redis: RedisClient, now: UInt64) async throws(RedisError) -> Int {
        var (cursor, count) = ("0", 0)
        repeat {
            let scan = RedisCommand(
                "SCAN", .string(cursor), "MATCH", "larder:session:*", "COUNT", .int(pageKeys))
            let page = try await redis.send(scan).array ?? []
            cursor = page.first?.string ?? "0"
            let keys = (page.last?.array ?? []).compactMap(\.string)
            if keys.isEmpty { continue }
            let arguments = SessionScripts.commonArguments + [.int(Int64(clamping: now))]
            let indexed = try await redis.run(script, keys: keys, arguments: arguments)
            count += Int(indexed.int ?? 0)
        } while cursor != "0"
        return count
    }

    private static let script = SessionScripts.script(
        "session-index",
        """
        -- Guarantees: a session keeps its secret and its expiry, and a revoked one stays revoked.
        local count = 0
        for _, name in ipairs(KEYS) do
            local family = string.match(name, '[^:]*$')
            local user, made = unpack(redis.call('HMGET', name, 'user', 'made'))
            if user and not made then
                if revoked(family, user) then
                    finish(family)
                else
                    -- Every use renewed the expiry, so the time that is left dates the last use.
                    local left = redis.call('PTTL', name)
                    if left < 0 then left = tonumber(lifetime) end
                    local seen = string.format('%.0f', ARGV[3] - lifetime + left)
                    redis.call('HSET', name, 'made', seen)
                    saw(family, user, 'an unknown device', 'unknown', seen)
                    redis.call('PEXPIRE', name, string.format('%.0f', left))
                    count = count + 1
                end
            end
        end
        return count
        """)
}
