internal import Foundation

/// What a command printed, and its exit status.
package struct CommandResult: Sendable {
    /// 128 plus the signal's number if a signal ended the command.
    package let status: Int32
    package let output: String
    package let errors: String

    package static func of(_ path: String, _ arguments: [String], environment: [String: String])
        async throws
        -> CommandResult
    {
        let files = try TemporaryDirectory("command")
        let child = try ChildProcess(
            [path] + arguments, environment: environment, log: files.file("output"),
            errors: files.file("errors"))
        let status = try await child.exitStatus(within: .seconds(900))
        func text(_ name: String) throws -> String {
            String(decoding: try Data(contentsOf: files.file(name)), as: UTF8.self)
        }
        return CommandResult(status: status, output: try text("output"), errors: try text("errors"))
    }
}

/// Runs a command that has to succeed. It begins with the program's path.
package func run(_ command: [String]) async throws {
    let result = try await CommandResult.of(
        command[0], Array(command.dropFirst()), environment: [:])
    guard result.status == 0 else {
        throw TestSupportError("failed: \(command.joined(separator: " "))\n\(result.errors)")
    }
}
