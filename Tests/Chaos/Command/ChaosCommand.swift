import ArgumentParser
import Chaos
import Foundation
import TestStack
import TestSupport

/// `larder-chaos`: breaks every part of Larder under load, and checks that no acknowledged edit is
/// lost.
@main
struct ChaosCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "larder-chaos",
        abstract:
            "Breaks every part of Larder under load, and checks that nothing acknowledged is lost.",
        discussion: """
            Each fault alone, then faults drawn at random. 20 devices make 500 edits a second; after each fault, when all has settled, \
            every acknowledged edit must be on every device and on all three home shards. Ends with 1 when anything is wrong.
            """)

    @Option(help: "Draws targets, edits and the order of faults.") var seed = UInt64.random(
        in: 1..<100_000)
    @Option(help: "How long faults are drawn at random, in seconds, after each has been alone.")
    var random = 600
    @Option(help: ArgumentHelp("Only faults whose name holds this.", valueName: "text")) var only =
        ""
    @Option(help: ArgumentHelp("Takes the results as JSON.", valueName: "file")) var json: String?
    @Option(help: ArgumentHelp("Takes the services' logs.", valueName: "folder")) var logs: String?
    @Option(help: "Edits a second, of all devices together.") var edits = 500.0
    @Option(help: "Runs a broken variant, and ends well when the checker sees it.") var broken:
        Broken?
    @Option(help: "Runs a Redis that fails over, and makes it do so in place of the other faults.")
    var redis: RedisGroup.Kind?
    @Flag(inversion: .prefixedNo, help: "Each fault alone, first.") var alone = true
    @Flag(help: "A few faults, for a minute: the round of scripts/test.") var brief = false
    @Option(
        help: ArgumentHelp(
            "Imports these lists, and resizes the ring in place of the faults.", valueName: "file"))
    var resize: String?
    @Flag(help: "With --resize: kills and stops processes meanwhile.") var withFaults = false
    @Flag(help: "Shows the names of the faults.") var list = false

    func run() async throws {
        var dice = SeededRandom(seed: seed)
        var layout = Stage.Layout()
        layout.editsPerSecond = edits
        layout.stack.redisGroup = redis
        if list { return all(layout, &dice).forEach { say($0.name) } }
        say("seed \(seed)\n\(Report.heading)")
        if let resize { return try await run(resizingWith: resize, &dice) }
        if let broken { return try await run(broken, layout) }
        let report = try await run(layout, &dice)
        say(report.summary)
        if let json { try report.json().write(to: URL(filePath: json)) }
        if !report.isWell { throw ExitCode.failure }
    }

    private func run(_ layout: Stage.Layout, _ dice: inout SeededRandom) async throws -> Report {
        let some = brief ? few(layout, &dice) : possible(layout, &dice)
        guard !some.isEmpty else {
            throw ValidationError("No fault's name holds \(only); see --list.")
        }
        var report = Report(seed: seed)
        let start = dice
        try await Stage.run(layout, seed: seed) { stage in
            var dice = start
            let inspector = Inspector(stage, patience: brief ? .brief : .init())
            for fault in some where alone { try await attempt(fault, inspector, &report) }
            let deadline = ContinuousClock.now + .seconds(brief ? 0 : random)
            while ContinuousClock.now < deadline {
                guard let fault = Faults.drawn(from: possible(layout, &dice), using: &dice) else {
                    break
                }
                try await attempt(fault, inspector, &report)
            }
            if let logs { try stage.keepLogs(in: logs) }
        }
        return report
    }

    private func possible(_ layout: Stage.Layout, _ dice: inout SeededRandom) -> [Fault] {
        all(layout, &dice).filter { only.isEmpty || $0.name.contains(only) }
    }

    private func all(_ layout: Stage.Layout, _ dice: inout SeededRandom) -> [Fault] {
        redis.map(Faults.failovers) ?? Faults.all(layout.stack, using: &dice)
    }

    private func few(_ layout: Stage.Layout, _ dice: inout SeededRandom) -> [Fault] {
        redis == nil ? Faults.few(layout.stack, using: &dice) : [Faults.briefFailover]
    }

    private func attempt(_ fault: Fault, _ inspector: Inspector, _ report: inout Report)
        async throws
    {
        var trial = try await inspector.attempt(fault)
        if redis != nil, trial.recoveredMilliseconds ?? .max > 5_000 {
            trial.violations.append("writes did not resume within 5 s of Redis' failover")
        }
        say(Report.line(trial))
        report.add(trial)
    }

    private func run(resizingWith baskets: String, _ dice: inout SeededRandom) async throws {
        let faults = withFaults ? Resizing.faults(using: &dice) : []
        var (layout, report) = (Resizing.layout, Report(seed: seed))
        layout.editsPerSecond = edits
        try await Stage.run(layout, seed: seed) { stage in
            try await Resizing(stage, faults: faults).run(baskets: baskets) { trial in
                say("\(Report.line(trial))\n    \(trial.evidence ?? "")")
                report.add(trial)
            }
            if let logs { try stage.keepLogs(in: logs) }
        }
        if !report.isWell { throw ExitCode.failure }
    }

    private func run(_ broken: Broken, _ layout: Stage.Layout) async throws {
        let trial = try await broken.trial(layout, seed: seed)
        say(Report.line(trial))
        guard trial.lost > 0 else {
            say("The checker did not see that \(broken.rawValue) loses edits.")
            throw ExitCode.failure
        }
        say("The checker saw it: \(broken.rawValue) lost \(trial.lost) acknowledged edits.")
    }
}

extension Broken: ExpressibleByArgument {}
extension RedisGroup.Kind: ExpressibleByArgument {}

/// Writes a line without buffering, so that it appears at once in a pipe too.
private func say(_ line: String) { FileHandle.standardOutput.write(Data((line + "\n").utf8)) }
