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
    @Option(help: "A kind of list to check.") var kind = Kind.allCases
    @Option(help: "What the third person of long histories uses. Several take turns.")
    var client = Campaign.Client.allCases
    @Option(help: "How many long histories are drawn for each kind.") var histories: UInt32 =
        1_000_000
    @Option(help: "How many histories of a shopping list are drawn, for law 10.") var shopping:
        UInt32 = 10_000
    @Option(help: "How many histories of a chore are drawn, for laws 11 to 14.") var chores:
        UInt32 = 20_000
    @Option(help: "That of the first long history. The others count on.") var seed: UInt64 = 1
    @Option(help: "A mistake for devices to make, to see it found.") var broken: Fault?
    @Flag(help: "Long histories have no photos, and change no products.") var basic = false
    @Flag(help: "Long histories take no recipe off, end no conflict and edit no product.")
    var common = false
    @Flag(help: "Months pass in long histories, and the gateway compacts.") var compacting = false
    @Flag(help: "The same, and one person is offline for a year.") var away = false
    @Flag(inversion: .prefixedNo, help: "Plays routines week after week.") var weeks = true

    func validate() throws {
        guard 0...Campaign.actionsMax ~= actions else {
            throw ValidationError("--actions is 0 to \(Campaign.actionsMax).")
        }
        let names = Campaign.shortStarts.map(\.name)
        guard start.allSatisfy(names.contains) else {
            throw ValidationError("--start is one of \(names.joined(separator: ", ")).")
        }
    }

    private func check(_ kind: Kind) -> Bool {
        print("== kind: \(kind)")
        var campaign = Campaign(kind: kind, fault: broken)
        for (name, moves) in Campaign.shortStarts where actions > 0 && start.contains(name) {
            campaign.enumerate(actions: actions, from: moves)
            print("\(name): \(campaign.count) histories so far")
        }
        let among = basic ? Action.basic : common ? Action.common : Action.allCases
        for number in 0..<UInt64(histories) {
            let own = seed &+ number
            var random = SeededRandom(seed: own)
            if compacting || away {
                campaign.drawMonths(using: &random, among: among, isOneAway: away)
            } else {
                campaign.draw(
                    using: &random, among: among, client: client[Int(own % UInt64(client.count))])
            }
        }
        if weeks { campaign.repeatRoutines() }
        print(campaign.report)
        return campaign.passes
    }

    func run() throws {
        let passes = kind.map(check).allSatisfy(\.self)
        let overruled = (0..<UInt64(shopping)).compactMap { number in
            var random = SeededRandom(seed: seed &+ number)
            return ShoppingHistory.play(using: &random, fault: broken)
        }
        print("\(overruled.count) of \(shopping) histories of a shopping list break law 10")
        for found in overruled.sorted(by: { $0.steps.count < $1.steps.count }).prefix(3) {
            print("\(found.violation)\n\(found.steps)")
        }
        var campaign = ChoreCampaign(fault: broken)
        for number in 0..<UInt64(chores) {
            var random = SeededRandom(seed: seed &+ number)
            campaign.draw(using: &random, seed: seed &+ number)
        }
        print(campaign.report)
        if !passes || !overruled.isEmpty || !campaign.violations.isEmpty { throw ExitCode.failure }
    }
}

extension Fault: ExpressibleByArgument {}
extension Kind: ExpressibleByArgument {}
extension Campaign.Client: ExpressibleByArgument {}
