package import ArgumentParser
internal import CMimalloc
internal import Foundation
internal import Observability

/// What an executable does before it parses its arguments.
package enum Launch {
    /// Makes the commit of this build known to `--version`.
    package static func identifyRelease() { Release.identify(commit: builtCommit) }

    /// Runs a service until it is stopped.
    package static func service(_ command: (some AsyncParsableCommand).Type) async {
        // Memory that was freed goes back to the system at once. Otherwise a service keeps what it
        // needed in its worst moment.
        larder_set_purge_delay(0)
        identifyRelease()
        let arguments = recoveredArguments ?? Array(CommandLine.arguments.dropFirst())
        do { _ = try command.parseAsRoot(arguments) } catch {
            guard command.exitCode(for: error) == .validationFailure else {
                command.exit(withError: error)
            }
            let message = ServiceURL.hidingPasswords(
                of: arguments, in: command.fullMessage(for: error))
            FileHandle.standardError.write(Data("\(message)\n".utf8))
            exit(ExitCode.validationFailure.rawValue)
        }
        await command.main(arguments)
    }

    /// Nil if Swift has found the arguments. It looks for them beside the environment, and finds none
    /// if a preloaded library has set a variable. The service would then run with its defaults.
    private static var recoveredArguments: [String]? {
        guard CommandLine.arguments.isEmpty,
            let bytes = FileHandle(forReadingAtPath: "/proc/self/cmdline")?.readDataToEndOfFile()
        else { return nil }
        let words = bytes.dropLast().split(separator: 0, omittingEmptySubsequences: false)
        return words.dropFirst().map { String(decoding: $0, as: UTF8.self) }
    }
}
