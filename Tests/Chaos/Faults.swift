internal import Foundation
internal import Ring
package import TestStack
internal import TestSupport

/// The faults to try. Where several parts are alike, the one to hit is drawn at random.
package enum Faults {
    private static let killed = Duration.seconds(4)
    private static let stopped = Duration.seconds(10)

    package static func all(_ layout: Stack.Layout, using random: inout some RandomNumberGenerator)
        -> [Fault]
    {
        let services = ["gateway", "ring-router", "sync-batcher", "bridge"]
        let worker = layout.replicas.randomElement(using: &random) ?? "storage-replica-1"
        let zone = Int.random(in: 0..<layout.zones, using: &random)
        let victims = services.map { ($0, $0) } + [("storage-replica", worker)]
        return victims.map { kill($0, $1) } + victims.map { stop($0, $1) }
            + [killRedis(losingData: false), killRedis(losingData: true), stopRedis]
            + [killPostgres(zone), stopPostgres(zone), killEveryPostgres, FullDisk.fault]
            + [restorePostgres(zone), emptyPostgres(zone)]
            + [
                clockAhead, cutPushes(.half), cutPushes(.answer),
                leaseTaken(worker), scaling,
            ] + surroundings(layout, using: &random)
    }

    /// A few different faults, for a round of about a minute.
    package static func few(_ layout: Stack.Layout, using random: inout some RandomNumberGenerator)
        -> [Fault]
    {
        let worker = layout.replicas.randomElement(using: &random) ?? "storage-replica-1"
        return [
            kill("gateway", "gateway"), kill("storage-replica", worker),
            allAtOnce(
                Bool.random(using: &random) ? day : -day,
                Bool.random(using: &random) ? .emptied : .rolledBack, layout, &random),
            killPostgres(.random(in: 0..<layout.zones, using: &random)),
            restorePostgres(.random(in: 0..<layout.zones, using: &random)), clockAhead,
            cutPushes(.answer),
            leaseTaken(worker),
        ].map { $0.lasting(.seconds(2)) }
    }

    /// Draws a fault, and in one of three cases a second one to happen at the same time.
    package static func drawn(
        from faults: [Fault], using random: inout some RandomNumberGenerator
    ) -> Fault? {
        guard let one = faults.randomElement(using: &random) else { return nil }
        guard Int.random(in: 0..<3, using: &random) == 0,
            let two = faults.randomElement(using: &random)
        else {
            return one
        }
        return one.with(two) ?? one
    }

    // MARK: - Services

    private static func kill(_ kind: String, _ name: String) -> Fault {
        Fault(
            "kill -9 \(kind)", of: kind, for: killed,
            inject: { try await $0.stack.end(name, SIGKILL) },
            heal: { try $0.stack.start(name) },
            evidence: { stage, before in before.renewal(of: name, stage) })
    }

    private static func stop(_ kind: String, _ name: String) -> Fault {
        Fault(
            "SIGSTOP \(kind)", of: kind, for: stopped,
            inject: { try await $0.stack.pause(name) },
            heal: { $0.stack.signal(name, SIGCONT) },
            evidence: { stage, _ in
                stage.stack.isRunning(name) ? "\(name) stood still and went on" : nil
            })
    }

    // MARK: - Redis and Postgres

    private static func killRedis(losingData: Bool) -> Fault {
        Fault(
            losingData ? "kill -9 Redis, data lost" : "kill -9 Redis", of: "Redis", for: killed,
            inject: { try await $0.stack.redis.kill() },
            heal: { stage in
                if losingData { try stage.stack.redis.forgetData() }
                try await stage.stack.redis.start()
            },
            evidence: { stage, before in before.renewal(of: "Redis", stage) })
    }

    private static let stopRedis = Fault(
        "SIGSTOP Redis", of: "Redis", for: stopped, inject: { try await $0.stack.redis.pause() },
        heal: { $0.stack.redis.resume() }, evidence: { _, _ in "Redis stood still" })

    private static func killPostgres(_ zone: Int) -> Fault {
        Fault(
            "kill -9 Postgres", of: "Postgres", for: killed,
            inject: { try await $0.stack.zones[zone].kill() },
            heal: { try await $0.stack.zones[zone].start() },
            evidence: { stage, before in
                before.renewal(of: "\(zone)", stage).map { "Postgres \($0)" }
            })
    }

    private static func stopPostgres(_ zone: Int) -> Fault {
        Fault(
            "SIGSTOP Postgres", of: "Postgres", for: stopped,
            inject: { try await $0.stack.zones[zone].pause() },
            heal: { $0.stack.zones[zone].resume() },
            evidence: { _, _ in "Postgres \(zone) stood still" })
    }

    private static let killEveryPostgres = Fault(
        "kill -9 every Postgres", of: "Postgres", for: killed,
        inject: { for zone in $0.stack.zones { try await zone.kill() } },
        heal: { for zone in $0.stack.zones { try await zone.start() } },
        evidence: { stage, before in
            let renewals = stage.stack.zones.indices.map { before.renewal(of: "\($0)", stage) }
            return renewals.contains(nil) ? nil : "every Postgres began anew"
        })

    /// A server returns to a copy of some seconds ago, under its running workers. Another fault at
    /// the same time could take the only other copy of an edit.
    private static func restorePostgres(_ zone: Int) -> Fault {
        Fault(
            "an old backup of one Postgres", of: "Postgres", for: killed, isAlone: true,
            inject: { stage in
                let server = stage.stack.zones[zone]
                try await server.stop()
                try await server.copyData()
                try await server.start()
                let before = try await stage.homes.batchCount(in: zone)
                try await eventually(within: .seconds(30), "it has more than its copy") {
                    try await stage.homes.batchCount(in: zone) > before + 10
                }
            },
            heal: { stage in
                let server = stage.stack.zones[zone]
                try await server.kill()
                try await server.returnToCopy()
                try await server.start()
            }, evidence: returned)
    }

    private static func emptyPostgres(_ zone: Int) -> Fault {
        Fault(
            "one Postgres empty", of: "Postgres", for: killed, isAlone: true,
            inject: { try await $0.stack.zones[zone].kill() },
            heal: { stage in
                try await stage.stack.zones[zone].forgetData()
                try await stage.stack.zones[zone].start()
            }, evidence: returned)
    }

    private static func returned(_ stage: Stage, _ before: Fault.Before) async -> String? {
        let found = { Fault.Before.returnedShards(stage) - before.returnedShards }
        try? await eventually(within: .seconds(20), "a worker notices") { found() > 0 }
        return found() > 0 ? "\(found()) shards were found to be older" : nil
    }

    // MARK: - Devices

    /// The gateway refuses operations with a time in the future, and tells the device the right
    /// time. The device then repeats them with new stamps.
    private static let clockAhead = Fault(
        "a clock an hour ahead", of: "clock", for: .seconds(6),
        inject: { await $0.devices[0].skewClock(milliseconds: 3_600_000) },
        heal: { await $0.devices[0].skewClock(milliseconds: 0) },
        evidence: { stage, before in
            let refused = stage.pulse.counts.clockAhead - before.counts.clockAhead
            return refused > 0 ? "\(refused) pushes refused" : nil
        })

    /// Every third device loses the connection during a push, five times in a row.
    private static func cutPushes(_ place: Wire.Cut) -> Fault {
        Fault(
            place == .half ? "pushes cut in half" : "pushes cut before the answer",
            of: "connections", for: .seconds(6),
            inject: { stage in
                let devices = stage.devices.filter { $0.number % 3 == 0 }
                for _ in 0..<5 {
                    let before = stage.pulse.counts.cuts
                    for device in devices { await device.cutPushes(place) }
                    // During a second fault some devices may have no gateway to push to for a
                    // while.
                    try await eventually(within: .seconds(20), "most of them have cut a push") {
                        stage.pulse.counts.cuts - before >= devices.count / 2
                    }
                }
            },
            heal: { for device in $0.devices { await device.cutPushes(nil) } },
            evidence: { stage, before in
                let cuts = stage.pulse.counts.cuts - before.counts.cuts
                return cuts > 0 ? "\(cuts) pushes cut" : nil
            })
    }

    // MARK: - Leases

    /// A paused worker loses its shards to others, and then wakes up.
    private static func leaseTaken(_ worker: String) -> Fault {
        let losses = { @Sendable (stage: Stage) in
            stage.stack.log(of: worker).ranges(of: "No longer owns the shard").count
        }
        return Fault(
            "a worker wakes, its leases taken", of: "storage-replica", for: .seconds(2),
            inject: { stage in
                let instance = try stage.owners.instance(of: worker)
                try await stage.stack.pause(worker)
                try await eventually(within: .seconds(20), "others take its shards") {
                    let owners = try await stage.owners.now()
                    return !owners.values.contains(instance) && !owners.values.contains(nil)
                }
            },
            heal: { stage in
                let before = losses(stage)
                stage.stack.signal(worker, SIGCONT)
                try await eventually(within: .seconds(20), "the worker learns of it") {
                    losses(stage) > before
                }
            },
            evidence: { stage, _ in "others owned its shards meanwhile" })
    }

    /// Workers come and go as operators scale them: from 4 to 7, to 4, to 1 and to 5. Then one is
    /// killed and never replaced, and later two at the same time.
    private static let scaling = Fault(
        "workers come and go", of: "storage-replica", for: .seconds(1), isAlone: true,
        inject: { stage in
            let (stack, usual) = (stage.stack, stage.layout.stack.replicas)
            let others = (1...3).map { "storage-replica-more-\($0)" }
            try stack.start(others[0])
            try await stage.owners.settle(on: 5)
            try await stage.owners.watch {
                for name in others.dropFirst() { try stack.start(name) }
                // The seventh finds no shard left.
                try await stage.owners.settle(on: 6)
                try await stop(others, stack)
                try await stage.owners.settle(on: 4)
                try await stop(Array(usual.dropFirst()), stack)
                try await stage.owners.settle(on: 1)
                for name in usual.dropFirst() + [others[0]] { try stack.start(name) }
                try await stage.owners.settle(on: 5)
                // One is killed for good, and then two at once.
                try await stage.owners.kill(others[0])
                try await stage.owners.settle(on: 4)
                for name in usual.suffix(2) { try await stage.owners.kill(name) }
                try await stage.owners.settle(on: 2)
            }
        },
        heal: { stage in
            for name in stage.layout.stack.replicas.suffix(2) { try stage.stack.start(name) }
        },
        evidence: { stage, _ in stage.owners.summary })

    /// Tells all of them to stop at the same time.
    private static func stop(_ workers: [String], _ stack: Stack) async throws {
        try await withThrowingTaskGroup { group in
            for name in workers { group.addTask { try await stack.end(name, SIGTERM) } }
            try await group.waitForAll()
        }
    }
}
