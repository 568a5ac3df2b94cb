// What a job can be bound to besides its queue: a parent that waits for it, and a deduplication,
// by which it keeps out others.
extension Lua {
    /// Flows. A parent waits for the jobs in its set `dependencies`, which may be in other queues.
    static let families = #"""
        -- Puts a parent back into its queue if it waits for children. `queue` begins the keys of that queue.
        local function wakeParent(queue, id)
            if call("ZREM", queue .. "waiting-children", id) == 0 then return end
            local function tell(event, ...)
                call("XADD", queue .. "events", "MAXLEN", "~", 10000, "*", "event", event, "jobId", id, ...)
            end
            local job = call("HMGET", queue .. id, "priority", "delay")
            local priority, wait = tonumber(job[1]) or 0, tonumber(job[2]) or 0
            if wait > 0 then
                local due = plain(now + wait)
                call("ZADD", queue .. "delayed", plain((now + wait) * 0x1000), id)
                call("ZADD", queue .. "marker", "LT", due, "1")
                return tell("delayed", "delay", due)
            end
            local rests = call("HEXISTS", queue .. "meta", "paused") == 1
            if priority > 0 then
                local turn = call("INCR", queue .. "pc") % 0x100000000
                call("ZADD", queue .. "prioritized", plain(priority * 0x100000000 + turn), id)
            else
                local isMoved = rests and call("EXISTS", queue .. "paused") == 1
                call("RPUSH", queue .. (isMoved and "paused" or "wait"), id)
                if rests and call("HEXISTS", queue .. "meta", "held") == 1 then call("RPUSH", queue .. "held", id) end
            end
            if not rests then call("ZADD", queue .. "marker", 0, "0") end
            tell("waiting", "prev", "waiting-children")
        end

        -- Returns the beginning of the parent's queue's keys, and the parent's id.
        local function splitParent(parentKey, parent)
            local id = tostring(parent.id or parentKey:match("[^:]*$"))
            return parentKey:sub(1, #parentKey - #id), id
        end

        -- Takes a job off those for which its parent waits. `what` is "completed", "failed", or "removed". A failed
        -- job whose options do not say what its failure means keeps its parent waiting until it is tried again or
        -- removed.
        local function leaveParent(id, parentKey, what, text)
            if call("EXISTS", parentKey) == 0 then return end
            local child, pending = base .. id, parentKey .. ":dependencies"
            local parent = decoded(call("HGET", child, "parent"))
            local hasFailed = what == "failed"
            if hasFailed and not (parent.fpof or parent.cpof or parent.idof or parent.rdof) then return end
            if call("SREM", pending, child) == 0 then return end
            local queue, parentID = splitParent(parentKey, parent)
            if what == "completed" then
                call("HSET", parentKey .. ":processed", child, text)
            elseif hasFailed and parent.fpof then
                call("ZADD", parentKey .. ":unsuccessful", ARGV[2], child)
                if not call("ZSCORE", queue .. "failed", parentID) then
                    call("HSET", parentKey, "defa", "child " .. child .. " failed")
                end
            elseif hasFailed and not parent.rdof then
                call("HSET", parentKey .. ":failed", child, text)
            end
            local isUrgent = hasFailed and (parent.fpof or parent.cpof)
            if isUrgent or call("EXISTS", pending) == 0 then wakeParent(queue, parentID) end
        end
        """#

    /// Deduplication. `de:<name>` has the id of the job that keeps out others of that name: until it
    /// is finished, or for a time. `dn:<name>` has the latest one that came while it was worked on,
    /// if that is to follow it.
    static let deduplication = #"""
        -- Adds the job that waited for another of its name to be finished.
        local function admitNext(name)
            local kept = base .. "dn:" .. name
            local job = call("HMGET", kept, "name", "data", "opts", "jid", "pk", "pd", "pdk", "rjk")
            if not job[1] then return end
            local id = plain(call("INCR", idCounter))
            if job[4] and call("EXISTS", base .. job[4]) == 0 then id = job[4] end
            local fields = { "deid", name }
            for field, value in pairs({ parentKey = job[5], parent = job[6], rjk = job[8] }) do
                if value then
                    fields[#fields + 1] = field
                    fields[#fields + 1] = value
                end
            end
            local options = decoded(job[3])
            call("SET", base .. "de:" .. name, id)
            admit(id, now + (tonumber(options.delay) or 0), job[1], job[2], options, job[3], unpack(fields))
            call("DEL", kept)
            if job[7] then call("SADD", job[7], base .. id) end
        end

        -- Lets in jobs of this name again, now that one of them is finished.
        local function letIn(id, name)
            local key = base .. "de:" .. name
            local holder = call("GET", key)
            if holder and holder ~= id then return end
            if holder and call("PTTL", key) == -1 then call("DEL", key) end
            admitNext(name)
        end
        """#
}
