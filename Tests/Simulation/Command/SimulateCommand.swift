import ArgumentParser
import Simulation

/// `larder-simulate`: plays random schedules of edits and faults over a simulated ring.
@main
struct SimulateCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "larder-simulate",
        abstract: "Plays random edits and faults over a simulated ring, and checks every promise.",
        discussion: """
            Each seed gives one history, always the same. Ends with 1 when a promise was broken, \
            after printing the shortest history that breaks it.
            """)

    @Option(help: "The first seed; each further schedule has the next one.") var seed: UInt64 = 1
    @Option(help: "How many schedules to play.") var schedules = 10_000
    @Option(
        help: "The least number of edits and reads in a schedule; then with three faults or more.")
    var operations = 0
    @Flag(help: "Resizes the ring in every schedule, not in one of four.") var changes = false
    @Flag(help: "Resizes the ring in every schedule, while a server dies.") var deaths = false
    @Option(help: "Adds a fault that the ring is known not to survive. May be repeated.")
    var with: [Hole] = []
    @Option(help: "Puts a mistake into the ring, to see it found.") var broken: Bug?

    @Flag(help: "Plays histories of devices with one server, in place of those of the ring.")
    var devices = false
    @Flag(help: "With --devices: lets faults meet that are known to break a promise together.")
    var allPairs = false

    func run() throws {
        let seeds = (0..<UInt64(max(schedules, 0))).lazy.map { seed &+ $0 }
        if devices {
            let campaign = DeviceCampaign(seeds, hasAllPairs: allPairs)
            print(campaign.report)
            throw campaign.findings.isEmpty ? ExitCode.success : ExitCode.failure
        }
        let conditions = Conditions(
            with: with, bug: broken, operations: operations, changes: changes, deaths: deaths)
        let ring = try RingLayout()
        var campaign: Campaign?
        let time = ContinuousClock().measure { campaign = Campaign(seeds, on: ring, conditions) }
        guard let campaign else { return }
        if let report = campaign.report(conditions) {
            print(report)
            throw ExitCode.failure
        }
        let rate = Int(Double(campaign.count) / max(time / .seconds(1), 0.001))
        print("\(campaign.count) schedules kept every promise, \(rate) a second")
        print("trace \(String(campaign.digest, radix: 16))")
    }
}

extension Hole: ExpressibleByArgument {}
extension Bug: ExpressibleByArgument {}
