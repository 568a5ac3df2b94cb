import Foundation
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("Options that have lost their meaning")
    struct LegacyOptionTests {
        @Test(
            "A service warns of the flag or the variable, and goes on as without it",
            arguments: [
                ("storage-replica", "--shard", "LARDER_SHARD"),
                ("ring-router", "--replicas", "LARDER_REPLICAS"),
                ("sync-batcher", "--jobs-in-hand", "LARDER_JOBS_IN_HAND"),
            ])
        func ignored(service: String, flag: String, variable: String) async throws {
            // This is no URL of a Redis, so the service ends right after it has read its options.
            let arguments = [service, "--redis-url", "none://127.0.0.1:1"]
            let larderd = Programs.path("larderd")
            let plain = try await CommandResult.of(larderd, arguments, environment: [:])
            let warned = [
                try await CommandResult.of(larderd, arguments + [flag, "3"], environment: [:]),
                try await CommandResult.of(larderd, arguments, environment: [variable: "3"]),
            ]
            let warning = "\(flag) and \(variable) are ignored"
            #expect(!(plain.output + plain.errors).contains(warning))
            for result in warned {
                #expect((result.output + result.errors).contains(warning), "\(result)")
                #expect(result.status == plain.status)
            }
        }
    }
}
