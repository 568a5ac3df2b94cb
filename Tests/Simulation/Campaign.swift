/// Many schedules, one after the other, up to the first that breaks a promise.
package struct Campaign: Sendable {
    /// A broken promise, and the shortest schedule that still breaks it.
    package struct Failure: Sendable {
        package let seed: UInt64
        package let violation: String
        package let schedule: Schedule
        /// Whether the seed alone gives the schedule again, or it was written by hand.
        let isDrawn: Bool
        /// The shortest history, one line an event.
        package let lines: [String]
    }

    /// How many schedules were played.
    package private(set) var count = 0
    /// A hash of all their traces.
    package private(set) var digest: UInt64 = 0
    package private(set) var failure: Failure?

    /// Plays the schedules of these seeds.
    package init(
        _ seeds: some Sequence<UInt64>, on ring: RingLayout,
        _ conditions: Conditions = Conditions()
    ) {
        let schedules = seeds.lazy.map { conditions.schedule(seed: $0) }
        self.init(of: schedules, on: ring, conditions)
    }

    package init(
        of schedules: some Sequence<Schedule>, on ring: RingLayout,
        _ conditions: Conditions = Conditions()
    ) {
        var all = Digest()
        for schedule in schedules {
            let outcome = schedule.played(on: ring, conditions)
            count += 1
            all.add(outcome.digest)
            guard let kind = outcome.kind else { continue }
            let shortest = schedule.shortened { $0.played(on: ring, conditions).kind == kind }
            let told = shortest.played(on: ring, conditions, isTold: true)
            failure = Failure(
                seed: schedule.seed, violation: told.violations.first ?? kind, schedule: shortest,
                isDrawn: schedule == conditions.schedule(seed: schedule.seed),
                lines: told.lines)
            break
        }
        digest = all.value
    }

    /// What went wrong, for people. Nil if nothing did.
    package func report(_ conditions: Conditions = Conditions()) -> String? {
        failure.map { failure in
            let options =
                conditions.holes.map { " --with \($0.rawValue)" }
                + (conditions.operations > 0 ? [" --operations \(conditions.operations)"] : [])
                + (conditions.deaths ? [" --deaths"] : conditions.changes ? [" --changes"] : [])
                + (conditions.bug.map { [" --broken \($0.rawValue)"] } ?? [])
            let replay =
                failure.isDrawn
                ? "\nReplay it with: scripts/simulate --seed \(failure.seed) --schedules 1"
                    + options.joined() : ""
            return """
                Schedule \(count), seed \(failure.seed): \(failure.violation)
                The shortest history that breaks this promise:
                \(failure.lines.joined(separator: "\n"))\(replay)
                """
        }
    }
}
