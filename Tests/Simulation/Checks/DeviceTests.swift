import RowLaws
import ReplicaCore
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

    @Test("The rare histories of items that long campaigns have found keep every promise")
    func rarer() {
        let campaign = DeviceCampaign([25_839, 55_969, 78_253, 95_819])
        #expect(campaign.findings.isEmpty, "\(campaign.report)")
    }

    @Test("An edit that gets a new timestamp still merges with its moved item")
    func restampedLateEdit() {
        let campaign = DeviceCampaign([2_027_010_119_405, 2_027_010_159_861, 2_027_010_179_938])
        #expect(campaign.findings.isEmpty, "\(campaign.report)")
    }

    @Test(
        "An item that is added and moved with a wrong clock loses a count, as README.md states",
        arguments: [2_027_010_110_186, 2_027_010_168_443] as [UInt64])
    func restampedAdd(seed: UInt64) {
        #expect(DeviceCampaign([seed]).findings.map(\.kind) == ["count lost"])
    }

    @Test("After a clone or a restore, an add is recognised by the entry of its item that has left")
    func addedAgain() {
        let campaign = DeviceCampaign([2_027_010_292_402, 2_027_010_292_691])
        #expect(campaign.findings.isEmpty, "\(campaign.report)")
    }

    @Test("The tick of a repeating sum keeps the laws when it takes several pushes")
    func splitTick() throws {
        var limits = SyncLimits.browser
        limits.operations = 4
        try RowHistory.replay(
            [
                (0, .perform(.paste)), (0, .perform(.addSix)), (0, .perform(.addSix)),
                (0, .perform(.repeatDaily)),
                (1, .sync([.writeIsLost, .crash, nil, nil, nil, nil])),
                (1, .sync([.requestIsLate, .crash, nil, .writeIsUnconfirmed, nil, nil])),
                (1, .perform(.addPlain)), (0, .perform(.nextDay)),
                (0, .sync([nil, nil, .crash, nil, nil, nil, .writeIsUnconfirmed])),
                (0, .perform(.nextDay)), (1, .sync([.requestIsLate])), (0, .perform(.tick)),
                (
                    0,
                    .sync([
                        nil, nil, .writeIsUnconfirmed, nil, .crash, nil, nil, nil, .requestIsLate,
                    ])
                ), (1, .waitMonths),
                (
                    2,
                    .sync([
                        nil, nil, .requestIsLost, .crash, nil, .writeIsUnconfirmed, nil, nil, nil,
                    ])
                ),
            ], limits: limits)
    }

    @Test("Rows that are moved there and back keep the laws when lists sync one at a time")
    func movesBack() throws {
        var limits = SyncLimits()
        (limits.documents, limits.operations, limits.patience) = (1, 4, 5_000)
        try RowHistory.replay(
            [
                (
                    0,
                    .sync([nil, .answerIsLost, .writeIsUnconfirmed, nil, .writeIsUnconfirmed, nil])
                ), (2, .perform(.addPlain)), (2, .perform(.tick)), (0, .sync([])),
                (
                    2,
                    .sync([
                        .answerIsLost, nil, nil, .writeIsLost, .writeIsUnconfirmed, .crash,
                        .writeIsUnconfirmed, nil, .writeIsUnconfirmed,
                    ])
                ), (1, .perform(.useTemplate)), (1, .perform(.undo)), (0, .perform(.addSix)),
                (0, .sync([nil, nil, .requestIsLost])), (0, .perform(.move)),
                (
                    0,
                    .sync([
                        nil, .writeIsLost, .writeIsUnconfirmed, .writeIsLost, .writeIsLost, nil,
                        nil, .requestIsLate, nil,
                    ])
                ), (0, .perform(.move, row: 1)), (0, .perform(.move)),
                (2, .sync([nil, nil, nil, nil, nil, .requestIsLost])), (2, .perform(.addSix)),
                (2, .push),
                (
                    2,
                    .sync([
                        nil, .requestIsLost, .writeIsLost, nil, nil, nil, .writeIsUnconfirmed,
                        .requestIsLost,
                    ])
                ), (1, .perform(.useTemplate)),
            ], limits: limits)
    }

    @Test(
        "Each known issue of clones breaks the promise that README.md states",
        arguments: [
            // With a restored server.
            (291_666, "lost"), (4_370, "differs"),
            // With a move.
            (293_122, "lost"), (3_211, "on both lists"),
        ] as [(UInt64, String)])
    func allPairs(seed: UInt64, stated: String) {
        let campaign = DeviceCampaign([seed], hasAllPairs: true)
        #expect(campaign.findings.map(\.kind) == [stated], "\(campaign.report)")
    }
}
