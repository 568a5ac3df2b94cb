internal import ListCRDT
internal import TestStack
internal import TestSupport

/// The result of injecting one fault under load.
package struct Trial: Sendable, Codable {
    package let fault: String
    /// The reason why the fault was left out.
    package var skipped: String?
    package var evidence: String?
    /// The first is the time from injection to healing, the second from the first edit to the last
    /// check.
    package var downMilliseconds = 0
    package var wholeMilliseconds = 0
    package var acknowledged = 0
    package var lost = 0
    /// The time from the healing until half of the devices were acknowledged again. Nil if they
    /// never were.
    package var recoveredMilliseconds: Int?
    package var longestPauseMilliseconds = 0
    /// The first is the time from the last edit until all devices had everything, the second from
    /// then until the homes were equal.
    package var settledMilliseconds = 0
    package var mendedMilliseconds = 0
    package var violations: [String] = []

    package var isWell: Bool { violations.isEmpty }

    init(_ fault: String) { self.fault = fault }
}

/// Injects faults one after another into the same system, and checks each result against the whole
/// history.
package actor Inspector {
    package struct Patience: Sendable {
        /// The number of edits to wait for before the fault and after the healing, given as the
        /// time in which that many are made.
        package var before = Duration.seconds(3)
        package var after = Duration.seconds(4)
        package var settling = Duration.seconds(60)
        package var mending = Duration.seconds(30)

        package init() {}

        /// Short times, for a quick round.
        package static var brief: Patience {
            var patience = Patience()
            patience.before = .seconds(1)
            patience.after = .seconds(3)
            return patience
        }
    }

    /// The most violations of one kind that a result describes.
    private static let examplesMax = 2

    private let stage: Stage
    private let patience: Patience
    private var histories: [DocumentID: ListHistory]

    package init(_ stage: Stage, patience: Patience = Patience()) {
        self.stage = stage
        self.patience = patience
        histories = Dictionary(
            stage.lists.enumerated().map {
                ($1, ListHistory(name: "list \($0)", beginning: stage.beginnings[$1]))
            },
            uniquingKeysWith: { $1 })
    }

    package func attempt(_ fault: Fault) async throws -> Trial {
        var trial = Trial(fault.name)
        if let obstacle = fault.obstacle {
            trial.skipped = obstacle
            return trial
        }
        let started = ContinuousClock.now
        let before = Fault.Before(stage)
        await stage.setEditing(true)
        var violations = await work(for: patience.before)
        let injected = ContinuousClock.now
        do {
            try await fault.inject(stage)
            try await Task.sleep(for: fault.duration)
        } catch { violations.append(.unsettled("the fault could not be made: \(error)")) }
        let healed = ContinuousClock.now
        do { try await fault.heal(stage) } catch {
            violations.append(.unsettled("it could not be healed: \(error)"))
        }
        let heard = stage.watch.changeCount
        violations += await work(for: patience.after)
        violations += await liveUpdate(beyond: heard)
        let stopped = ContinuousClock.now
        await stage.setEditing(false)
        trial.evidence = await fault.evidence(stage, before)
        if trial.evidence == nil {
            violations.append(.unsettled("nothing shows that the fault happened"))
        }
        violations += try await settleAndCheck(&trial)
        let recovery = stage.pulse.recovery(
            injected: injected, healed: healed, stopped: stopped, devices: stage.devices.count)
        trial.recoveredMilliseconds = recovery.recoveredAfter
        trial.longestPauseMilliseconds = recovery.longestPause
        trial.downMilliseconds = Pulse.milliseconds(injected.duration(to: healed))
        trial.wholeMilliseconds = Pulse.milliseconds(started.duration(to: .now))
        trial.acknowledged = stage.pulse.counts.acknowledged - before.counts.acknowledged
        note(violations, in: &trial)
        return trial
    }

    /// Waits for as many new acknowledged edits as are normally made in `time`. Edits that are
    /// already pending do not count. Returns a violation if it takes too long.
    private func work(for time: Duration) async -> [Violation] {
        var made = stage.pulse.counts.acknowledged
        for device in stage.devices { made += await device.pending }
        let goal = made + Int(stage.layout.editsPerSecond * (time / .seconds(1)))
        do {
            try await eventually(
                within: time + patience.settling, every: .milliseconds(50), "devices go on editing"
            ) {
                stage.pulse.counts.acknowledged >= goal
            }
            return []
        } catch { return [.unsettled("\(error)")] }
    }

    /// Returns a violation unless the follower hears of more edits, as long as any are made.
    private func liveUpdate(beyond heard: Int) async -> [Violation] {
        guard stage.layout.editsPerSecond > 0 else { return [] }
        do {
            try await eventually(within: patience.settling, "an edit comes live") {
                stage.watch.changeCount > heard
            }
            return []
        } catch {
            let ended = stage.stack.layout.services.filter { !stage.stack.isRunning($0) }
            return [.unsettled("\(error); last heard: \(stage.watch.lastNews); ended: \(ended)")]
        }
    }

    private func note(_ violations: [Violation], in trial: inout Trial) {
        var lost = Context()
        for violation in violations { lost.formUnion(violation.lost) }
        trial.lost = Int(clamping: lost.dotCount)
        trial.violations = Dictionary(grouping: violations, by: \.kind).sorted { $0.key < $1.key }
            .flatMap {
                kind, alike in
                alike.prefix(Self.examplesMax).map(\.description)
                    + (alike.count > Self.examplesMax
                        ? ["\(kind): \(alike.count - Self.examplesMax) more"] : [])
            }
    }

    private func settleAndCheck(_ trial: inout Trial) async throws -> [Violation] {
        let stopped = ContinuousClock.now
        var violations: [Violation] = []
        if let trouble = await stage.settle(within: patience.settling) {
            violations.append(.unsettled(trouble))
        }
        let settled = ContinuousClock.now
        trial.settledMilliseconds = Pulse.milliseconds(stopped.duration(to: settled))
        for name in stage.layout.stack.services {
            do { try await stage.stack.awaitReady(name) } catch {
                violations.append(.unsettled("\(error)"))
            }
        }
        do { try await stage.awaitAlike(within: patience.mending) } catch {
            violations.append(.unsettled("larder shards verify: \(error)"))
        }
        trial.mendedMilliseconds = Pulse.milliseconds(settled.duration(to: .now))
        let homes = try await stage.homeCopies()
        for device in stage.devices {
            for (list, operations) in await device.takeReports() {
                histories[list]?.add(operations)
            }
            violations += await device.takeViolations()
        }
        do { violations += try await stage.script.violations(within: patience.settling) } catch {
            violations.append(.unsettled("the script: \(error)"))
        }
        violations += stage.pulse.takeViolations()
        let copies = await stage.deviceCopies()
        for list in stage.lists {
            guard let history = histories[list] else { continue }
            let all = (copies[list] ?? []) + (homes[list] ?? [])
            if !Stage.areAlike(homes[list] ?? []) {
                violations.append(
                    .unsettled("the homes of \(history.name) are not three that are alike"))
            }
            violations += Checker(history).violations(of: all)
        }
        return violations
    }
}
