extension Scripts {
    /// The part of the exchange script that records outcomes. `finishAll()` returns the verdicts.
    static let finishing = #"""
        local lockMilliseconds, token, worker, isRepeated = ARGV[5], ARGV[6], ARGV[7], ARGV[8] == "1"
        local first, width = 9, 8
        local limiter, limiterCount = base .. "limiter", false
        -- The keys to delete once all outcomes are recorded.
        local spent, troubles = {}, {}

        -- What touches other queues may fail, and must not keep a job from being finished.
        local function attempt(id, action, ...)
            local isDone, why = pcall(rare()[action], ...)
            if isDone then return end
            troubles[#troubles + 1] = id .. ": " .. tostring(type(why) == "table" and why.err or why)
        end

        local function forget(set, ids)
            if #ids == 0 then return end
            for _, id in ipairs(ids) do
                if set == failedSet then
                    local parent = call("HGET", base .. id, "parentKey")
                    if parent then attempt(id, "leaveParent", id, parent, "removed") end
                end
                addKeys(spent, id)
            end
            many("ZREM", set, ids)
        end

        -- Removes the finished jobs that are beyond the number or the age to be kept.
        local function trimFinished(set, keep)
            local count, seconds, most = keep:match("(%S+) (%S+) (%S+)")
            count, seconds = tonumber(count), tonumber(seconds)
            if seconds >= 0 then
                local oldest = plain(now - seconds * 1000)
                forget(set, call("ZRANGEBYSCORE", set, "-inf", oldest, "LIMIT", 0, most))
            end
            if count >= 0 then forget(set, call("ZREVRANGE", set, count, count + 999)) end
        end

        local trims, anyFinished = {}, false
        local function finish(id, what, attempts, text, stack, keep)
            local key, isCompleted = base .. id, what == "completed"
            local parent, name, failure = unpack(call("HMGET", key, "parentKey", "deid", "defa"))
            if isCompleted and failure then
                -- A child whose failure is its parent's has failed meanwhile.
                isCompleted, what, text, stack, keep = false, "failed", failure, cjson.encode({ failure }), ""
            end
            anyFinished = true
            if parent then attempt(id, "leaveParent", id, parent, isCompleted and what or "failed", text) end
            local set, field = completedSet, "returnvalue"
            if not isCompleted then set, field = failedSet, "failedReason" end
            if keep == "0" then
                if parent and not isCompleted then attempt(id, "leaveParent", id, parent, "removed") end
                addKeys(spent, id)
            else
                call("HSET", key, "finishedOn", ARGV[2], field, text, "atm", attempts)
                if not isCompleted then
                    call("HSET", key, "stacktrace", stack)
                    call("HDEL", key, "defa")
                end
                call("ZADD", set, ARGV[2], id)
                if keep ~= "" then trims[set .. keep] = { set, keep } end
            end
            if name then attempt(id, "letIn", id, name) end
            emit(isCompleted and "completed" or "failed", id, field, text, "prev", "active")
            if what == "exhausted" then emit("retries-exhausted", id, "attemptsMade", attempts) end
        end

        local function giveBack(id, what, attempts, text, stack, wait)
            local key = base .. id
            if what ~= "released" then
                call("HSET", key, "failedReason", text, "stacktrace", stack, "atm", attempts, "delay", wait)
                if what == "delayed" then return delay(id, now + tonumber(wait)) end
            end
            enqueue(what == "waiting" and "LPUSH" or "RPUSH", id, call("HGET", key, "priority"))
            emit("waiting", id, "prev", "active")
        end

        local ends = { completed = true, failed = true, exhausted = true }

        -- Whether the unanswered call that this one repeats has recorded the outcome already. Then
        -- the job is finished, or it was given back and has the number of attempts that was to be
        -- recorded with it.
        local function isRecorded(id, what, attempts)
            local known = call("HMGET", base .. id, "name", "finishedOn", "atm")
            if not known[1] or known[2] then return true end
            return not ends[what] and tonumber(known[3] or 0) >= tonumber(attempts)
        end

        local function verdict(id, holder, owner, what, attempts)
            if holder == owner then return call("LREM", activeList, -1, id) == 1 and 1 or -3 end
            if isRepeated and isRecorded(id, what, attempts) then return 2 end
            return holder and -6 or -2
        end

        local function finishAll()
            local locks, ids, verdicts, anyDelayed = {}, {}, {}, false
            for at = first, #ARGV, width do locks[#locks + 1] = base .. ARGV[at] .. ":lock" end
            local count = #locks
            locks[count + 1] = limiter
            local holders = call("MGET", unpack(locks))
            limiterCount = holders[count + 1]
            if count == 0 then return verdicts end
            for index = 1, count do
                local at = first + (index - 1) * width
                local id, owner, what, attempts, text, stack, wait, keep = unpack(ARGV, at, at + width - 1)
                local found = verdict(id, holders[index], owner, what, attempts)
                verdicts[index] = found == 2 and 1 or found
                if found == 1 then
                    ids[#ids + 1] = id
                    spent[#spent + 1] = locks[index]
                    if ends[what] then
                        finish(id, what, attempts, text, stack, keep)
                    else
                        giveBack(id, what, attempts, text, stack, wait)
                        anyDelayed = anyDelayed or what == "delayed"
                    end
                end
            end
            many("SREM", stalledSet, ids)
            for _, trim in pairs(trims) do trimFinished(unpack(trim)) end
            delete(spent)
            if anyDelayed then markNextDue() end
            return verdicts
        end
        """#
}
