import ArgumentParser
import Larder
import Testing

/// Runs a command of `larder` in this process, which is many times faster than starting the program.
func runCommandLine(_ arguments: [String]) async throws {
    var command = try #require(LarderCommand.parseAsRoot(arguments) as? any AsyncParsableCommand)
    try await command.run()
}
