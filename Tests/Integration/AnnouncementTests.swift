import Bus
import Foundation
import ListCRDT
import Ring
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("What is announced")
    struct AnnouncementTests {
        @Test("That a password was set, but not its verifier")
        func verifiers() async throws {
            try await Stack.run { stack in
                try await stack.end("sync-batcher", SIGTERM)
                _ = try await Person.registered("ana", at: stack)
                var verifiers: [Value] = []
                try await eventually("the account's change is queued") {
                    let ids = try await stack.askRedis("LRANGE", "bull:sync:wait", "0", "-1")
                    for id in ids.split(separator: "\n") {
                        let data = try await stack.askRedis("HGET", "bull:sync:\(id)", "data")
                        let versions = try SyncJob(json: data).changes.flatMap {
                            $0.delta[.head]?.versions ?? []
                        }
                        verifiers += versions.compactMap { $0.fields[.passwordVerifier] }
                    }
                    return !verifiers.isEmpty
                }
                #expect(verifiers == [.bytes([])])
                try stack.start("sync-batcher")
                try await eventually(within: .seconds(30), "operators are told") {
                    try await stack.askRedis("XRANGE", "larder:changes", "-", "+")
                        .contains("password set")
                }
            }
        }
    }
}
