import Chaos
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("Chaos")
    struct ChaosTests {
        @Test(
            "A short round under 500 edits a second: nothing acknowledged is lost, homes are alike again, sessions see what they saw"
        )
        func shortRound() async throws {
            let seed = SeededRandom.testSeed
            let layout = Stage.Layout()
            try await Stage.run(layout, seed: seed) { stage in
                var dice = SeededRandom(seed: seed)
                let inspector = Inspector(stage, patience: .brief)
                for fault in Faults.few(layout.stack, using: &dice) {
                    let trial = try await inspector.attempt(fault)
                    print(Report.line(trial))
                    // Throwing ends the round, and shows the services' logs.
                    try #require(
                        trial.isWell,
                        "scripts/chaos --brief --seed \(seed): \(trial.fault): \(trial.violations)")
                    #expect(trial.acknowledged > 0 && trial.skipped == nil)
                }
            }
        }

        @Test(
            "A cluster fails over to an older state: nothing is lost, nobody is logged out, operators' commands work"
        )
        func failover() async throws {
            let seed = SeededRandom.testSeed
            var layout = Stage.Layout()
            (layout.people, layout.devices, layout.lists, layout.editsPerSecond) = (2, 8, 4, 250)
            layout.stack.redisGroup = .cluster
            try await Stage.run(layout, seed: seed) { stage in
                let trial = try await Inspector(stage, patience: .brief).attempt(
                    Faults.briefFailover)
                print(Report.line(trial))
                #expect(
                    trial.isWell && trial.acknowledged > 0,
                    "scripts/chaos --redis cluster --brief --seed \(seed): \(trial.violations)")
                try await operate(stage.stack)
            }
        }

        private func operate(_ stack: Stack) async throws {
            let group = try #require(stack.redisGroup)
            var holders: Set<Int> = []
            let past = try await stack.larder("tail", "--past")
            #expect(past.status == 0, "\(past.errors)")
            for shard in 1...stack.layout.shards {
                holders.insert(try await group.primary(of: "larder:shard:s\(shard)"))
                #expect(past.output.contains("→ shard s\(shard)"))
            }
            #expect(holders.count == 3)
            #expect(try await stack.jobsInParts(of: "sync").contains { $0 > 0 })
            #expect(try await stack.larder("jobs", "pause", "trash").status == 0)
            #expect(try await stack.askRedis("HGET", "bull:{trash}:meta", "paused") == "1")
            #expect(try await stack.larder("ring", "status").output.contains("storage-replica-"))
            try await eventually(within: .seconds(60), every: .seconds(1), "the doctor is content")
            {
                let doctor = try await stack.larder("doctor")
                return doctor.status == 0 && doctor.output.contains(/ok +failover/)
            }
        }

        @Test("Variants that lose acknowledged edits are caught", arguments: Broken.allCases)
        func broken(variant: Broken) async throws {
            let trial = try await variant.trial(seed: SeededRandom.testSeed)
            print(Report.line(trial))
            // Each of the 20 devices loses an edit, but for the last writer among each five.
            let least = variant == .oneCommit ? 20 : 16
            #expect(trial.acknowledged > 0 && trial.lost >= least)
            #expect(trial.violations.contains { $0.hasPrefix("behind: list 0 on home") })
        }
    }
}
