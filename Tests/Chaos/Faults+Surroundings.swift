internal import Foundation
internal import TestStack
internal import TestSupport

/// Faults around the quorum: of Redis' memory, of clocks, and of reception.
extension Faults {
    enum RedisLoss: String { case emptied, rolledBack = "rolled back" }

    private static let dropPercent = 30
    static let day = 86_400

    static func surroundings(_ layout: Stack.Layout, using random: inout some RandomNumberGenerator)
        -> [Fault]
    {
        let offsets = [4, 3 * 3_600, day].flatMap { [$0, -$0] }
        return [dropAnswers]
            + offsets.flatMap { seconds in
                [RedisLoss.emptied, .rolledBack].map { allAtOnce(seconds, $0, layout, &random) }
            }
    }

    private static let dropAnswers = Fault(
        "\(dropPercent) % of answers dropped", of: "connections", for: .seconds(6),
        inject: { $0.wire.dropAnswers(percent: dropPercent) },
        heal: { $0.wire.dropAnswers(percent: 0) },
        evidence: { stage, before in
            let drops = stage.pulse.counts.drops - before.counts.drops
            return drops > 0 ? "\(drops) answers dropped" : nil
        })

    /// The gateway's clock is off by so many seconds, and that of each other service by as many in
    /// either direction. Answers are dropped. Then Redis loses data, and a gateway starts that has
    /// heard of nothing.
    static func allAtOnce(
        _ seconds: Int, _ loss: RedisLoss, _ layout: Stack.Layout,
        _ random: inout some RandomNumberGenerator
    ) -> Fault {
        let clocks = layout.services.map { name in
            (name, name == "gateway" || Bool.random(using: &random) ? seconds : -seconds)
        }
        return Fault(
            "clocks \(seconds) s, drops, Redis \(loss.rawValue)", of: "Redis", for: .seconds(1),
            isAlone: true,
            inject: { stage in
                let stack = stage.stack
                for (name, seconds) in clocks {
                    try stack.setClock(of: name, secondsAhead: seconds)
                }
                try await dropAnswers.inject(stage)
                try await stage.script.openSession()
                try await stack.redis.copyData()
                try await stage.script.endSession()
                try await goOn(stage)
                try await stack.redis.kill()
                try await stack.end("gateway", SIGKILL)
                if loss == .emptied {
                    try stack.redis.forgetData()
                } else {
                    try stack.redis.returnToCopy()
                }
                try await stack.redis.start()
                try stack.start("gateway")
                try await goOn(stage)
            },
            heal: { stage in
                for (name, _) in clocks { try stage.stack.setClock(of: name, secondsAhead: 0) }
                try await dropAnswers.heal(stage)
            },
            evidence: { stage, before in
                guard stage.stack.log(of: "gateway").contains("clock differs"),
                    let redis = before.renewal(of: "Redis", stage),
                    let drops = await dropAnswers.evidence(stage, before)
                else { return nil }
                return "the gateway's clock differed; \(redis); \(drops)"
            })
    }

    /// Waits until devices and the script have had edits confirmed.
    static func goOn(_ stage: Stage) async throws {
        let (edits, rounds) = (stage.pulse.counts.acknowledged, await stage.script.rounds)
        try await eventually(within: .seconds(60), "edits are confirmed") {
            await stage.script.rounds >= rounds + 3
                && stage.pulse.counts.acknowledged >= edits + 500
        }
    }
}
