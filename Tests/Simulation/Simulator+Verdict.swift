internal import Chaos
internal import ListCRDT
internal import Ring
internal import TestSupport

/// The whole history, and what must be true at its end.
extension Simulator {
    private static let settlingMilliseconds: UInt64 = 60_000
    /// Reads of each device after which all homes of a list must be equal. A read asks two of
    /// three homes, so a home may have to wait some reads for its turn.
    private static let roundsMax = 20

    /// Surveys after which all copies must be equal, with nobody reading.
    private static let surveysMax = 4

    /// Whether there are surveys during the faults. Without them, lists are read before anything
    /// can have mended what was missed.
    var isSurveyed: Bool { schedule.seed % 2 == 1 }

    /// Plays the schedule and checks the end.
    func play() {
        for step in schedule.steps { plan(.step(step), in: step.atMilliseconds) }
        for time in stride(from: 900, to: schedule.healsAtMilliseconds, by: 900) where isSurveyed {
            plan(.survey(router: Int(time / 900) % 2), in: time)
        }
        plan(.heal, in: schedule.healsAtMilliseconds)
        let hasEnded = run(forMilliseconds: Self.settlingMilliseconds)
        guard violations.isEmpty else { return }
        let isSettled = devices.joined().allSatisfy(\.isSettled)
        guard hasEnded, isSettled else {
            let stuck = ring.table.change.map { "the change stays in \($0.stage)" }
            return report(
                .unsettled(stuck ?? untaken ?? "a device's operations are still not acknowledged"))
        }
        // All that was lost is back, and everybody has to see it from now on.
        haveLostData = false
    }

    /// Lets routers survey the ring until all copies are equal. Nobody reads meanwhile.
    func surveyUntilWhole() {
        for turn in 0..<Self.surveysMax where violations.isEmpty && !areHomesWhole {
            plan(.survey(router: turn % routers.count), in: 0)
            if !run(forMilliseconds: Self.settlingMilliseconds), violations.isEmpty {
                report(.unsettled("a survey does not come to an end"))
            }
        }
        if violations.isEmpty, !areHomesWhole {
            report(.unsettled("copies still differ after \(Self.surveysMax) surveys"))
        }
        if violations.isEmpty, !areShardsShared {
            report(.unsettled("the workers do not share the shards as they should"))
        }
    }

    private var isOneBehind: Bool {
        ring.table.shards.contains { shards[ring.number(of: $0.id)].schema.isBehind }
    }

    private var areHomesWhole: Bool {
        !isOneBehind
            && ring.lists.indices.allSatisfy { list in
                Set(ring.homes[list].map { shards[$0].schema.tables.context(of: ring.lists[list]) })
                    .count == 1
            }
    }

    /// Reads each list before any survey, while one of its homes cannot be reached. The other two
    /// have to be enough, whatever each of them has missed. If a shard has lost what it had, all
    /// homes can be reached, and the answer must not depend on that one.
    func readBeforeSurveys() {
        guard !isSurveyed else { return }
        let isOneBehind = isOneBehind
        for list in ring.lists.indices where violations.isEmpty && !known[list].isEmpty {
            var dice = SeededRandom(seed: schedule.seed ^ UInt64(list))
            let away = Node.shard(ring.homes[list][dice.below(ring.homes[list].count)])
            if !isOneBehind {
                tell("Nobody reaches \(away)")
                network.suffer(.cut(away), until: .max)
            }
            let device = dice.below(devices.count)
            devices[device][list].read = nil
            let before = devices[device][list].answerCount
            read(device, list, step: 1 << 23 + list)
            let hasEnded = run(forMilliseconds: Self.settlingMilliseconds)
            network.heal()
            guard violations.isEmpty else { return }
            if !hasEnded || devices[device][list].answerCount == before {
                let reason = isOneBehind ? "one is behind" : "only \(away) is away"
                report(.unsettled("a read was not answered though \(reason)"))
            }
        }
    }

    /// Lets devices read until nothing is left to mend.
    func readUntilWhole() {
        for round in 0..<Self.roundsMax where violations.isEmpty && !isWhole {
            for list in ring.lists.indices where !known[list].isEmpty {
                for device in devices.indices {
                    let number = 1 << 24 + (round * devices.count + device) * 2 + list
                    read(device, list, step: number)
                }
            }
            if !run(forMilliseconds: Self.settlingMilliseconds), violations.isEmpty {
                report(.unsettled("reads do not come to an end"))
            }
        }
    }

    private var isWhole: Bool {
        ring.lists.indices.allSatisfy { list in
            let copies =
                ring.homes[list].map { shards[$0].schema.tables.context(of: ring.lists[list]) }
                + devices.map { $0[list].document.context }
            return copies.allSatisfy { $0 == copies[0] }
        }
    }

    /// Checks all copies of each list against its history.
    ///
    /// - Parameter devicesToo: whether devices have read the lists after all edits.
    func judge(devicesToo: Bool) {
        for (list, id) in ring.lists.enumerated() where violations.isEmpty {
            let operations = devices.flatMap { $0[list].operations }
            guard !operations.isEmpty else { continue }
            let homes = ring.homes[list].map { shard in
                Copy(.home("\(Node.shard(shard))"), shards[shard].schema.tables.document(id))
            }
            let copies = devices.indices.map { Copy(.device($0 + 1), devices[$0][list].document) }
            let history = ListHistory(
                name: "list \(list + 1)", beginning: beginning, operations: operations)
            for violation in Checker(history).violations(of: homes + (devicesToo ? copies : [])) {
                report(violation)
            }
            for home in homes { trace.digest.add(home.document.encoded()) }
        }
    }
}
