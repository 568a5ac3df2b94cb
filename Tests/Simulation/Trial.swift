internal import Chaos

/// What schedules are played with.
package struct Conditions: Sendable {
    package var holes: [Hole]
    package var bug: Bug?
    /// The least number of edits and reads in a schedule.
    package var operations: Int
    /// Whether the ring changes in every schedule. Otherwise it does in one of four, if there is
    /// no hole and no bug.
    package var changes: Bool
    /// Whether the ring changes and a server dies in every schedule. Otherwise none does.
    package var deaths: Bool

    package init(
        with holes: [Hole] = [], bug: Bug? = nil, operations: Int = 0, changes: Bool = false,
        deaths: Bool = false
    ) {
        self.deaths = deaths || bug?.isOfDeaths == true
        self.changes = changes || bug?.isOfChanges == true
        self.holes = holes
        self.bug = bug
        self.operations = operations
    }

    func schedule(seed: UInt64) -> Schedule {
        let schedule = Schedule(seed: seed, with: holes, operations: operations)
        if deaths { return schedule.withChanges().withDeath() }
        let isDrawn = holes.isEmpty && bug == nil && seed / 2 % 4 == 1
        return changes || isDrawn ? schedule.withChanges() : schedule
    }

    /// Plays only schedules with the faults that the bug needs, and does not shorten one that fails.
    /// Returns how many that took, and what was broken.
    package func firstViolation(among seeds: some Sequence<UInt64>, on ring: RingLayout)
        -> (count: Int, violation: String)?
    {
        let schedules = seeds.lazy.map(schedule(seed:)).filter { bug?.canShow(in: $0) ?? true }
        for (index, schedule) in schedules.enumerated() {
            if let first = schedule.played(on: ring, self).violations.first {
                return (index + 1, first)
            }
        }
        return nil
    }
}

/// What came of one schedule.
package struct Outcome: Sendable {
    /// What was broken, in words. Empty if every promise was kept.
    package let violations: [String]
    /// The kind of the first violation, for example `lost`.
    package let kind: String?
    /// A hash of all messages and final copies.
    package let digest: UInt64
    /// The history, one line an event. Empty unless it was asked for.
    package let lines: [String]
}

extension Schedule {
    /// Plays the schedule.
    package func played(
        on ring: RingLayout, _ conditions: Conditions = Conditions(), isTold: Bool = false
    ) -> Outcome {
        let simulator = Simulator(self, on: ring, bug: conditions.bug, isTold: isTold)
        simulator.play()
        simulator.checkPlacement()
        simulator.readBeforeSurveys()
        simulator.surveyUntilWhole()
        simulator.judge(devicesToo: false)
        simulator.readUntilWhole()
        simulator.judge(devicesToo: true)
        return Outcome(
            violations: simulator.violations.map(\.description),
            kind: simulator.violations.first?.kind, digest: simulator.trace.digest.value,
            lines: simulator.trace.lines)
    }

    /// Leaves out steps, first many at once and then single ones, as long as `fails` holds.
    ///
    /// Some steps only give the others the time that they need to go wrong. In the end the rest is
    /// therefore also tried with other seeds, so with other delays.
    package func shortened(while fails: (Schedule) -> Bool) -> Schedule {
        var shortest = self
        var size = max(1, steps.count / 2)
        var seedCount: UInt64 = 1
        while true {
            let before = shortest.steps.count
            var place = 0
            while place < shortest.steps.count {
                let less = shortest.without(place..<(place + size))
                let tried = (0..<seedCount).lazy.map { less.reseeded($0) }
                if let failing = tried.first(where: fails) {
                    shortest = failing
                } else {
                    place += size
                }
            }
            if size > 1 {
                size /= 2
            } else if shortest.steps.count == before {
                if seedCount > 1 { return shortest }
                seedCount = 20
            }
        }
    }
}
