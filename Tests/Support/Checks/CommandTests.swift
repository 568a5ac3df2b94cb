import Foundation
import TestSupport
import Testing

@Suite("Commands of tests")
struct CommandTests {
    @Test("A command has its environment, and its outputs and status are kept apart")
    func result() async throws {
        let result = try await CommandResult.of(
            "/bin/sh", ["-c", "echo $WORD; echo wrong >&2; exit 3"], environment: ["WORD": "milk"])
        #expect(result.status == 3 && result.output == "milk\n" && result.errors == "wrong\n")
    }

    @Test("A child inherits no socket, which would stay open as long as the child runs")
    func sockets() async throws {
        let opened = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0)
        defer { close(opened) }
        let name = try FileManager.default.destinationOfSymbolicLink(
            atPath: "/proc/self/fd/\(opened)")
        let result = try await CommandResult.of(
            "/bin/ls", ["-l", "/proc/self/fd/"], environment: [:])
        #expect(result.status == 0 && !result.output.contains(name), "\(result.output)")
    }

    @Test("Commands end although servers start at the same time and keep running")
    func besideServers() async throws {
        let directory = try TemporaryDirectory()
        async let servers = (0..<40).map { _ in
            try ChildProcess(["/bin/sleep", "600"], log: directory.file("log"))
        }
        try await withThrowingTaskGroup { group in
            for _ in 0..<40 {
                group.addTask { try await CommandResult.of("/bin/true", [], environment: [:]) }
            }
            for try await result in group { #expect(result.status == 0) }
        }
        #expect(try await servers.allSatisfy(\.isRunning))
    }
}
