internal import Redis

extension Scripts {
    /// Renews the locks of jobs.
    ///
    /// Guarantee: a lock is renewed only if its token still holds it. The job is then no longer
    /// suspected of having lost its worker.
    ///
    /// Arguments from the 4th: the lock's duration in milliseconds; then two for each job: id,
    /// token. Returns the ids whose lock is lost.
    static let renew = script(
        "renew", Lua.keys,
        #"""
        local kept, lost = {}, {}
        for at = 5, #ARGV, 2 do
            local id, lock = ARGV[at], base .. ARGV[at] .. ":lock"
            if call("GET", lock) == ARGV[at + 1] then
                call("PEXPIRE", lock, ARGV[4])
                kept[#kept + 1] = id
            else
                lost[#lost + 1] = id
            end
        end
        many("SREM", stalledSet, kept)
        return lost
        """#)

    /// Returns jobs to the queue whose worker disappeared: those that were active at the previous
    /// check and whose lock has run out.
    ///
    /// Guarantee: there is one check in each interval, however many workers ask. A job is put in
    /// front of the others, and the loss is counted. If that happened too often, the job is marked
    /// (`defa`) and fails as soon as it is taken again, unless it belongs to a schedule.
    ///
    /// Arguments from the 4th: the interval in milliseconds; how often a job may lose its worker.
    /// Returns the ids of the jobs put back.
    static let recover = script(
        "recover", Lua.keys, Lua.evenIfFull, Lua.events, Lua.waiting,
        #"""
        local recovered = {}
        if not call("SET", stalledGuard, ARGV[2], "PX", ARGV[4], "NX") then return recovered end
        for _, id in ipairs(call("SMEMBERS", stalledSet)) do
            local key = base .. id
            if call("EXISTS", key .. ":lock") == 0 and call("LREM", activeList, 1, id) == 1
                and call("EXISTS", key) == 1 then
                local schedule = call("HGET", key, "rjk")
                local isScheduled = schedule and call("ZSCORE", scheduleSet, schedule)
                if call("HINCRBY", key, "stc", 1) > tonumber(ARGV[5]) and not isScheduled then
                    call("HSET", key, "defa", "job stalled more than allowable limit")
                end
                place("RPUSH", { id })
                emit("waiting", id, "prev", "active")
                emit("stalled", id)
                recovered[#recovered + 1] = id
            end
        end
        call("DEL", stalledSet)
        many("SADD", stalledSet, call("LRANGE", activeList, 0, -1))
        if #recovered > 0 then mark() end
        trimEvents()
        return recovered
        """#)
}
