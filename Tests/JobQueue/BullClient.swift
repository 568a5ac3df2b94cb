import Foundation
import JobQueue
import TestSupport
import Testing

/// Runs the script `Interoperability/bull.py` against a queue.
struct Bull {
    struct Job: Decodable {
        let name, state: String
        let attempts, attemptsMade, attemptsStarted: Int
        let returnvalue: [String: String]?
        let failedReason: String?
        let stacktrace, log: [String]
        let progress: Int
        let counts: [String: Int]
    }

    struct Scheduler: Decodable {
        let key: String
        let every, iterationCount: Int
    }

    /// A process of the script, and the lines it has printed so far.
    struct Run {
        let process: ChildProcess
        let log: URL

        var lines: [String] {
            let text = (try? String(contentsOf: log, encoding: .utf8)) ?? ""
            return text.split(separator: "\n").map(String.init)
        }
    }

    static let python = ProcessInfo.processInfo.environment["LARDER_TEST_PYTHON"]

    private let command: [String]
    private let directory: TemporaryDirectory

    init(_ queue: QueueFixture) throws {
        let script = Checkout.file("Tests/JobQueue/Interoperability/bull.py")
        let url = queue.server.url(as: "bull", password: RedisUsers.password(of: "bull"))
        command = [
            try #require(Self.python), script.path, url, queue.queue.keys.queue,
        ]
        directory = try TemporaryDirectory("bull")
    }

    func start(_ arguments: String...) throws -> Run { try start(arguments) }

    /// Runs the script to its end, and decodes its last line.
    func run<Answer: Decodable>(_ arguments: String..., as type: Answer.Type) async throws -> Answer
    {
        let run = try start(arguments)
        try await eventually(within: .seconds(30), "Bull's client ends: \(run.lines)") {
            !run.process.isRunning
        }
        return try JSONDecoder().decode(type, from: Data((run.lines.last ?? "").utf8))
    }

    /// Calls methods of Bull's queue, one after the other: a JSON list of [name, argument...].
    /// Returns what they answer; an added job is its id.
    @discardableResult
    func call(_ calls: String...) async throws -> [String] {
        try await run("call", "[\(calls.joined(separator: ","))]", as: [String].self)
    }

    /// Adds a job that Bull's options describe, and returns its id.
    func add(_ data: String = "{}", _ options: String = "{}") async throws -> String {
        try await call(#"["add","greet",\#(data),\#(options)]"#).first ?? ""
    }

    private func start(_ arguments: [String]) throws -> Run {
        let log = directory.file("\(UInt32.random(in: .min ... .max)).log")
        return Run(process: try ChildProcess(command + arguments, log: log), log: log)
    }
}
