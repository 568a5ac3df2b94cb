internal import Redis

extension JobQueue {
    /// Sets a schedule, in the place of one with the same id. Setting the same one again changes
    /// nothing.
    ///
    /// The worker that takes one of its jobs adds the next one. If workers are too slow or none is
    /// up, jobs are left out rather than added late.
    package func set(_ schedule: JobSchedule) async throws(JobQueueError) {
        guard !schedule.id.isEmpty, !schedule.id.contains(":") else {
            throw .invalidSchedule("“\(schedule.id)” cannot be its id")
        }
        var due = ""
        switch schedule.rule {
        case .every(let step, _): if step == 0 { throw .invalidSchedule("its steps are empty") }
        case .pattern:
            let earliest = max(now(), schedule.start.map { $0 - min($0, 1) } ?? 0)
            guard let next = try schedule.rule.next(after: earliest) else { throw Self.isOver }
            due = "\(next)"
        }
        let arguments =
            [
                schedule.id, due, schedule.name, schedule.data, schedule.options.json,
            ] + schedule.ruleFields
        guard try await run(Scripts.schedule, arguments.map(RedisArgument.string)).int == 1 else {
            throw Self.isOver
        }
    }

    /// Like `set`, but a schedule begins anew if its next job is more than a step ahead. It is when
    /// it was set by a clock that has been put back since.
    package func keep(_ schedule: JobSchedule) async throws(JobQueueError) {
        if case .every(let step, _) = schedule.rule,
            let standing = try await schedules().first(where: { $0.schedule.id == schedule.id }),
            standing.dueMilliseconds > max(now(), schedule.start ?? 0) + step
        {
            try await endSchedule(schedule.id)
        }
        try await set(schedule)
    }

    private static let isOver = JobQueueError.invalidSchedule("none of its jobs would ever be due")

    /// Ends a schedule. Returns false if there was none. A job that a worker has already goes on.
    @discardableResult
    package func endSchedule(_ id: String) async throws(JobQueueError) -> Bool {
        try await run(Scripts.unschedule, [.string(id)]).int == 1
    }

    /// Returns the schedules, at most 1,000, those first whose job is due first.
    package func schedules() async throws(JobQueueError) -> [StandingSchedule] {
        let range = RedisCommand(
            "ZREVRANGE", .string(keys.schedules), 0, RedisArgument(Self.jobsPerCallMax - 1),
            "WITHSCORES")
        let members = try await pipeline([range]).first?.strings() ?? []
        let found = stride(from: 0, to: members.count - 1, by: 2).map { index in
            (id: members[index], due: UInt64(members[index + 1]) ?? 0)
        }
        let reads = found.map { id, _ in
            RedisCommand(
                "HMGET",
                arguments: (["\(keys.schedules):\(id)"] + JobSchedule.fields).map(
                    RedisArgument.string))
        }
        return zip(found, try await pipeline(reads)).map { found, reply in
            StandingSchedule(
                id: found.id, dueMilliseconds: found.due, values: reply.array?.map(\.text) ?? [])
        }.reversed()
    }

    /// Adds the job that comes after this one. It has to be there before the worker ends this one,
    /// because otherwise a crash in between would end the schedule.
    package func follow(_ run: PatternRun) async throws(JobQueueError) {
        let rule = JobSchedule.Rule.pattern(
            run.pattern, timeZone: run.timeZone.isEmpty ? nil : run.timeZone)
        guard let next = try rule.next(after: max(now(), run.dueMilliseconds)) else { return }
        _ = try await self.run(
            Scripts.follow, [.string(run.job), .string(run.schedule), RedisArgument(next)])
    }
}
