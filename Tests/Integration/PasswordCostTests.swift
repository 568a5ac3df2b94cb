import Foundation
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("Cheap hashes of passwords, for tests")
    struct PasswordCostTests {
        @Test("A cost outside the range is refused", arguments: ["9", "16"])
        func refused(cost: String) async throws {
            let result = try await CommandResult.of(
                Programs.path("gateway"), ["--password-cost", cost], environment: [:])
            #expect(result.status != 0 && result.errors.contains("from 10 to 15"), "\(result)")
        }

        @Test("A gateway warns of a low cost, and takes passwords that were hashed at another")
        func warned() async throws {
            let warning = "Passwords are hashed weakly"
            var layout = Stack.Layout()
            layout.workers = 1
            layout.environment["LARDER_PASSWORD_COST"] = "15"
            try await Stack.run(layout) { stack in
                let ana = try await Person.registered("ana", at: stack)
                #expect(!stack.log(of: "gateway").contains(warning))

                try await stack.end("gateway", SIGTERM)
                let log = stack.directory.file("cheap.log")
                let cheap = try ChildProcess(
                    [
                        Programs.path("gateway"), "--listen", "127.0.0.1:\(stack.gatewayPort)",
                        "--health-listen", stack.healthAddress(of: "gateway"),
                        "--redis-url", stack.redisURL(of: "gateway"), "--password-cost", "10",
                    ], environment: stack.environment, log: log)
                try await stack.awaitReady("gateway")
                #expect(try await Person.loggedIn("ana", at: stack).user == ana.user)
                try await cheap.end(SIGTERM)
                #expect(try String(contentsOf: log, encoding: .utf8).contains(warning))
            }
        }
    }
}
