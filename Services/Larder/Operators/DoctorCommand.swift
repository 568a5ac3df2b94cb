import ArgumentParser
import Foundation
import ReplicaStore

/// `larder doctor`: tries what people need of the servers, and says what to do about each fault.
struct DoctorCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "doctor",
        abstract: "Check the servers: a real edit, addresses, clocks, settings and backups.",
        discussion: """
            For administrators. Where nobody is logged in and the signing key is at hand, it asks as the operator. Exit status 1 \
            when there is a fault.
            """)

    @OptionGroup var options: AdministratorOptions

    @Flag(
        help:
            "First confirm that the servers were put back to a snapshot. Devices then return what is newer."
    )
    var confirmRollback = false

    private struct Report: Encodable {
        var healthy: Bool
        var checks: [CheckAnswer]
    }

    func run() async throws {
        let administration = try await administration()
        if confirmRollback {
            try await administration.confirmRollback()
            if !options.device.json {
                Terminal.err(
                    "For 90 days, devices return what the servers have lost when they sync.")
            }
        }
        var checks = try await administration.checks()
        // Without Redis or the shards, the gateway can admit nobody but the operator.
        let wasAdmitted = checks.contains { $0.name == "address" }
        if !wasAdmitted, hasSigningKey, !options.asOperator {
            checks = try await asOperator().checks()
        }
        let isHealthy = !checks.contains { $0.state == "fault" }
        try options.device.write(
            Report(healthy: isHealthy, checks: checks),
            checks.flatMap(Self.lines).joined(separator: "\n"))
        if !isHealthy { throw ExitCode(ExitStatus.refused) }
    }

    private static func lines(_ check: CheckAnswer) -> [TerminalText] {
        let line = "\(check.state.padding(9))\(check.name.padding(12))\(check.finding)"
        guard let advice = check.advice else { return [TerminalText(line)] }
        return [Terminal.yellow(line), TerminalText("".padding(21) + advice)]
    }

    private var hasSigningKey: Bool {
        FileManager.default.isReadableFile(atPath: options.key.signingKey)
    }

    private func administration() async throws -> Administration {
        do { return try await options.administration() } catch {
            guard hasSigningKey else { throw error }
            return try await asOperator()
        }
    }

    private func asOperator() async throws -> Administration {
        var options = options
        options.asOperator = true
        return try await options.administration()
    }
}
