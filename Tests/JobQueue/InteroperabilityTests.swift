import Foundation
import JobQueue
import Redis
import TestSupport
import Testing

/// Tests with Bull's own Python client on the same queue. `LARDER_TEST_PYTHON` names a Python that
/// has `bullmq==2.26.0`.
@Suite(
    "Bull's client and ours on one queue",
    .enabled(if: Bull.python != nil, "LARDER_TEST_PYTHON names no Python"))
struct InteroperabilityTests {
    @Test(
        "Jobs that Bull's client adds are worked off by ours: data, options, retries, and it reads what became of them"
    )
    func ours() async throws {
        try await withQueue(time: JobQueue.systemTime) { queue in
            let bull = try Bull(queue)
            let listener = try bull.start("listen", "completed")
            try await eventually(within: .seconds(30)) { listener.lines.first == "\"ready\"" }
            let ids = try await bull.run("add", "20", as: [String].self)
            let seen = Tally()
            let worker = JobWorker(queue: queue.queue, options: .fast, logger: quiet) { job in
                seen.add(job.data)
                if job.id == ids[0], job.attemptsMade == 0 { return .retry(reason: "not at first") }
                if job.id == ids[1] { return .failed(reason: "never") }
                return .completed(result: #"{"by":"larder"}"#)
            }
            try await withService(worker) { _ in
                try await eventually {
                    try await queue.counts() == JobCounts(completed: 19, failed: 1)
                }
            }
            #expect(
                Set(seen.counts.keys)
                    == Set((0..<20).map { #"{"number":\#($0),"text":"\u00e9\n"}"# }))
            let retried = try await bull.run("read", ids[0], as: Bull.Job.self)
            #expect(retried.state == "completed" && retried.returnvalue == ["by": "larder"])
            #expect(
                retried.attemptsMade == 2 && retried.attemptsStarted == 2
                    && retried.stacktrace == ["not at first"])
            let failed = try await bull.run("read", ids[1], as: Bull.Job.self)
            #expect(
                failed.state == "failed" && failed.failedReason == "never"
                    && failed.counts["failed"] == 1)
            try await eventually { listener.lines.count == 2 }
            #expect(listener.lines.last?.contains(#""returnvalue": {"by": "larder"}"#) == true)
        }
    }

    @Test(
        "Jobs that we add are worked off by Bull's client: at once, later, and again after they failed"
    )
    func theirs() async throws {
        try await withQueue(time: JobQueue.systemTime) { queue in
            let bull = try Bull(queue)
            let worker = try bull.start("work", "5")
            let again = JobOptions(
                attempts: 2, backoff: Backoff(.exponential, milliseconds: 20, jitter: 0.5))
            let later = JobOptions(delayMilliseconds: 300, removeOnComplete: .newest(100))
            _ = try await queue.add([
                NewJob(name: "greet", data: #"{"text":"é"}"#),
                NewJob(name: "greet", data: #"{"fail":true}"#, options: again),
                NewJob(name: "greet", data: "{}", options: later),
                NewJob(name: "greet", data: "{}", id: "mine"),
            ])
            try await eventually(within: .seconds(20)) { try await queue.counts().completed == 4 }
            _ = try await queue.add(NewJob(name: "greet", data: "{}"))
            try await eventually(within: .seconds(20)) {
                try await queue.counts() == JobCounts(completed: 5)
            }
            let retried = try #require(try await queue.job("2"))
            #expect(retried.attemptsMade == 2 && retried.returnValue == #"{"by":"bull"}"#)
            #expect(retried.stackTrace.count == 1 && retried.stackTrace[0].contains("ValueError"))
            try await eventually(within: .seconds(20)) { !worker.process.isRunning }
            let read = try await bull.run("read", "mine", as: Bull.Job.self)
            #expect(read.name == "greet" && read.attempts == 1 && read.state == "completed")
        }
    }

    @Test("Both work on one queue at the same time: each job is done once")
    func together() async throws {
        try await withQueue(time: JobQueue.systemTime) { queue in
            let bull = try Bull(queue)
            let theirs = try bull.start("work", "1000")
            let seen = Tally()
            let ours = JobWorker(queue: queue.queue, options: .fast, logger: quiet) { job in
                seen.add(job.id)
                return .completed
            }
            try await withService(ours) { _ in
                for _ in 0..<20 {
                    _ = try await queue.add(
                        (0..<25).map { NewJob(name: "greet", data: "{\"n\":\($0)}") })
                }
                try await eventually(within: .seconds(30)) {
                    try await queue.counts() == JobCounts(completed: 500)
                }
            }
            #expect(seen.counts.values.allSatisfy { $0 == 1 })
            try await theirs.process.end(SIGKILL)
        }
    }

    @Test("Schedules that Bull's client sets go on with our worker, and ours with Bull's")
    func schedules() async throws {
        try await withQueue(time: JobQueue.systemTime) { queue in
            let bull = try Bull(queue)
            let second = #"{"pattern":"* * * * * *","tz":"Asia/Tokyo","limit":2}"#
            let rules = #"{"steps":{"every":200},"seconds":\#(second)}"#
            #expect(try await bull.run("schedule", rules, as: String.self) == "set")
            let seen = Tally()
            let worker = JobWorker(queue: queue.queue, options: .fast, logger: quiet) { job in
                seen.add(job.data)
                return .completed
            }
            try await withService(worker) { _ in
                try await eventually(within: .seconds(20)) {
                    seen.counts[#"{"of":"seconds"}"#] == 2
                        && seen.counts[#"{"of":"steps"}"#, default: 0] >= 5
                }
            }
            let standing = try await queue.queue.schedules().map(\.schedule)
            #expect(
                Dictionary(uniqueKeysWithValues: standing.map { ($0.id, $0.limit) })
                    == ["seconds": 2, "steps": nil])
            for schedule in standing { try await queue.queue.endSchedule(schedule.id) }
            #expect(try await queue.counts().delayed == 0)

            try await queue.queue.set(JobSchedule(id: "ours", .every(100), name: "greet"))
            let theirs = try bull.start("work", "4")
            try await eventually(within: .seconds(20)) { !theirs.process.isRunning }
            let read = try await bull.run("schedulers", "", as: [Bull.Scheduler].self)
            #expect(read.map(\.key) == ["ours"] && read.map(\.every) == [100])
            #expect(read.allSatisfy { $0.iterationCount > 4 })
        }
    }
}
