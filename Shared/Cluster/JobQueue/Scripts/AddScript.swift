internal import Redis

extension Scripts {
    /// Adds jobs in order, and returns their ids.
    ///
    /// Guarantee: each job is written, is in exactly one of `wait`, `paused` and `delayed`, and an
    /// idle worker is woken. A job whose id exists already changes nothing, and its id is returned.
    /// If another keeps a job out by deduplication, that one's id is returned. If too many jobs are
    /// unfinished, none is added and the answer is the error `FULL`.
    ///
    /// Arguments from the 4th: the number of unfinished jobs that is too many; then five for each
    /// job: its own id or "", name, data, options, delay in milliseconds; "" instead of the delay if
    /// the options have more that matters here: a priority, `lifo`, or a deduplication.
    static let add = script(
        "add", Lua.keys, Lua.events, Lua.waiting, Lua.delaying,
        specialBegin, Lua.decoding, Lua.adding, specialRest,
        #"""
        local first, width = 5, 5
        local unfinished = call("LLEN", target) + call("ZCARD", prioritizedSet) + call("LLEN", activeList)
            + call("ZCARD", delayedSet)
        if unfinished >= tonumber(ARGV[4]) then
            return redis.error_reply("FULL too many jobs are unfinished")
        end
        local count = (#ARGV - first + 1) / width
        local lastNumber = call("INCRBY", idCounter, count)
        local ids, ready, anyDelayed = {}, {}, false
        local function push()
            if #ready == 0 then return end
            place("LPUSH", ready)
            ready = {}
            mark()
        end
        for index = 1, count do
            local at = first + (index - 1) * width
            local id, name, data, options, wait = unpack(ARGV, at, at + width - 1)
            local isOwn = id ~= ""
            if not isOwn then id = plain(lastNumber - count + index) end
            ids[index] = id
            if isOwn and call("EXISTS", base .. id) == 1 then
                emit("duplicated", id)
            elseif wait == "" then
                push()
                ids[index] = addSpecial(id, name, data, options)
            else
                call("HSET", base .. id, "name", name, "data", data, "opts", options,
                    "timestamp", ARGV[2], "delay", wait, "priority", 0)
                emit("added", id, "name", name)
                if tonumber(wait) > 0 then
                    delay(id, now + tonumber(wait))
                    anyDelayed = true
                else
                    ready[#ready + 1] = id
                    emit("waiting", id)
                end
            end
        end
        push()
        if anyDelayed then markNextDue() end
        trimEvents()
        return ids
        """#)

    // The functions that only such jobs need are made inside this one, because Redis makes a
    // script's functions anew for each call.
    private static let specialBegin = #"""
        -- Adds a job whose options say more than when it is due, and returns the id of the one that is there now.
        local function addSpecial(id, name, data, text)
        """#

    private static let specialRest = #"""
        -- Returns the job that keeps out this one, if there is one. Else this one keeps out others.
        local function keeper(rule, id, name, data, options)
            local key, most = base .. "de:" .. rule.id, tonumber(rule.ttl) or 0
            local holder = call("GET", key)
            -- If the holder is gone and nothing else ends this, jobs of its name would be kept out for ever.
            if not holder or (call("PTTL", key) == -1 and call("EXISTS", base .. holder) == 0) then
                call("SET", key, id)
                if most > 0 and not rule.keepLastIfActive then call("PEXPIRE", key, plain(most)) end
                return
            end
            if rule.keepLastIfActive and call("LPOS", activeList, holder) then
                local kept = base .. "dn:" .. rule.id
                call("DEL", kept)
                call("HSET", kept, "name", name, "data", data, "opts", options, "jid", id)
                call("PERSIST", key)
            end
            emit("debounced", holder, "debounceId", rule.id)
            emit("deduplicated", holder, "deduplicationId", rule.id, "deduplicatedJobId", id)
            return holder
        end

        local options = decoded(text)
        local holder = options.de and keeper(options.de, id, name, data, text)
        if holder then return holder end
        local due = now + (tonumber(options.delay) or 0)
        if options.de then
            admit(id, due, name, data, options, text, "deid", options.de.id)
        else
            admit(id, due, name, data, options, text)
        end
        return id
        end
        """#
}
