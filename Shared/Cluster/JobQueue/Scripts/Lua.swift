internal import Redis

/// The Lua scripts of the queue, each for one kind of call. They use BullMQ's keys, but their
/// arguments and results are our own.
enum Scripts {
    static func script(_ name: String, _ parts: String...) -> RedisScript {
        RedisScript(name, source: (["-- JobQueue: \(name)"] + parts).joined(separator: "\n"))
    }
}

/// Source text that several scripts share. Each script is a few of these parts followed by its own
/// code.
///
/// Every script gets the same keys and the same first three arguments: the beginning of the queue's
/// keys, the time in milliseconds, and `1` if events are to be written. Redis runs a script as a
/// whole, with nothing else in between.
enum Lua {
    static let keys = #"""
        local waitList, pausedList, activeList, prioritizedSet, priorityCounter, delayedSet, completedSet, failedSet,
            markerSet, stalledSet, stalledGuard, metaHash, eventStream, idCounter, scheduleSet = unpack(KEYS)
        local base, now, writesEvents = ARGV[1], tonumber(ARGV[2]), ARGV[3] == "1"
        local call = redis.call

        -- A number without exponent, whatever its size.
        local function plain(number) return string.format("%.0f", number) end

        -- Runs a command with a list of arguments, in slices that Lua's stack can hold.
        local function many(command, key, list)
            for from = 1, #list, 1000 do
                call(command, key, unpack(list, from, math.min(from + 999, #list)))
            end
        end
        """#

    static let deleting = #"""
        -- Deletes keys, in as few calls as possible.
        local function delete(keys)
            for from = 1, #keys, 1000 do
                call("DEL", unpack(keys, from, math.min(from + 999, #keys)))
            end
        end

        -- Adds the keys of a job that nobody holds to a list.
        local function addKeys(list, id)
            local key, count = base .. id, #list
            list[count + 1], list[count + 2], list[count + 3] = key, key .. ":logs", key .. ":dependencies"
            list[count + 4], list[count + 5] = key .. ":processed", key .. ":failed"
            list[count + 6] = key .. ":unsuccessful"
        end
        """#

    static let decoding = #"""
        -- Any client may have written the text.
        local function decoded(text)
            local isValid, value = pcall(cjson.decode, text)
            return isValid and type(value) == "table" and value or {}
        end
        """#

    /// For scripts that free more memory than they take. When Redis' memory is full, it refuses
    /// writes that need memory, unless the same script has already run a write that needs none.
    /// This is such a write, and it changes nothing.
    static let evenIfFull = #"""
        call("HDEL", metaHash, "")
        """#

    /// The event stream that Bull's `QueueEvents` read. It is shortened once in each script run,
    /// not for each event.
    static let events = #"""
        local function emit(event, id, ...)
            if writesEvents then call("XADD", eventStream, "*", "event", event, "jobId", id, ...) end
        end

        local function trimEvents()
            if not writesEvents then return end
            local length = call("HGET", metaHash, "opts.maxLenEvents")
            if not length then
                length = "10000"
                call("HSET", metaHash, "opts.maxLenEvents", length)
            end
            call("XTRIM", eventStream, "MAXLEN", "~", length)
        end
        """#

    /// The list in which jobs wait. That is `wait`, also while the queue is paused, since clients of
    /// BullMQ v6 look nowhere else. But a client of v5 resumes by renaming `paused` over `wait`. So
    /// once such a client has made that list, all jobs go there. It may also add and resume between
    /// two of our scripts. So `held` has a copy of `wait` during a pause, and the first script after
    /// it puts back the jobs that are nowhere any more.
    static let waiting = #"""
        local rules = call("HMGET", metaHash, "paused", "concurrency", "max", "duration", "held")
        local isPaused = rules[1] ~= false
        local target = waitList
        if isPaused and call("EXISTS", pausedList) == 1 then
            target = pausedList
            local ids = call("LRANGE", waitList, 0, 999)
            while #ids > 0 do
                call("RPUSH", pausedList, unpack(ids))
                call("LTRIM", waitList, #ids, -1)
                ids = call("LRANGE", waitList, 0, 999)
            end
        end

        local function copyWaiting()
            call("HSET", metaHash, "held", 1)
            many("RPUSH", base .. "held", call("LRANGE", waitList, 0, -1))
        end
        if rules[5] and not isPaused then
            local placed, dropped = {}, {}
            for _, list in ipairs({ waitList, pausedList, activeList }) do
                for _, id in ipairs(call("LRANGE", list, 0, -1)) do placed[id] = true end
            end
            local sets = { prioritizedSet, delayedSet, completedSet, failedSet, base .. "waiting-children" }
            for _, id in ipairs(call("LRANGE", base .. "held", 0, -1)) do
                local isLost = not placed[id] and call("EXISTS", base .. id) == 1
                for _, set in ipairs(sets) do isLost = isLost and not call("ZSCORE", set, id) end
                if isLost then dropped[#dropped + 1], placed[id] = id, true end
            end
            call("DEL", base .. "held")
            call("HDEL", metaHash, "held")
            many("RPUSH", waitList, dropped)
            if #dropped > 0 then call("ZADD", markerSet, 0, "0") end
        elseif isPaused and not rules[5] then
            copyWaiting()
        end

        local function place(push, ids)
            many(push, target, ids)
            if isPaused and target == waitList then many(push, base .. "held", ids) end
        end

        -- "LPUSH" puts a job behind the others, "RPUSH" before them; one with a priority among those of its priority.
        local function enqueue(push, id, priority)
            priority = tonumber(priority) or 0
            if priority == 0 then
                place(push, { id })
            else
                local turn = push == "LPUSH" and call("INCR", priorityCounter) % 0x100000000 or 0
                call("ZADD", prioritizedSet, plain(priority * 0x100000000 + turn), id)
            end
        end

        -- Wakes one idle worker.
        local function mark()
            if not isPaused then call("ZADD", markerSet, 0, "0") end
        end
        """#

    /// Delayed jobs, sorted by the time when they are due. Each millisecond has room for 4,096
    /// positions, so that jobs due in the same one keep their order.
    static let delaying = #"""
        local function delay(id, due)
            local first = due * 0x1000
            local last = call("ZREVRANGEBYSCORE", delayedSet, plain(first + 0xfff), plain(first),
                "WITHSCORES", "LIMIT", 0, 1)
            local score = last[2] and math.min(tonumber(last[2]) + 1, first + 0xfff) or first
            call("ZADD", delayedSet, plain(score), id)
            emit("delayed", id, "delay", plain(due))
        end

        -- When the next delayed job is due, or 0.
        local function nextDue()
            local first = call("ZRANGE", delayedSet, 0, 0, "WITHSCORES")
            return first[2] and math.floor(tonumber(first[2]) / 0x1000) or 0
        end

        local function markNextDue()
            local due = nextDue()
            if due > 0 then call("ZADD", markerSet, plain(due), "1") end
        end
        """#

    /// Adds one job with options that say more than how often it is tried: when it is due, its
    /// priority, whether it goes in front.
    static let adding = #"""
        -- `text` is that of the options. Names and values of further fields may follow.
        local function admit(id, due, name, data, options, text, ...)
            local wait, priority = math.max(due - now, 0), tonumber(options.priority) or 0
            call("HSET", base .. id, "name", name, "data", data, "opts", text, "timestamp", ARGV[2],
                "delay", plain(wait), "priority", plain(priority), ...)
            emit("added", id, "name", name)
            if wait > 0 then
                delay(id, due)
                markNextDue()
            else
                enqueue(options.lifo == true and "RPUSH" or "LPUSH", id, priority)
                emit("waiting", id)
                mark()
            end
        end
        """#
}
