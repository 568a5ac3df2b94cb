internal import Foundation
internal import TestSupport

/// `larder studio` beside a stack.
package struct RunningStudio: Sendable {
    private let process: ChildProcess
    private let address: String

    /// Its page is left empty, since only its answers are read.
    package init(_ stack: Stack) async throws {
        for name in ["index.html", "studio.js", "studio.css", "icon.svg"] {
            try Data().write(to: stack.directory.file(name))
        }
        let log = stack.directory.file("studio.log")
        process = try ChildProcess(
            [Programs.path("larder"), "studio", "--studio-root", stack.directory.url.path],
            environment: stack.environment, log: log)
        var said = ""
        try await eventually("the studio has an address") {
            said = try String(contentsOf: log, encoding: .utf8)
            return said.hasSuffix("/\n")
        }
        address = said.trimmingCharacters(in: .newlines)
    }

    package var use: ProcessUse { ProcessUse(process.processID) }

    package func stop() { process.signal(SIGTERM) }

    package func get(_ path: String) async throws -> HTTP.Answer {
        let answer = try await HTTP.send("GET", "\(address)api/\(path)")
        guard answer.status == 200 else {
            throw TestSupportError("\(path): \(String(decoding: answer.body, as: UTF8.self))")
        }
        return answer
    }
}
