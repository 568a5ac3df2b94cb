import ArgumentParser
import RowChecker
import RowLaws
import TestSupport

@main
struct CheckRowsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check-rows", abstract: "Check the laws of rows in many histories.")
    @Option(help: "Plays all histories of up to so many actions.") var actions = Campaign.actionsMax
    @Option(help: "A list that they begin with.") var start = Campaign.shortStarts.map(\.name)
    @Option(help: "How many long histories are drawn.") var histories: UInt32 = 1_000_000
    @Option(help: "How many histories of a shopping list are drawn, for law 10.") var shopping:
        UInt32 = 10_000
    @Option(help: "That of the first long history. The others count on.") var seed: UInt64 = 1
    @Option(help: "A mistake for devices to make, to see it found.") var broken: Fault?
    @Flag(help: "Long histories have no photos, and change no products.") var basic = false
    @Flag(help: "The third person of long histories has a CalDAV client.") var caldav = false

    func validate() throws {
        guard 0...Campaign.actionsMax ~= actions else {
            throw ValidationError("--actions is 0 to \(Campaign.actionsMax).")
        }
        let names = Campaign.shortStarts.map(\.name)
        guard start.allSatisfy(names.contains) else {
            throw ValidationError("--start is one of \(names.joined(separator: ", ")).")
        }
    }

    func run() throws {
        var campaign = Campaign(fault: broken)
        for (name, moves) in Campaign.shortStarts where actions > 0 && start.contains(name) {
            campaign.enumerate(actions: actions, from: moves)
            print("\(name): \(campaign.count) histories so far")
        }
        for number in 0..<UInt64(histories) {
            var random = SeededRandom(seed: seed &+ number)
            campaign.draw(
                using: &random, among: basic ? Action.basic : Action.allCases, withCalDAV: caldav)
        }
        campaign.repeatRoutines()
        print(campaign.report)
        let overruled = (0..<UInt64(shopping)).compactMap { number in
            var random = SeededRandom(seed: seed &+ number)
            return ShoppingHistory.play(using: &random, fault: broken)
        }
        print("\(overruled.count) of \(shopping) histories of a shopping list break law 10")
        for found in overruled.sorted(by: { $0.steps.count < $1.steps.count }).prefix(3) {
            print("\(found.violation)\n\(found.steps)")
        }
        if !campaign.findings.isEmpty || !overruled.isEmpty { throw ExitCode.failure }
    }
}

extension Fault: ExpressibleByArgument {}
