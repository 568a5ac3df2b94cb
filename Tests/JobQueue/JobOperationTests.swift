import JobQueue
import Redis
import Testing

@Suite("What people and handlers do with jobs")
struct JobOperationTests {
    private func job(_ data: String, _ options: JobOptions = JobOptions()) -> NewJob {
        NewJob(name: "x", data: data, options: options)
    }

    @Test("Jobs with a priority come after the others, by their priority; `lifo` goes in front")
    func priorities() async throws {
        try await withQueue { queue in
            _ = try await queue.add(
                [3, 1, 2, 0, 1].map { job("\($0)", JobOptions(priority: $0)) }
                    + [job("first", JobOptions(attempts: 2, lifo: true))])
            #expect(try await queue.counts() == JobCounts(waiting: 2, prioritized: 4))
            let first = try await queue.take(1).jobs
            #expect(first.map(\.data) == ["first"])
            let again = try await queue.finish(first, .retry(reason: "no"), thenTake: 9)
            #expect(again.jobs.map(\.data) == ["first", "0", "1", "1", "2", "3"])
            #expect(again.jobs.map(\.id) == ["6", "4", "2", "5", "3", "1"])
        }
    }

    @Test("Of one name one job is there until it is finished or removed, or for a time")
    func deduplication() async throws {
        try await withQueue { queue in
            let once = job("{}", JobOptions(deduplication: Deduplication(id: "a")))
            #expect(try await queue.add([once, once]) == ["1", "1"])
            _ = try await queue.take(1)
            #expect(try await queue.add(once) == "1")
            _ = try await queue.finish([try #require(try await queue.job("1"))], .completed)
            #expect(try await queue.add(once) == "4")
            #expect(try await queue.queue.remove(["4"]) == ["4"])
            #expect(try await queue.add(once) == "5")

            let rule = Deduplication(id: "b", milliseconds: 60_000)
            let timed = job("{}", JobOptions(deduplication: rule))
            _ = try await queue.add([timed, timed])
            _ = try await queue.finish(try await queue.take(5).jobs, .completed)
            #expect(try await queue.add(timed) == "6", "its time is not over")
            #expect(try await queue.counts() == JobCounts(completed: 3))
            #expect(
                try await queue.events().contains(
                    "event deduplicated jobId 1 deduplicationId a deduplicatedJobId 2"))
        }
    }

    @Test("The latest job that comes while one of its name is worked on follows that one")
    func keepsLast() async throws {
        try await withQueue { queue in
            let rule = Deduplication(id: "a", keepsLast: true)
            func add(_ data: String) async throws -> String {
                try await queue.add(job(data, JobOptions(deduplication: rule)))
            }
            #expect(try await add("1") == "1")
            #expect(try await add("2") == "1", "it waits, so another is not needed")
            let first = try await queue.take(5).jobs
            for data in ["3", "4"] { #expect(try await add(data) == "1") }
            let next = try await queue.finish(first, .completed, thenTake: 5).jobs
            #expect(next.map(\.data) == ["4"])
            #expect(try await queue.finish(next, .completed, thenTake: 5).jobs.isEmpty)
            #expect(try await add("5") == "6")
        }
    }

    @Test("A paused queue keeps its jobs, and when it goes on has all, wherever clients left them")
    func pause() async throws {
        try await withQueue { queue in
            _ = try await queue.add([job("1"), job("2")])
            try await queue.queue.pause()
            #expect(try await queue.send("LLEN", queue.queue.keys.wait).int == 2)
            #expect(try await queue.queue.jobs(.paused).map(\.id) == ["1", "2"])
            #expect(try await queue.queue.jobs(.waiting).isEmpty)
            #expect(try await queue.queue.state(of: "1") == .paused)
            _ = try await queue.add(job("3"))
            // As if a client of BullMQ v5 had added that one.
            try await queue.send(
                "LMOVE", queue.queue.keys.wait, queue.queue.keys.paused, "LEFT", "LEFT")
            let reply = try await queue.take(5)
            #expect(reply.jobs.isEmpty && !reply.more)
            #expect(try await queue.queue.isPaused())
            #expect(try await queue.counts() == JobCounts(paused: 3))
            try await queue.queue.resume()
            #expect(try await queue.take(5).jobs.map(\.data) == ["1", "2", "3"])
            let events = try await queue.events()
            #expect(events.contains("event paused") && events.contains("event resumed"))
        }
    }

    @Test("Jobs are found by their state, and a delayed one can be taken before its time")
    func states() async throws {
        try await withQueue { queue in
            let later = JobOptions(delayMilliseconds: 9_000)
            _ = try await queue.add([
                job("1"), job("2"), job("3", later), job("4", JobOptions(priority: 7)), job("5"),
            ])
            _ = try await queue.finish(try await queue.take(1).jobs, .failed(reason: "no"))
            _ = try await queue.take(1)
            let states: [JobState] = [.failed, .active, .delayed, .prioritized, .waiting]
            for (id, state) in zip(["1", "2", "3", "4", "5"], states) {
                #expect(try await queue.queue.jobs(state).map(\.id) == [id])
                #expect(try await queue.queue.state(of: id) == state)
            }
            #expect(try await queue.queue.state(of: "6") == nil)
            #expect(try await queue.queue.promote(["3", "5"]) == ["3"])
            #expect(try await queue.queue.jobs(.waiting).map(\.id) == ["5", "3"])
            #expect(try await queue.queue.jobs(.waiting, limit: 1, offset: 1).map(\.id) == ["3"])
            #expect(try await queue.take(9).jobs.map(\.id) == ["5", "3", "4"])
        }
    }

    @Test("Jobs are removed, except those of workers and the next one of a schedule")
    func remove() async throws {
        try await withQueue { queue in
            try await queue.queue.set(JobSchedule(id: "tick", .every(1_000), name: "x"))
            let ran = try await queue.take(1).jobs
            let next = try #require(try await queue.queue.jobs(.delayed).first?.id)
            _ = try await queue.add([job("1"), job("2")])
            let held = try await queue.take(1).jobs.map(\.id)
            let waiting = try await queue.queue.jobs(.waiting).map(\.id)
            #expect(try await queue.queue.remove(held + waiting + [next]) == waiting)
            _ = try await queue.finish(ran, .completed)
            queue.clock.advance(by: 500)
            let age = UInt64(500)
            #expect(try await queue.queue.clean(.completed, olderThanMilliseconds: age + 1) == 0)
            #expect(try await queue.queue.clean(.completed, olderThanMilliseconds: age) == 1)
            #expect(try await queue.counts() == JobCounts(active: 1, delayed: 1))
            let events = try await queue.events()
            #expect(events.contains("event removed jobId \(waiting[0]) prev wait"))
            #expect(events.contains("event cleaned count 1"))
        }
    }

    @Test("A handler tells how far its job is, and what it does; the newest lines are kept")
    func reports() async throws {
        try await withQueue { queue in
            let id = try await queue.add(job("{}", JobOptions(logLinesMax: 2)))
            #expect(try await queue.queue.report(progress: "50", of: id))
            for line in ["a", "b", "c"] { #expect(try await queue.queue.log(line, of: id)) }
            #expect(try await queue.queue.log(of: id) == ["b", "c"])
            #expect(try await queue.job(id)?.progress == "50")
            #expect(try await queue.events().last == "event progress jobId 1 data 50")
            #expect(try await queue.queue.log("a", of: "none") == false)
            #expect(try await queue.queue.report(progress: "1", of: "none") == false)
        }
    }

    @Test("Finished jobs are kept up to a number and an age, of which either may be the tighter")
    func retention() async throws {
        try await withQueue { queue in
            let keep = Retention(count: 3, seconds: 5)
            let options = JobOptions(removeOnComplete: keep)
            func run(_ count: Int, every step: UInt64) async throws -> Int {
                for _ in 0..<count {
                    queue.clock.advance(by: step)
                    _ = try await queue.add(job("{}", options))
                    _ = try await queue.finish(try await queue.take(1).jobs, .completed)
                }
                return try await queue.counts().completed
            }
            let (quick, slow) = (try await run(5, every: 1), try await run(3, every: 4_000))
            #expect(quick == 3 && slow == 2)
        }
    }
}
