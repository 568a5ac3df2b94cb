internal import Redis

extension Scripts {
    /// Sets a schedule, or replaces it, and adds its next job.
    ///
    /// Guarantee: the schedule has one job that waits. It takes the place of one that waited before,
    /// and keeps its time if the rule is the same. So setting a schedule again delays nothing.
    ///
    /// Arguments from the 4th: id; when the first job is due by a pattern, or ""; name, data and
    /// options of its jobs; then the names and values of what the rule says (`every`, `offset`,
    /// `pattern`, `tz`, `startDate`, `endDate`, `limit`). Returns 0 if the schedule is over already.
    static let schedule = script(
        "schedule", Lua.keys, Lua.deleting, Lua.decoding, Lua.events, Lua.waiting, Lua.delaying,
        Lua.adding, Lua.families,
        Lua.deduplication, Lua.removing, Lua.schedules, Lua.withdrawing,
        #"""
        local schedule, due, name, data = unpack(ARGV, 4, 7)
        local hash, last = scheduleSet .. ":" .. schedule, latest(schedule)
        local known = call("HMGET", hash, "ic", "every", "offset", "pattern", "tz")
        local isReplaced = last and withdraw(schedule, last)
        local rule = {}
        for at = 9, #ARGV, 2 do rule[ARGV[at]] = tonumber(ARGV[at + 1]) or ARGV[at + 1] end
        local earliest = rule.startDate or 0
        local isSame = isReplaced and last >= earliest and tonumber(known[2]) == rule.every
            and (rule.offset or tonumber(known[3])) == tonumber(known[3])
            and known[4] == (rule.pattern or false) and known[5] == (rule.tz or false)
        due = isSame and last or tonumber(due)
        if rule.every then
            local first = math.max(now, earliest)
            due = due or first + ((rule.offset or first) - first) % rule.every
            rule.offset = due % rule.every
        end
        call("DEL", hash)
        if due > (rule.endDate or math.huge) then
            call("ZREM", scheduleSet, schedule)
            return 0
        end
        local runs = (tonumber(known[1]) or 0) + (isReplaced and 0 or 1)
        call("HSET", hash, "name", name, "data", data, "opts", ARGV[8], "ic", runs)
        for field, value in pairs(rule) do call("HSET", hash, field, value) end
        local options = decoded(ARGV[8])
        rule.count = 1
        options["repeat"] = rule
        addRun(schedule, due, name, data, options)
        trimEvents()
        return 1
        """#)

    /// Ends a schedule. Argument: its id. Returns 1 if there was one.
    ///
    /// Guarantee: none of its jobs waits any more. One that a worker has goes on.
    static let unschedule = script(
        "unschedule", Lua.keys, Lua.deleting, Lua.decoding, Lua.events, Lua.waiting, Lua.delaying,
        Lua.adding, Lua.families,
        Lua.deduplication, Lua.removing, Lua.schedules, Lua.withdrawing,
        #"""
        local schedule, last = ARGV[4], latest(ARGV[4])
        if not last then return 0 end
        withdraw(schedule, last)
        call("ZREM", scheduleSet, schedule)
        call("DEL", scheduleSet .. ":" .. schedule)
        trimEvents()
        return 1
        """#)

    /// Adds the next job of a schedule that follows a pattern.
    ///
    /// Guarantee: the same job is followed once, however often this is called.
    ///
    /// Arguments from the 4th: id of the latest job, which a worker has just taken; schedule; when
    /// the next one is due.
    static let follow = script(
        "follow", Lua.keys, Lua.decoding, Lua.evenIfFull, Lua.events, Lua.waiting, Lua.delaying,
        Lua.adding,
        Lua.schedules,
        #"""
        local id, schedule = ARGV[4], ARGV[5]
        if isLatest(id, schedule) then
            local job = call("HMGET", base .. id, "data", "opts")
            addNext(schedule, tonumber(ARGV[6]), job[1], job[2])
            trimEvents()
        end
        return 1
        """#)
}

extension Lua {
    /// Schedules, which Bull calls job schedulers. Each has one job that waits, or that a worker has
    /// just taken: its latest. The time when that is due is the schedule's score, and a part of the
    /// job's id.
    static let schedules = #"""
        local function runID(schedule, due) return "repeat:" .. schedule .. ":" .. plain(due) end

        -- When the latest job was or is due, or nil if there is no such schedule.
        local function latest(schedule) return tonumber(call("ZSCORE", scheduleSet, schedule)) end

        local function isLatest(id, schedule)
            local last = latest(schedule)
            return last ~= nil and id == runID(schedule, last)
        end

        -- Adds the job that is due at this time. There may be one of that time already if the clock was put back;
        -- then the new one is due a millisecond later, because otherwise the schedule would end.
        local function addRun(schedule, due, name, data, options)
            while call("EXISTS", base .. runID(schedule, due)) == 1 do due = due + 1 end
            local id = runID(schedule, due)
            call("ZADD", scheduleSet, plain(due), schedule)
            options.jobId, options.repeatJobKey = id, schedule
            options.delay, options.timestamp, options.prevMillis = math.max(due - now, 0), now, due
            call("INCR", idCounter)
            admit(id, due, name, data, options, cjson.encode(options), "rjk", schedule)
        end

        -- Adds the job after the latest one, whose data and options these are, unless the schedule is over.
        local function addNext(schedule, due, data, options)
            local hash = scheduleSet .. ":" .. schedule
            local rule = call("HMGET", hash, "name", "data", "endDate", "limit", "ic")
            options = decoded(options)
            local times = type(options["repeat"]) == "table" and options["repeat"] or {}
            times.count = (tonumber(times.count) or 1) + 1
            if due > (tonumber(rule[3]) or math.huge) or times.count > (tonumber(rule[4]) or math.huge) then return end
            options["repeat"] = times
            call("HSET", hash, "ic", plain((tonumber(rule[5]) or 0) + 1))
            addRun(schedule, due, rule[1] or schedule, rule[2] or data or "{}", options)
        end
        """#

    static let withdrawing = #"""
        -- Removes the latest job if it waits, and returns whether it did.
        local function withdraw(schedule, last)
            local id = runID(schedule, last)
            local state = unqueue(id)
            if state then erase(id, state) end
            return state ~= nil
        end
        """#
}
