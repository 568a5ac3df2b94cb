import Simulation
import TestSupport
import Testing

@Suite("Simulated devices with the shipped sync client")
struct DeviceTests {
    @Test("Nothing is lost, doubled or left spinning")
    func promises() {
        // Fixed seeds, or the one in `LARDER_TEST_SEED`.
        let campaign = DeviceCampaign(SeededRandom.some(1_500).map(\.seed))
        #expect(campaign.findings.isEmpty, "\(campaign.report)")
    }

    @Test(
        "Edits are confirmed while people go on editing, after a gateway's clock was put back",
        arguments: 1...20 as ClosedRange<UInt64>)
    func busy(seed: UInt64) throws {
        // Earlier edits go first, in portions that double. Then its own push is refused, and the
        // whole list comes.
        let answers = try BusyHistory(seed: seed).longestWait
        #expect(answers <= 6)
    }

    @Test(
        "Edits that are done again after a clock's jump leave the values that people meant",
        arguments: [1, 2, 3, 185, 309] as [UInt64])
    func skewed(seed: UInt64) throws {
        // In the last two, an edit that keeps its time meets a later one of another device.
        let violations = try SkewedHistory(seed: seed).violations
        #expect(violations.isEmpty, "\(violations)")
    }

    @Test(
        "Clones keep their items, and a wrong clock returns no list without its head"
    )
    func rare() {
        let campaign = DeviceCampaign([26_710, 32_998, 72_037, 83_371, 87_986, 89_643])
        #expect(campaign.findings.isEmpty, "\(campaign.report)")
    }

    @Test(
        "A short push after a long one, a late edit of what came back, twins, and a move after a restore"
    )
    func rarer() {
        let campaign = DeviceCampaign([7_944, 25_839, 55_969, 78_253, 86_492, 95_819])
        #expect(campaign.findings.isEmpty, "\(campaign.report)")
    }

    @Test(
        "Promises also hold where faults meet that are kept apart",
        arguments: [4_370, 7_802, 3_211] as [UInt64])
    func allPairs(seed: UInt64) {
        withKnownIssue("See Known issues in Tests/Simulation/README.md") {
            let campaign = DeviceCampaign([seed], hasAllPairs: true)
            #expect(campaign.findings.isEmpty)
        }
    }
}
