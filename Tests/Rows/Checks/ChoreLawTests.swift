import RowChecker
import RowLaws
import TestSupport
import Testing

@Suite("The laws of chores")
struct ChoreLawTests {
    @Test("They hold while weeks pass")
    func hold() {
        var campaign = ChoreCampaign(fault: nil)
        for number in 0..<2_000 as Range<UInt64> {
            var random = SeededRandom(seed: SeededRandom.testSeed &+ number)
            campaign.draw(using: &random, seed: SeededRandom.testSeed &+ number)
        }
        #expect(campaign.violations.isEmpty && campaign.judgedCount > 1_600, "\(campaign.report)")
    }

    @Test(
        "They hold in the rare histories that long campaigns have found",
        arguments: [2_027_010_409_305] as [UInt64])
    func rare(seed: UInt64) {
        var campaign = ChoreCampaign(fault: nil)
        var random = SeededRandom(seed: seed)
        campaign.draw(using: &random)
        #expect(campaign.violations.isEmpty, "\(campaign.report)")
    }

    @Test(
        "A device that breaks one is found",
        arguments: Fault.allCases.filter { $0.law.rawValue > Law.whatWasSaidWins.rawValue })
    func broken(fault: Fault) {
        var campaign = ChoreCampaign(fault: fault)
        var random = SeededRandom(seed: SeededRandom.testSeed)
        for _ in 1...500 { campaign.draw(using: &random) }
        #expect(campaign.violations.contains { $0.violation.law == fault.law })
    }
}
