import Foundation
import JobQueue
import Logging
import Redis
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("Operators and the job queues")
    struct JobsCommandTests {
        /// `larder jobs` with the rights that an operator has.
        private struct Command {
            let environment: [String: String]

            init(_ redis: RedisServer) {
                let password = RedisUsers.password(of: "operator")
                environment = ["LARDER_REDIS_URL": redis.url(as: "operator", password: password)]
            }

            func callAsFunction(
                _ words: String...
            ) async throws -> (status: Int32, json: [String: Any]) {
                let result = try await CommandResult.of(
                    Programs.path("larder"), ["jobs"] + words + ["--json"],
                    environment: environment)
                let json = try? JSONSerialization.jsonObject(with: Data(result.output.utf8))
                return (result.status, json as? [String: Any] ?? [:])
            }
        }

        /// Adds a job that fails, with a line in its log, and one that is delayed.
        private func fill(_ queue: JobQueue) async throws {
            _ = try await queue.add(NewJob(name: "bad", data: #"{"list":7}"#))
            let options = WorkerOptions(name: "worker")
            let taken = try await queue.exchange(
                Exchange(finishes: [], take: 1, token: "t:1"), options)
            try await queue.log("begun", of: "1")
            let finishes = taken.jobs.map {
                JobFinish(
                    $0, JobTicket(id: $0.id, token: "t:1"), .failed(reason: "never"), chance: 0)
            }
            _ = try await queue.exchange(
                Exchange(finishes: finishes, take: 0, token: "t:2"), options)
            let later = JobOptions(delayMilliseconds: 3_600_000)
            _ = try await queue.add(NewJob(name: "late", data: "{}", options: later))
        }

        @Test("They see a job with its attempts and log, and retry, promote, remove and pause")
        func jobs() async throws {
            var options = RedisServer.Options()
            options.users = try await RedisUsers.lines()
            let redis = try await RedisServer.started(options)
            let quiet = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
            let client = try RedisClient(
                RedisConfiguration(url: redis.url), name: "test", logger: quiet)
            try await client.whileRunning {
                try await fill(JobQueue(redis: client, name: "trash"))
            }
            let jobs = Command(redis)

            let failed = try await jobs("failed", "trash").json["jobs"] as? [[String: Any]]
            #expect(failed?.map { $0["reason"] as? String } == ["never"])
            let (_, job) = try await jobs("show", "trash", "1")
            #expect(job["state"] as? String == "failed" && job["attemptsMade"] as? Int == 1)
            #expect(job["log"] as? [String] == ["begun"])
            #expect(job["failures"] as? [String] == ["never"])
            #expect(try await jobs("show", "trash", "3").status == 1)
            let page = try await CommandResult.of(
                Programs.path("larder"), ["jobs", "show", "trash", "1"],
                environment: jobs.environment)
            #expect(page.output.hasSuffix("\nFailed attempts\nnever\n\nLog\nbegun\n"))
            let absent = "redis://127.0.0.1:\(try LoopbackPort.free())"
            #expect(try await jobs("list", "--redis-url", absent).status == 75)

            #expect(try await jobs("retry", "trash", "1").json["jobs"] as? [String] == ["1"])
            #expect(try await jobs("retry", "trash", "1").status == 1)
            #expect(try await jobs("promote", "trash", "2").json["jobs"] as? [String] == ["2"])
            let waiting = try await jobs("find", "trash", "--state", "wait").json["jobs"]
            #expect((waiting as? [[String: Any]])?.map { $0["id"] as? String } == ["1", "2"])
            #expect(try await jobs("remove", "trash", "1").json["jobs"] as? [String] == ["1"])
            #expect(try await jobs("clean", "trash").json["removed"] as? Int == 0)

            for command in ["pause", "resume", "find", "clean"] {
                let misspelt = try await CommandResult.of(
                    Programs.path("larder"), ["jobs", command, "snyc"],
                    environment: jobs.environment)
                #expect(misspelt.errors.contains("snyc is none of Larder's queues: sync, "))
            }
            #expect(try await jobs("pause", "sync").status == 0)
            #expect(try await jobs("pause", "trash").status == 0)
            func paused() async throws -> [Int] {
                let queues = try await jobs("list").json["queues"] as? [[String: Any]] ?? []
                #expect(queues.count == 6)
                return queues.filter { $0["isPaused"] as? Bool == true }.compactMap {
                    $0["paused"] as? Int
                }
            }
            let before = try await paused()
            for queue in ["sync", "trash"] {
                #expect(try await jobs("resume", queue).json["isPaused"] as? Bool == false)
            }
            let after = try await paused()
            #expect(before == [0, 1] && after == [])
        }
    }
}
