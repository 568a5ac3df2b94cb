internal import Redis

// What people do with jobs, and what handlers report about them.
extension Scripts {
    /// Puts failed jobs back into the queue with all their attempts, behind those that wait.
    ///
    /// Guarantee: a job leaves `failed` and waits, or nothing changes. Its parent waits for it again.
    /// A parent with unfinished children waits for these first.
    ///
    /// Arguments from the 4th: ids. Returns the ids of the jobs that had failed and now wait.
    static let revive = script(
        "revive", Lua.keys, Lua.decoding, Lua.events, Lua.waiting,
        #"""
        local revived = {}
        for at = 4, #ARGV do
            local id, key = ARGV[at], base .. ARGV[at]
            if call("ZREM", failedSet, id) == 1 then
                local job = call("HMGET", key, "priority", "opts", "parentKey")
                call("HDEL", key, "finishedOn", "processedOn", "failedReason", "atm", "ats", "stc", "defa")
                if job[3] and call("EXISTS", job[3]) == 1 and call("ZREM", job[3] .. ":unsuccessful", key)
                    + call("HDEL", job[3] .. ":failed", key) > 0 then
                    call("SADD", job[3] .. ":dependencies", key)
                end
                if call("EXISTS", key .. ":dependencies") == 1 then
                    call("ZADD", base .. "waiting-children", ARGV[2], id)
                    emit("waiting-children", id, "prev", "failed")
                else
                    enqueue(decoded(job[2]).lifo == true and "RPUSH" or "LPUSH", id, job[1])
                    emit("waiting", id, "prev", "failed")
                end
                revived[#revived + 1] = id
            end
        end
        if #revived > 0 then mark() end
        trimEvents()
        return revived
        """#)

    /// Lets delayed jobs be taken now. Arguments from the 4th: ids. Returns those that were delayed.
    static let promote = script(
        "promote", Lua.keys, Lua.events, Lua.waiting,
        #"""
        local promoted = {}
        for at = 4, #ARGV do
            local id = ARGV[at]
            if call("ZREM", delayedSet, id) == 1 then
                call("HSET", base .. id, "delay", 0)
                enqueue("LPUSH", id, call("HGET", base .. id, "priority"))
                emit("waiting", id, "prev", "delayed")
                promoted[#promoted + 1] = id
            end
        end
        if #promoted > 0 then mark() end
        trimEvents()
        return promoted
        """#)

    /// Removes jobs.
    ///
    /// Guarantee: none that a worker has is removed, and none by which a schedule goes on. What was
    /// bound to a removed job is free: its parent no longer waits for it, and it keeps out no others.
    ///
    /// Arguments from the 4th: ids. Returns those that were removed.
    static let remove = script(
        "remove", Lua.keys, Lua.deleting, Lua.decoding, Lua.events, Lua.waiting, Lua.delaying,
        Lua.adding, Lua.families,
        Lua.deduplication, Lua.removing, Lua.schedules,
        #"""
        local removed = {}
        for at = 4, #ARGV do
            local id = ARGV[at]
            local schedule = call("HGET", base .. id, "rjk")
            local state = not (schedule and isLatest(id, schedule)) and unqueue(id) or unfile(id)
            if state then
                erase(id, state)
                removed[#removed + 1] = id
            end
        end
        trimEvents()
        return removed
        """#)

    /// Removes finished jobs, the oldest first. Arguments from the 4th: `completed` or `failed`; the
    /// time up to which they were finished; how many at most. Returns how many were removed.
    static let clean = script(
        "clean", Lua.keys, Lua.deleting, Lua.decoding, Lua.evenIfFull, Lua.events, Lua.waiting,
        Lua.delaying, Lua.adding,
        Lua.families, Lua.deduplication, Lua.removing,
        #"""
        local set = ARGV[4] == "failed" and failedSet or completedSet
        local ids = call("ZRANGEBYSCORE", set, "-inf", ARGV[5], "LIMIT", 0, ARGV[6])
        for _, id in ipairs(ids) do erase(id, ARGV[4]) end
        many("ZREM", set, ids)
        if writesEvents then call("XADD", eventStream, "*", "event", "cleaned", "count", #ids) end
        trimEvents()
        return #ids
        """#)

    /// Pauses the queue, or lets it go on. Argument: `1` to pause.
    ///
    /// Guarantee: while paused no job is taken. Afterwards every job that waits is in `wait`,
    /// whatever other clients have left in `paused`.
    static let pause = script(
        "pause", Lua.keys, Lua.evenIfFull, Lua.events, Lua.waiting, Lua.delaying,
        #"""
        if ARGV[4] == "1" and not isPaused then copyWaiting() end
        isPaused = ARGV[4] == "1"
        if isPaused then
            call("HSET", metaHash, "paused", 1)
            call("DEL", markerSet)
        else
            call("HDEL", metaHash, "paused")
            local ids = call("RPOP", pausedList, 1000)
            while ids and #ids > 0 do
                call("LPUSH", waitList, unpack(ids))
                ids = call("RPOP", pausedList, 1000)
            end
            if call("EXISTS", waitList, prioritizedSet) > 0 then mark() end
            markNextDue()
        end
        if writesEvents then call("XADD", eventStream, "*", "event", isPaused and "paused" or "resumed") end
        trimEvents()
        return 1
        """#)

    /// Notes how far a job is. Arguments from the 4th: id, JSON text. Returns 0 if there is no such
    /// job.
    static let progress = script(
        "progress", Lua.keys, Lua.events,
        #"""
        local id, progress = ARGV[4], ARGV[5]
        if call("EXISTS", base .. id) == 0 then return 0 end
        call("HSET", base .. id, "progress", progress)
        emit("progress", id, "data", progress)
        trimEvents()
        return 1
        """#)

    /// Adds a line to a job's log, which keeps as many as the job's options say. Arguments from the
    /// 4th: id, line. Returns 0 if there is no such job.
    static let log = script(
        "log", Lua.keys, Lua.decoding,
        #"""
        local key = base .. ARGV[4]
        local options = call("HGET", key, "opts")
        if not options then return 0 end
        call("RPUSH", key .. ":logs", ARGV[5])
        local most = tonumber(decoded(options).kl) or 0
        if most > 0 then call("LTRIM", key .. ":logs", -most, -1) end
        return 1
        """#)
}

extension Lua {
    static let removing = #"""
        -- Takes a job out of where it waits for a worker, and returns its state, or nil.
        local function unqueue(id)
            if call("ZREM", delayedSet, id) == 1 then return "delayed" end
            if call("ZREM", prioritizedSet, id) == 1 then return "prioritized" end
            if call("LREM", waitList, 1, id) == 1 then return "wait" end
            if call("LREM", pausedList, 1, id) == 1 then return "paused" end
        end

        -- The same for a job that is finished, or waits for its children.
        local function unfile(id)
            for _, state in ipairs({ "completed", "failed", "waiting-children" }) do
                if call("ZREM", base .. state, id) == 1 then return state end
            end
        end

        -- Deletes a job that was taken out of everywhere, and frees what was bound to it.
        local function erase(id, state)
            local parent, name = unpack(call("HMGET", base .. id, "parentKey", "deid"))
            if parent then leaveParent(id, parent, "removed") end
            local keys = {}
            addKeys(keys, id)
            delete(keys)
            emit("removed", id, "prev", state)
            if name and call("GET", base .. "de:" .. name) == id then
                call("DEL", base .. "de:" .. name)
                admitNext(name)
            end
        end
        """#
}
