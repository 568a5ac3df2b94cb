import Foundation
import JobQueue
import Redis
import TestSupport
import Testing

@Suite(
    "Bull's workers and ours crash on one queue", .serialized,
    .enabled(if: Bull.python != nil, "LARDER_TEST_PYTHON names no Python"))
struct BullCrashTests {
    /// Flows of all kinds, some with children that fail or have children of their own.
    private static let flows: String = {
        let kinds = ["failParent", "continueParent", "ignoreDependency", "removeDependency"]
        let flows = (0..<40).map { number in
            let options = "{\"\(kinds[number % 4])OnFailure\":true,\"attempts\":2}"
            let data = number % 2 == 0 ? #"{"never":true}"# : #"{"fail":true}"#
            let leaf = #"{"name":"leaf","queueName":"test","data":{}}"#
            let grandchildren = number % 5 == 0 ? "[\(leaf),\(leaf)]" : "[]"
            return """
                {"name":"top","queueName":"test","data":{},"children":[\(leaf),
                {"name":"child","queueName":"test","data":\(data),"opts":\(options)},
                {"name":"middle","queueName":"test","data":{},"children":\(grandchildren)}]}
                """
        }
        return "[\(flows.joined(separator: ","))]"
    }()

    /// Jobs that are delayed, have priorities, go in front, fail at first, and keep out others.
    private static let jobs: String = {
        let jobs = (0..<240).map { number in
            let name = "\"deduplication\":{\"id\":\"\(number % 16)\",\"keepLastIfActive\":true}"
            let options = [
                "\"attempts\":3", "\"priority\":\(number % 4)", "\"delay\":\(number % 5 * 20)",
                "\"lifo\":\(number % 7 == 0)", number % 3 == 0 ? name : "\"backoff\":10",
            ]
            let data = "{\"fail\":\(number % 6 == 0)}"
            return "[\"add\",\"greet\",\(data),{\(options.joined(separator: ","))}]"
        }
        return "[\(jobs.joined(separator: ","))]"
    }()

    @Test("No job is lost, none is finished twice, no parent is left waiting")
    func crashes() async throws {
        try await withQueue(time: JobQueue.systemTime) { queue in
            try await queue.send("HSET", queue.queue.keys.meta, "opts.maxLenEvents", "1000000")
            let bull = try Bull(queue)
            // Bull's worker never finishes this job, so at least one crash hits a job.
            let held = try await bull.run(
                "call", #"[["add","greet",{"until":"bull:never"}]]"#, as: [String].self)
            _ = try await bull.run("flow", Self.flows, as: [String].self)
            let producer = try bull.start("call", Self.jobs)
            for round in 0..<4 {
                let theirs = try bull.start("serve", "")
                try await eventually(within: .seconds(20)) { !theirs.lines.isEmpty }
                if round == 0 {
                    try await eventually(within: .seconds(20), "Bull's worker has taken it") {
                        try await queue.events().contains { event in
                            let words = event.split(separator: " ")
                            return words[1] == "active" && words[3] == held[0]
                        }
                    }
                }
                for lives in [20, 35, 50] {
                    try await withService(worker(queue)) { _ in
                        try await Task.sleep(for: .milliseconds(lives))
                    }
                }
                try await theirs.process.end(SIGKILL)
            }
            try await withService(worker(queue)) { _ in
                try await eventually(within: .seconds(60), "all is finished") {
                    let counts = try await queue.counts()
                    let finished = JobCounts(completed: counts.completed, failed: counts.failed)
                    return !producer.process.isRunning && counts == finished
                }
            }
            let events = try await queue.events().map { $0.split(separator: " ") }
            func ids(_ kinds: Substring...) -> [Substring] {
                events.filter { kinds.contains($0[1]) && $0.count > 3 }.map { $0[3] }.sorted()
            }
            #expect(ids("completed", "failed") == ids("added"), "each is finished once")
            #expect(!ids("stalled").isEmpty, "no crash hit a job")
            // Of the 20 children that never succeed, 10 make their parents fail.
            #expect(try await queue.counts().failed == 30)
        }
    }

    private func worker(_ queue: QueueFixture) -> JobWorker {
        JobWorker(queue: queue.queue, options: .shortLocks, logger: quiet) { job in
            let isBad = job.data.contains(#""never":true"#)
            let failsNow = job.data.contains(#""fail":true"#) && job.attemptsMade == 0
            return isBad || failsNow ? .retry(reason: "as its data says") : .completed
        }
    }
}
