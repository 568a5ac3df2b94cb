import Simulation
import TestStack
import TestSupport
import Testing

@Suite("A simulated ring with random edits and faults")
struct SimulationTests {
    private let ring: RingLayout

    init() throws { ring = try RingLayout() }

    @Test("Thousands of histories keep every promise", arguments: 0..<2)
    func promises(half: Int) {
        // Fixed seeds, or the one in `LARDER_TEST_SEED`.
        let all = SeededRandom.some(3_000).map(\.seed)
        let seeds = all.enumerated().filter { $0.offset % 2 == half }.map(\.element)
        let clock = ContinuousClock()
        let start = clock.now
        let campaign = Campaign(seeds, on: ring)
        let seconds = start.duration(to: clock.now) / .seconds(1)
        print("\(campaign.count) schedules, \(Int(Double(campaign.count) / seconds)) a second")
        if let report = campaign.report() { Issue.record("\(report)") }
    }

    @Test("With a dead server every change ends or is cancelled, and the server is drained")
    func deaths() {
        let conditions = Conditions(deaths: true)
        let campaign = Campaign(SeededRandom.some(300).map(\.seed), on: ring, conditions)
        if let report = campaign.report(conditions) { Issue.record("\(report)") }
    }

    @Test("A change begins though Redis lost its request and its router died after the decision")
    func unannounced() {
        let campaign = Campaign([180_179 as UInt64], on: ring)
        #expect(campaign.count == 1 && campaign.report() == nil)
    }

    @Test("A lost list comes back though an edit has reached its empty shards, and got no answer")
    func strayEdit() {
        let campaign = Campaign([253 as UInt64], on: ring)
        #expect(campaign.count == 1 && campaign.report() == nil)
    }

    @Test(
        "Leaving out a stage, a barrier or another step of a change of the ring is caught",
        arguments: Simulation.Bug.allCases.filter(\.isOfChanges))
    func omissions(bug: Simulation.Bug) throws {
        let found = try #require(Conditions(bug: bug).firstViolation(among: 1...100_000, on: ring))
        print("\(bug.rawValue) is found in schedule \(found.count): \(found.violation)")
    }

    @Test("Each mistake that loses edits is found soon, and few steps are enough to show it")
    func bugs() throws {
        for bug in Bug.allCases where !bug.isOfChanges {
            let conditions = Conditions(bug: bug)
            let campaign = Campaign(1...2_000, on: ring, conditions)
            let failure = try #require(campaign.failure, "\(bug.rawValue) was not found")
            print("\(bug.rawValue) is found in schedule \(campaign.count)")
            #expect(failure.schedule.steps.count <= 8, "\(campaign.report(conditions) ?? "")")
        }
    }

    @Test("The known issue of an unnoticed rollback makes a read go back")
    func unnoticedRollback() {
        let found = Conditions(with: [.unnoticed]).firstViolation(among: 1...2_000, on: ring)
        #expect(
            found?.violation.hasPrefix("read went back") == true, "\(found?.violation ?? "none")")
        #expect(Hole.allCases == [.unnoticed])
    }

    @Test("A seed gives the same history in every process")
    func determinism() async throws {
        let program = Programs.path("larder-simulate")
        var traces: [Substring?] = []
        for _ in 0..<2 {
            let result = try await CommandResult.of(
                program, ["--seed", "1", "--schedules", "200"], environment: [:])
            #expect(result.status == 0, "\(result.output)\(result.errors)")
            traces.append(result.output.split(separator: "\n").last)
        }
        let here = Campaign(1...200, on: ring)
        #expect(traces == Array(repeating: "trace \(String(here.digest, radix: 16))", count: 2))
    }
}
