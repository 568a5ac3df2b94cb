import Foundation
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("A storage-replica that starts")
    struct WorkerReadinessTests {
        @Test("It is ready only with all its shards, also if Postgres answers before Redis")
        func slowRedis() async throws {
            var layout = Stack.Layout()
            (layout.shards, layout.workers) = (3, 1)
            let worker = layout.replicas[0]
            try await Stack.run(layout) { stack in
                try await stack.end(worker, SIGTERM)
                let before = stack.log(of: worker).utf8.count
                try await stack.redis.pause()
                let start = Date.now.timeIntervalSince1970
                try stack.start(worker)
                let answered = """
                    SELECT count(*) > 0 FROM pg_stat_activity WHERE state = 'idle' AND query <> ''
                    AND backend_start > to_timestamp(\(start))
                    """
                try await eventually(within: .seconds(30), "Postgres has answered it") {
                    try await CommandResult.of(
                        "/usr/bin/psql", [stack.postgres.url, "-qtAc", answered], environment: [:]
                    ).output == "t\n"
                }
                stack.redis.resume()
                try await eventually(within: .seconds(60), every: .zero, "it is ready") {
                    await stack.isReady(worker)
                }
                let log = String(
                    decoding: stack.log(of: worker).utf8.dropFirst(before), as: UTF8.self)
                #expect(log.ranges(of: "Owns the shard").count == layout.shards, "\(log)")
            }
        }
    }
}
