import Foundation
import JobQueue
import Redis
import TestSupport
import Testing

/// What one client sets and the other has to honour, each way.
@Suite(
    "Features of Bull's client and of ours",
    .enabled(if: Bull.python != nil, "LARDER_TEST_PYTHON names no Python"))
struct BullFeatureTests {
    /// The data of the jobs that Bull's worker completed, in order.
    private func done(by run: Bull.Run) async throws -> [String] {
        try await eventually(within: .seconds(30), "Bull's worker ends: \(run.lines)") {
            !run.process.isRunning
        }
        let jobs = try JSONSerialization.jsonObject(with: Data((run.lines.last ?? "").utf8))
        return (jobs as? [[Any]] ?? []).compactMap { ($0[2] as? [String: Any])?["n"] as? String }
    }

    private func job(_ name: String, _ options: JobOptions, more: String = "") -> NewJob {
        NewJob(name: "greet", data: "{\"n\":\"\(name)\"\(more)}", options: options)
    }

    @Test("A job keeps out others of its name until the other client's worker has finished it")
    func deduplication() async throws {
        try await withQueue(time: JobQueue.systemTime) { queue in
            let bull = try Bull(queue)
            let rule = #"{"deduplication":{"id":"theirs"}}"#
            let first = try await bull.add("{}", rule)
            #expect(try await bull.add("{}", rule) == first)
            _ = try await queue.finish(try await queue.take(1).jobs, .completed)
            let second = try await bull.add("{}", rule)
            #expect(second != first)
            #expect(try await queue.queue.remove([second]) == [second])
            let third = try await bull.add("{}", rule)
            #expect(third != second)
            _ = try await queue.finish(try await queue.take(1).jobs, .failed(reason: "never"))
            #expect(try await bull.add("{}", rule) != third)
            _ = try await queue.finish(try await queue.take(1).jobs, .completed)

            let ours = job("ours", JobOptions(deduplication: Deduplication(id: "ours")))
            let once = try await queue.add(ours)
            #expect(try await queue.add(ours) == once)
            #expect(try await done(by: bull.start("work", "1")) == ["ours"])
            #expect(try await queue.add(ours) != once)
        }
    }

    @Test("The last job that came while one of its name was worked on follows it")
    func keepsLast() async throws {
        try await withQueue(time: JobQueue.systemTime) { queue in
            let bull = try Bull(queue)
            let rule = #"{"deduplication":{"id":"theirs","keepLastIfActive":true}}"#
            _ = try await bull.add("1", rule)
            let first = try await queue.take(1).jobs
            for data in ["2", "3"] { _ = try await bull.add(data, rule) }
            let next = try await queue.finish(first, .completed, thenTake: 5).jobs
            #expect(next.map(\.data) == ["3"])
            _ = try await queue.finish(next, .completed)

            let ours = JobOptions(deduplication: Deduplication(id: "ours", keepsLast: true))
            _ = try await queue.add(job("1", ours, more: #","until":"bull:go""#))
            let worker = try bull.start("work", "2")
            try await eventually(within: .seconds(20)) { try await queue.counts().active == 1 }
            for name in ["2", "3"] { _ = try await queue.add(job(name, ours)) }
            try await queue.send("SET", "bull:go", "1")
            #expect(try await done(by: worker) == ["1", "3"])
        }
    }

    @Test("A parent learns how its children ended, whoever worked on them")
    func flows() async throws {
        let kinds = ["", "failParent", "continueParent", "ignoreDependency", "removeDependency"]
        let flows = kinds.map { kind in
            let options = kind.isEmpty ? "{}" : "{\"\(kind)OnFailure\":true}"
            let data = kind.isEmpty ? "{}" : #"{"never":true}"#
            return """
                {"name":"\(kind)","queueName":"test","data":{},"children":[
                {"name":"child","queueName":"test","data":{}},
                {"name":"child","queueName":"test","data":\(data),"opts":\(options)}]}
                """
        }
        let end = JobCounts(completed: 10, failed: 5)
        for isOurs in [true, false] {
            try await withQueue(time: JobQueue.systemTime) { queue in
                let bull = try Bull(queue)
                let parents = try await bull.run(
                    "flow", "[\(flows.joined(separator: ","))]", as: [String].self)
                #expect(try await queue.counts() == JobCounts(waiting: 10, waitingChildren: 5))
                if isOurs {
                    let worker = JobWorker(queue: queue.queue, options: .fast, logger: quiet) {
                        $0.data.contains("never") ? .failed(reason: "never") : .completed
                    }
                    try await withService(worker) { _ in
                        try await eventually { try await queue.counts() == end }
                    }
                } else {
                    _ = try await done(by: bull.start("work", "10"))
                }
                #expect(try await queue.counts() == end)
                for (kind, id) in zip(kinds, parents) {
                    let parent = try #require(try await queue.job(id))
                    let reason = parent.failedReason ?? ""
                    #expect(reason.contains("child bull:test:") == (kind == "failParent"))
                    let key = queue.queue.keys.job(id)
                    let failed = try await queue.send("HLEN", key + ":failed").int
                    #expect(
                        failed == (["continueParent", "ignoreDependency"].contains(kind) ? 1 : 0))
                    #expect(
                        try await queue.send("HLEN", key + ":processed").int
                            == (kind.isEmpty ? 2 : 1))
                }
            }
        }
    }

    @Test("A child that failed and is tried again, or removed, lets its parent go on")
    func mendedFlows() async throws {
        try await withQueue(time: JobQueue.systemTime) { queue in
            let bull = try Bull(queue)
            let child = #"{"name":"child","queueName":"test","data":{}}"#
            let flow = #"{"name":"top","queueName":"test","data":{},"children":[\#(child)]}"#
            _ = try await bull.run("flow", "[\(flow),\(flow)]", as: [String].self)
            let children = try await queue.take(2).jobs
            _ = try await queue.finish(children, .failed(reason: "no"))
            #expect(try await queue.counts() == JobCounts(waitingChildren: 2, failed: 2))
            #expect(try await queue.queue.remove([children[0].id]) == [children[0].id])
            #expect(try await queue.take(1).jobs.map(\.name) == ["top"])
            #expect(try await queue.queue.retryFailed([children[1].id]) == [children[1].id])
            let again = try await queue.take(1).jobs
            let next = try await queue.finish(again, .completed, thenTake: 1)
            #expect(again.map(\.name) == ["child"] && next.jobs.map(\.name) == ["top"])
        }
    }

    @Test("Limits for all workers together hold for ours, and end")
    func limits() async throws {
        try await withQueue(time: JobQueue.systemTime) { queue in
            let bull = try Bull(queue)
            _ = try await queue.add(Array(repeating: NewJob(name: "x", data: "{}"), count: 9))
            try await bull.call(#"["setGlobalConcurrency",2]"#)
            let two = try await queue.take(9)
            #expect(two.jobs.count == 2 && !two.more)
            let next = try await queue.finish([two.jobs[0]], .completed, thenTake: 9)
            #expect(next.jobs.count == 1)

            try await bull.call(#"["removeGlobalConcurrency"]"#, #"["setGlobalRateLimit",3,60000]"#)
            #expect(try await queue.take(9).jobs.count == 3)
            let none = try await queue.take(9)
            #expect(none.jobs.isEmpty && !none.more)
            #expect((1...60_000).contains(none.dueInMilliseconds ?? 0))

            try await bull.call(#"["removeGlobalRateLimit"]"#, #"["rateLimit",60000]"#)
            #expect(try await queue.take(9).jobs.isEmpty)
            try await bull.call(#"["removeRateLimitKey"]"#)
            #expect(try await queue.take(9).jobs.count == 3)
        }
    }

    @Test("Finished jobs are kept up to the number and the age that Bull's client sets")
    func retention() async throws {
        try await withQueue { queue in
            let bull = try Bull(queue)
            let add = #"["add","greet",{},{"removeOnComplete":{"count":3,"age":5,"limit":9}}]"#
            try await bull.call(add, add, add, add, add, add)
            _ = try await queue.finish(try await queue.take(5).jobs, .completed)
            #expect(try await queue.counts().completed == 3)
            queue.clock.advance(by: 6_000)
            _ = try await queue.finish(try await queue.take(1).jobs, .completed)
            #expect(try await queue.counts().completed == 1)
        }
    }

    @Test("A job of Bull's scheduler does not fail because workers crash, and is followed by one")
    func stalledSchedule() async throws {
        try await withQueue(time: JobQueue.systemTime) { queue in
            let bull = try Bull(queue)
            _ = try await bull.run("schedule", #"{"a":{"every":3600000}}"#, as: String.self)
            let due = try await queue.queue.jobs(.delayed).map(\.id)
            _ = try await queue.queue.promote(due)
            var options = queue.options
            options.stalledCountMax = 1
            for round in 1...3 {
                let job = try #require(try await queue.take(1, token: "w:\(round)").jobs.first)
                #expect(job.deferredFailure == nil && job.stalledCount == round - 1)
                try await queue.send("DEL", queue.queue.keys.lock(job.id))
                #expect(try await queue.recover(options) == [])
                #expect(try await queue.recover(options) == [job.id])
            }
            #expect(try await queue.counts() == JobCounts(waiting: 1, delayed: 1))
        }
    }

    @Test("Priorities and `lifo` hold in the other client's worker, also after a failure")
    func order() async throws {
        try await withQueue(time: JobQueue.systemTime) { queue in
            let bull = try Bull(queue)
            try await bull.call(
                #"["add","greet",3,{"priority":2}]"#, #"["add","greet",2,{"priority":1}]"#,
                #"["add","greet",1,{}]"#, #"["add","greet",0,{"lifo":true,"attempts":2}]"#)
            let first = try await queue.take(1).jobs
            let rest = try await queue.finish(first, .retry(reason: "no"), thenTake: 9).jobs
            #expect(first.map(\.data) == ["0"] && rest.map(\.data) == ["0", "1", "2", "3"])
            _ = try await queue.finish(rest, .completed)

            _ = try await queue.add([
                job("last", JobOptions(priority: 2)), job("third", JobOptions(priority: 1)),
                job("second", JobOptions()),
                job("first", JobOptions(attempts: 2, lifo: true), more: #","fail":true"#),
            ])
            #expect(
                try await done(by: bull.start("work", "4")) == ["first", "second", "third", "last"])
        }
    }

    @Test("Either pauses the queue and lets it go on; Bull's client reads our logs and progress")
    func pause() async throws {
        try await withQueue(time: JobQueue.systemTime) { queue in
            let bull = try Bull(queue)
            try await bull.call(#"["pause"]"#, #"["add","greet",{},{"keepLogs":1}]"#)
            #expect(try await queue.take(1).jobs.isEmpty)
            try await queue.queue.resume()
            #expect(try await queue.take(1).jobs.map(\.id) == ["1"])
            try await queue.queue.pause()
            _ = try await queue.add(NewJob(name: "x", data: "{}"))
            try await bull.call(#"["resume"]"#)
            #expect(try await queue.take(1).jobs.map(\.id) == ["2"])
            // Bull's resume replaces one list by the other, and must find all jobs there.
            try await queue.queue.pause()
            _ = try await queue.add(NewJob(name: "x", data: "{}"))
            _ = try await bull.add()
            _ = try await queue.add(NewJob(name: "x", data: "{}"))
            try await bull.call(#"["resume"]"#)
            #expect(try await queue.take(9).jobs.map(\.id) == ["3", "4", "5"])
            // Also if none of our scripts runs between its add and its resume.
            _ = try await queue.add(NewJob(name: "x", data: "{}"))
            try await queue.queue.pause()
            _ = try await queue.add(NewJob(name: "x", data: "{}"))
            try await bull.call(#"["add","greet",{},{}]"#, #"["resume"]"#)
            #expect(try await queue.take(9).jobs.map(\.id) == ["6", "7", "8"])
            #expect(try await queue.take(9).jobs.isEmpty)

            try await queue.queue.report(progress: "50", of: "1")
            for line in ["begun", "half done"] { try await queue.queue.log(line, of: "1") }
            let read = try await bull.run("read", "1", as: Bull.Job.self)
            #expect(read.progress == 50 && read.log == ["half done"])
        }
    }
}
