internal import Redis

extension Scripts {
    /// Records the outcomes of jobs, and takes new ones.
    ///
    /// Guarantee: an outcome counts only while its token holds the job's lock. So of all workers
    /// that ever held a job, only one can finish it. A job that is taken is in `active`, is locked,
    /// and is given to one caller. If it is the latest of a schedule, the next one is added with
    /// it. If jobs are left waiting, another worker is woken. The limits that other clients have set
    /// for all workers together hold: on the jobs in hand, and on those taken within a time. The
    /// script also works when Redis' memory is full.
    ///
    /// Arguments from the 4th:
    /// - how many jobs to take
    /// - the lock's duration in milliseconds
    /// - the token for the jobs taken
    /// - the worker's name
    /// - `1` if an earlier call with this token got no answer. The jobs that it took are then
    ///   returned, and outcomes that it recorded count as recorded.
    /// - then eight for each outcome: id, token, kind (those of `JobFinish.Kind`), attempts made,
    ///   text (result or reason), stack trace, delay in milliseconds, and which finished jobs to
    ///   keep: "" for all, "0" for none, or how many, for how many seconds (-1: no limit), and how
    ///   many may be removed at once because of their age
    ///
    /// Returns:
    /// - for each outcome 1 if it was recorded, or -2 if nobody holds the lock, -6 if another
    ///   worker does, -3 if the job is not active
    /// - the jobs: the id of each, and then its `Job.takenFields`
    /// - 1 if more jobs wait, else 0
    /// - the time when the next delayed job is due, or when more may be taken, or 0
    /// - jobs whose schedule follows a pattern, so that `follow` has to be called for them: id,
    ///   schedule, pattern, time zone or "", the time when the job was due
    /// - what went wrong with the parents of finished jobs, which may be in queues that this client
    ///   may not use
    static let exchange = script(
        "exchange", Lua.keys, Lua.deleting, Lua.evenIfFull, Lua.events, Lua.waiting, Lua.delaying,
        rareBegin, Lua.decoding, Lua.adding, Lua.families, Lua.deduplication, Lua.schedules,
        following, limiting,
        rareEnd,
        finishing, taking,
        #"""
        local verdicts = finishAll()
        local jobs = {}
        if isRepeated then recall(jobs) end
        promoteDue()
        take(tonumber(ARGV[4]) - #jobs / 2, jobs)
        local more, due = 0, 0
        if call("EXISTS", waitList, prioritizedSet) > 0 then
            due = limitEnd or 0
            if not isPaused and not limitEnd and (not rules[2] or rare().room() > 0) then
                more = 1
                mark()
            end
        else
            call("ZREM", markerSet, "0")
            due = nextDue()
            if writesEvents and anyFinished and #jobs == 0 and call("EXISTS", activeList) == 0 then
                call("XADD", eventStream, "*", "event", "drained")
            end
        end
        trimEvents()
        return { verdicts, jobs, more, plain(due), patterns, troubles }
        """#)

    /// Redis makes a script's functions anew for each call. So those that few jobs need are made when
    /// they are needed: `rare()` returns them.
    private static let rareBegin = #"""
        local patterns, limitEnd = {}, nil
        local function makeRare()
        """#

    private static let rareEnd = #"""
            return { leaveParent = leaveParent, letIn = letIn, follow = follow, room = room, allowed = allowed }
        end
        local made
        local function rare()
            made = made or makeRare()
            return made
        end
        """#

    private static let following = #"""
        -- If this is the latest job of a schedule, adds the next one. So the schedule goes on whatever becomes of this
        -- job and its worker. When the next one is due by a pattern, only the caller can tell.
        local function follow(id, schedule, data, options)
            if not isLatest(id, schedule) then return end
            local last = latest(schedule)
            local rule = call("HMGET", scheduleSet .. ":" .. schedule, "every", "offset", "pattern", "tz")
            local every = tonumber(rule[1]) or 0
            if every > 0 then
                local due = last + every
                -- What was missed is left out.
                if due < now then due = now + every - (now - (tonumber(rule[2]) or last)) % every end
                addNext(schedule, due, data, options)
            elseif rule[3] then
                patterns[#patterns + 1] = { id, schedule, rule[3], rule[4] or "", plain(last) }
            end
        end
        """#

    private static let limiting = #"""
        -- How many more jobs all workers together may have in hand.
        local function room()
            local most = tonumber(rules[2])
            return most and most - call("LLEN", activeList) or math.huge
        end

        -- Of `count` jobs, how many may be taken now, when so many have been within the limit's time. Without a limit
        -- for the queue, only the pause counts that any client can impose by a number that no counter reaches.
        local function allowed(count, used)
            local most, limiter = tonumber(rules[3]), base .. "limiter"
            used = tonumber(used) or 0
            if used >= (most or 9007199254740991) then
                local rest = call("PTTL", limiter)
                if rest > 0 then
                    limitEnd = now + rest
                    return 0
                end
                call("DEL", limiter)
                used = 0
            end
            return math.min(count, room(), most and most - used or count)
        end
        """#

    private static let taking = #"""
        local function promoteDue()
            local ids = call("ZRANGEBYSCORE", delayedSet, 0, plain((now + 1) * 0x1000 - 1), "LIMIT", 0, 1000)
            if #ids == 0 then return end
            many("ZREM", delayedSet, ids)
            for _, id in ipairs(ids) do
                local job = call("HMGET", base .. id, "name", "priority")
                if job[1] then
                    call("HSET", base .. id, "delay", 0)
                    enqueue("LPUSH", id, job[2])
                    emit("waiting", id, "prev", "delayed")
                end
            end
        end

        local function read(id)
            return call("HMGET", base .. id, "name", "data", "opts", "timestamp", "delay", "priority", "ats", "atm",
                "attemptsMade", "stc", "stacktrace", "defa", "rjk")
        end

        local function hand(id, job, jobs)
            if job[13] then rare().follow(id, job[13], job[2], job[3]) end
            job[13] = nil
            jobs[#jobs + 1] = id
            jobs[#jobs + 1] = job
        end

        -- Hands over what an unanswered call with the same token took.
        local function recall(jobs)
            local ids = call("LRANGE", activeList, 0, -1)
            for _, id in ipairs(ids) do
                if call("GET", base .. id .. ":lock") == token then
                    call("PEXPIRE", base .. id .. ":lock", lockMilliseconds)
                    local job = read(id)
                    hand(id, job, jobs)
                end
            end
        end

        local function takeIDs(count)
            local ids = call("RPOP", waitList, count) or {}
            if #ids < count then
                local prioritized = call("ZPOPMIN", prioritizedSet, count - #ids)
                for index = 1, #prioritized, 2 do ids[#ids + 1] = prioritized[index] end
            end
            return ids
        end

        -- Takes up to `count` jobs, in order. An id whose hash is gone is dropped.
        local function take(count, jobs)
            if isPaused then return end
            if count > 0 and (rules[2] or rules[3] or limiterCount) then count = rare().allowed(count, limiterCount) end
            if count <= 0 then return end
            local taken = {}
            for _, id in ipairs(takeIDs(count)) do
                local job = read(id)
                if job[1] then
                    local key = base .. id
                    call("SET", key .. ":lock", token, "PX", lockMilliseconds)
                    job[7] = job[7] and plain(job[7] + 1) or "1"
                    -- A worker that waited for this job asked before the job was there.
                    local at = plain(math.max(now, tonumber(job[4]) or 0))
                    call("HSET", key, "processedOn", at, "pb", worker, "ats", job[7])
                    emit("active", id, "prev", "waiting")
                    taken[#taken + 1] = id
                    hand(id, job, jobs)
                end
            end
            if #taken > 0 then
                many("LPUSH", activeList, taken)
                if rules[3] and call("INCRBY", limiter, #taken) == #taken then
                    call("PEXPIRE", limiter, plain(tonumber(rules[4]) or 0))
                end
            end
        end
        """#
}
