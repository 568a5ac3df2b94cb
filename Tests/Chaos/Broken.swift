internal import Foundation
internal import Ring
internal import TestStack
internal import TestSupport

/// Variants of `BrokenRouter` and `BrokenGateway` that lose edits on purpose. They show that the
/// checker notices lost edits.
///
/// Devices edit only when a step tells them to, and each step waits for its outcome. So the loss
/// depends neither on the seed nor on the machine's speed.
package enum Broken: String, CaseIterable, Sendable {
    case oneCommit = "one-commit", lastWriter = "last-writer"

    private static let stepMax = Duration.seconds(60)

    /// Has the variant lose edits, and returns what the checker found.
    package func trial(_ layout: Stage.Layout = Stage.Layout(), seed: UInt64) async throws -> Trial
    {
        var layout = layout
        layout.editsPerSecond = 0
        if self == .lastWriter { layout.stack.programs["gateway"] = "broken-gateway" }
        var patience = Inspector.Patience()
        // No wait brings back what is lost.
        (patience.settling, patience.mending) = (.seconds(1), .seconds(1))
        let settings = patience
        var trial: Trial?
        try await Stage.run(layout, seed: seed) { stage in
            trial = try await Inspector(stage, patience: settings).attempt(fault)
        }
        return trial ?? Trial(fault.name)
    }

    private var fault: Fault { self == .oneCommit ? Self.onlyCopyLost : Self.writersTakeTurns }

    /// In the second round, all devices of a list but one are no longer its last writer.
    private static let writersTakeTurns = Fault(
        "writers take turns", of: "nothing", for: .zero,
        inject: { stage in
            try await addItems(stage)
            try await addItems(stage)
        }, heal: { _ in }, evidence: { _, _ in "each device wrote twice" })

    /// Edits are acknowledged while only the first zone has a Postgres, which a correct router never
    /// does. Then that zone's shards are wiped.
    private static let onlyCopyLost = Fault(
        "one zone alone, its disk lost", of: "Postgres", for: .zero,
        inject: { stage in
            try await stage.stack.end("ring-router", SIGTERM)
            try stage.stack.start("ring-router", program: "broken-router")
            for zone in stage.stack.zones.dropFirst() { try await zone.kill() }
            try await addItems(stage)
        },
        heal: { stage in
            let stack = stage.stack
            // Writes that still wait in a process or in Redis would make further copies.
            let holders = stack.layout.replicas + ["ring-router"]
            for name in holders { try await stack.end(name, SIGKILL) }
            try await stack.redis.kill()
            try stack.redis.forgetData()
            for shard in stage.homes.table.shards where shard.zone.name == "z1" {
                try await stage.homes.wipe(shard.id)
            }
            try await stack.redis.start()
            for zone in stack.zones.dropFirst() { try await zone.start() }
            for name in holders { try stack.start(name) }
            try await eventually(within: stepMax, every: .milliseconds(100), "shards have owners") {
                try await !stage.owners.now().values.contains(nil)
            }
        }, evidence: { stage, before in before.renewal(of: "1", stage).map { "Postgres \($0)" } })

    /// Each device adds an item to each of its lists. Returns when all of them are acknowledged.
    private static func addItems(_ stage: Stage) async throws {
        for device in stage.devices { await device.addItems() }
        for device in stage.devices {
            try await eventually(within: stepMax, "device \(device.number) is acknowledged") {
                await device.isSettled
            }
        }
    }
}
