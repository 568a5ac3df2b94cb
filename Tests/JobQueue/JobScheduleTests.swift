import JobQueue
import Redis
import Testing

@Suite("Schedules")
struct JobScheduleTests {
    @Test("Whoever takes a job adds the next one, once and without what was missed")
    func steps() async throws {
        try await withQueue { queue in
            let start = queue.clock.now
            let schedule = JobSchedule(
                id: "tick", .every(1_000), name: "x", data: "[7]", options: JobOptions(attempts: 2))
            for _ in 0..<2 { try await queue.queue.set(schedule) }
            let first = try await queue.take(5)
            #expect(first.jobs.map(\.data) == ["[7]"] && first.dueInMilliseconds == 1_000)

            queue.clock.advance(by: 3_400)
            try await queue.queue.set(schedule)
            let second = try await queue.take(5)
            #expect(second.jobs.map(\.id) == ["repeat:tick:\(start + 1_000)"])
            #expect(second.dueInMilliseconds == 600)
            let again = try await queue.finish(second.jobs, .retry(reason: "no"), thenTake: 5)
            #expect(again.jobs.map(\.attemptsMade) == [1])
            #expect(try await queue.counts() == JobCounts(active: 2, delayed: 1))

            let standing = try #require(try await queue.queue.schedules().first)
            #expect(standing.dueMilliseconds == start + 4_000 && standing.added == 3)
            #expect(standing.schedule.rule == .every(1_000, offset: 0))
            #expect(try await queue.queue.endSchedule("tick"))
            #expect(try await queue.queue.endSchedule("tick") == false)
            #expect(try await queue.counts() == JobCounts(active: 2))
            #expect(try await queue.queue.schedules().isEmpty)
        }
    }

    @Test("A schedule that was set by a clock a year ahead is due within a step once it is kept")
    func wrongClock() async throws {
        try await withQueue { queue in
            let schedule = JobSchedule(id: "tick", .every(1_000, offset: 1), name: "x")
            let ahead = try JobQueue(redis: queue.redis, name: queue.queue.keys.queue) {
                queue.clock.now + 365 * 86_400_000
            }
            try await ahead.keep(schedule)
            for _ in 0..<2 { try await queue.queue.keep(schedule) }
            queue.clock.advance(by: 1_000)
            #expect(try await queue.take(5).jobs.count == 1)
            #expect(try await queue.counts() == JobCounts(active: 1, delayed: 1))
        }
    }

    @Test("A schedule that is ended and set anew goes on beside the job that a worker has")
    func anew() async throws {
        try await withQueue { queue in
            let schedule = JobSchedule(id: "tick", .every(1_000), name: "x")
            try await queue.queue.set(schedule)
            let first = try await queue.take(1).jobs
            try await queue.queue.endSchedule("tick")
            try await queue.queue.set(schedule)
            queue.clock.advance(by: 1)
            let second = try await queue.take(1).jobs
            #expect(Set((first + second).map(\.id)).count == 2)
            #expect(try await queue.counts() == JobCounts(active: 2, delayed: 1))
        }
    }

    @Test(
        "A schedule has a beginning, an end and a limit, and one that cannot be followed is refused"
    )
    func bounds() async throws {
        try await withQueue { queue in
            let start = queue.clock.now
            for schedule in [
                JobSchedule(id: "few", .every(1_000, offset: 1_250), name: "few", limit: 2),
                JobSchedule(id: "soon", .every(1_000), name: "soon", end: start + 1_500),
                JobSchedule(id: "late", .every(9_000), name: "late", start: start + 3_000),
            ] { try await queue.queue.set(schedule) }
            var taken: [String] = []
            for step in 0..<20 {
                taken += try await queue.take(5).jobs.map { "\($0.name) \(step * 250)" }
                queue.clock.advance(by: 250)
            }
            #expect(taken == ["soon 0", "few 250", "soon 1000", "few 1250", "late 3000"])

            for schedule in [
                JobSchedule(id: "a:b", .every(1), name: "x"),
                JobSchedule(id: "a", .every(0), name: "x"),
                JobSchedule(id: "a", .every(1), name: "x", end: start),
                JobSchedule(id: "a", .pattern("daily"), name: "x"),
                JobSchedule(id: "a", .pattern("0 0 30 2 *"), name: "x"),
                JobSchedule(id: "a", .pattern("0 0 * * *", timeZone: "Atlantis"), name: "x"),
            ] {
                await #expect(throws: JobQueueError.self, "\(schedule)") {
                    try await queue.queue.set(schedule)
                }
            }
        }
    }

    @Test("A schedule goes on though every worker dies before it has said when the next job is due")
    func crash() async throws {
        try await withQueue { queue in
            // It is nine o'clock in Berlin.
            let (start, day) = (queue.clock.now, 86_400_000 as UInt64)
            try await queue.queue.set(
                JobSchedule(
                    id: "daily", .pattern("0 9 * * *", timeZone: "Europe/Berlin"), name: "x"))
            queue.clock.advance(by: day)
            var options = queue.options
            options.stalledCountMax = 1
            for round in 1...3 {
                let reply = try await queue.take(1, token: "w:\(round)")
                #expect(reply.jobs.map(\.deferredFailure) == [nil] && reply.patternRuns.count == 1)
                try await queue.send("DEL", queue.queue.keys.lock("repeat:daily:\(start + day)"))
                #expect(try await queue.recover(options) == [])
                #expect(try await queue.recover(options).count == 1)
            }
            let run = try #require(try await queue.take(1, token: "w:4").patternRuns.first)
            for _ in 0..<2 { try await queue.queue.follow(run) }
            let again = Exchange(finishes: [], take: 1, token: "w:4", isRepeated: true)
            let reply = try await queue.queue.exchange(again, queue.options)
            #expect(reply.jobs.count == 1 && reply.patternRuns.isEmpty)
            #expect(
                try await queue.queue.schedules().map(\.dueMilliseconds) == [start + 2 * day])
            #expect(try await queue.counts() == JobCounts(active: 1, delayed: 1))
        }
    }
}
