import ListCRDT
package import RowLaws

/// Plays many histories, and keeps the shortest for each kind of violation.
package struct Campaign: Sendable {
    /// The lists from which histories begin. Their steps can be undone too.
    package static let starts: [(name: String, moves: [Move])] = [
        ("empty", []),
        ("sum", [.act(0, .addSix), .act(1, .addSix)]),
        ("ticked", [.act(0, .addSix), .act(0, .tick)]),
        ("plain", [.act(0, .addPlain)]),
        ("daily", [.act(0, .addSix), .act(0, .repeatDaily)]),
        (
            "alike",
            [
                .act(0, .addSix), .act(0, .rename), .act(0, .rename), .act(1, .addSix),
                .act(1, .rename),
            ]
        ),
    ]
    /// Not for long histories, whose seeds choose among `starts`.
    package static let bought: (name: String, moves: [Move]) = (
        "bought",
        [.act(0, .addSix), .act(0, .note), .act(0, .photo), .act(0, .tick), .act(0, .clear)]
    )
    package static let shortStarts = starts + [bought]
    private static let shrunkMax = 20

    /// More do not fit into a `Path`.
    package static let actionsMax = 4

    package private(set) var count = 0
    package private(set) var findings: [(violation: Violation, story: Story, count: Int)] = []
    /// In how many long histories each was needed.
    package private(set) var exemptions: [Exemption: Int] = [:]
    /// Those that have written something in long histories.
    package private(set) var commandsRun: Set<RowCommand> = []
    /// How many entries the gateway has deleted.
    package private(set) var compactedCount = 0
    private var longCount = 0
    /// That of the first list, until somebody changes it.
    let kind: Kind
    let fault: Fault?

    /// What the third person of a long history uses.
    package enum Client: String, CaseIterable, Sendable { case device, caldav, api }

    package init(kind: Kind = .none, fault: Fault? = nil) {
        self.kind = kind
        self.fault = fault
    }

    /// No law is broken, and no exemption is needed more often than its bound allows.
    package var passes: Bool { findings.isEmpty && !Exemption.allCases.contains(where: isExceeded) }

    private func isExceeded(_ exemption: Exemption) -> Bool {
        exemptions[exemption] ?? 0 > exemption.limit(among: longCount)
    }

    /// A list without a kind has another such beside it. The others have one of each kind in turn.
    func kinds(_ choice: Int) -> [Kind] {
        kind == .none ? [.none, .none] : [kind, Kind.chosen[choice]]
    }

    package var report: String {
        (findings.map { "\($0.violation) (\($0.count) times)\n\($0.story.steps)" }
            + Exemption.allCases.map {
                "exemption \($0): \(exemptions[$0] ?? 0) long histories"
                    + (isExceeded($0)
                        ? ", more than the \($0.limit(among: longCount)) allowed" : "")
            }
            + ["\(count) histories, \(findings.reduce(0) { $0 + $1.count }) with a violation"])
            .joined(separator: "\n")
    }

    mutating func note(_ violation: Violation, in story: Story) {
        guard let known = findings.firstIndex(where: { $0.violation == violation }) else {
            return findings.append((violation, story.shrunk(for: violation), 1))
        }
        findings[known].count += 1
        guard findings[known].count <= Self.shrunkMax else { return }
        let short = story.shrunk(for: violation)
        if short.moves.count < findings[known].story.moves.count { findings[known].story = short }
    }

    // MARK: All short histories

    /// A history so far. Two are the same if each person did the same and knew as much each time.
    private struct Path {
        var household: Household
        var story: Story
        var deeds = SIMD2<UInt64>()
    }

    /// Two people, either of whose clocks is ahead, with every placing of syncs.
    package mutating func enumerate(actions: Int, from start: [Move]) {
        // Moves go between a list with aisles and one with sections.
        let kinds = kinds(kind == .shopping ? 2 : 0)
        for clocks: [UInt64] in [[1_000, 9_000], [9_000, 1_000]] {
            let first = Path(
                household: Household(clocks: clocks, kinds: kinds, fault: fault),
                story: Story([], clocks: clocks, kinds: kinds, fault: fault))
            var seen: Set<SIMD2<UInt64>> = []
            if let path = extend(first, by: start + [.meet]) { explore(path, left: actions, &seen) }
        }
    }

    private mutating func extend(_ path: Path, by moves: [Move]) -> Path? {
        var next = path
        next.story.moves += moves
        do {
            for move in moves { try next.household.play(move) }
            return next
        } catch {
            note(error, in: next.story)
            return nil
        }
    }

    private mutating func explore(_ path: Path, left: Int, _ seen: inout Set<SIMD2<UInt64>>) {
        let known = path.household.people.map { $0.known }
        let stored = path.household.stored
        // These counts tell how far each has heard the other, and the server both.
        let state = [known[0], known[1], stored, stored & known[0]].reduce(0) {
            $0 << 4 | UInt64($1.nonzeroBitCount)
        }
        guard seen.insert(path.deeds | SIMD2(state & 0xFF | 0x100, state >> 8) &<< 52).inserted
        else { return }
        for who in 0..<2 {
            // The other's sync does not depend on an action that they have not heard of.
            var synced: Path?
            for (action, row) in path.household.choices(of: who) {
                var deeds = path.deeds
                deeds[who] =
                    deeds[who] << 13 | UInt64(action.rawValue + 1) << 8 | UInt64(row) << 4
                    | UInt64(known[who].nonzeroBitCount)
                let move = Move.act(who, action, row: row)
                if seen.insert(deeds).inserted {
                    count += 1
                    if synced == nil { synced = extend(path, by: [.sync(1 - who)]) }
                    if let synced { _ = extend(synced, by: [move, .sync(who)]) }
                }
                guard left > 1, var next = extend(path, by: [move]) else { continue }
                next.deeds = deeds
                explore(next, left: left - 1, &seen)
            }
        }
        for who in 0..<2 where known[who] != stored {
            if let next = extend(path, by: [.sync(who)]) { explore(next, left: left, &seen) }
        }
    }

    // MARK: Long ones

    /// Three people whose clocks differ a little, with 8 to 16 actions.
    package mutating func draw(
        using random: inout some RandomNumberGenerator, among actions: [Action] = Action.allCases,
        client: Client = .device
    ) {
        func below(_ count: Int) -> Int { Int.random(in: 0..<count, using: &random) }
        var story = Story(
            Self.starts[below(Self.starts.count)].moves + [.meet]
                + (client == .device ? [] : [.fetch]),
            clocks: (0..<3).map { _ in UInt64(1_000 + below(60)) },
            kinds: kinds(kind == .none ? 0 : below(Kind.chosen.count)), fault: fault)
        beginLongHistory()
        do {
            var (household, left, syncs) = (try story.played(), 8 + below(9), 2 + below(5))
            while left >= 0 {
                let who = below(3)
                var move = left == 0 || below(10) == 0 ? Move.meet : .sync(who)
                if left == 0 {
                    left = -1
                } else if below(10) >= syncs {
                    (move, left) = (household.randomAct(of: who, among: actions, below), left - 1)
                }
                if client != .device, who == 2, move == .sync(who) {
                    move = .fetch
                } else if client != .device, who == 2, move != .meet {
                    move =
                        client == .api
                        ? household.randomCall(below) : household.randomRequest(below)
                }
                story.moves.append(move)
                try household.play(move)
            }
            finish(household)
        } catch {
            note(error, in: story)
        }
    }

    mutating func beginLongHistory() {
        count += 1
        longCount += 1
    }

    mutating func finish(_ household: Household) {
        for needed in household.history.exemptions { exemptions[needed, default: 0] += 1 }
        for person in household.people { commandsRun.formUnion(person.device.commandsRun) }
        compactedCount += household.compactedCount
    }

    // MARK: Week after week

    /// Every routine of three steps, after which all is bought, must be the same in weeks three and five.
    /// Staples are copied from the other list.
    package mutating func repeatRoutines() {
        // What is packed is not bought anew, and tasks stay until they are cleared.
        guard !kind.keepsTicked else { return }
        for isCleared in kind.replacesTicked ? [false, true] : [true] {
            repeatRoutines(clearing: isCleared)
        }
    }

    private mutating func repeatRoutines(clearing: Bool) {
        let steps = [Action.addPlain, .addSix, .paste, .useTemplate, .copy, .note].flatMap {
            [(0, $0), (1, $0)]
        }
        for routine in steps.flatMap({ first in
            steps.flatMap { second in steps.map { [first, second, $0] } }
        }) {
            var story = Story(
                [.act(0, kind.hasAmounts ? .addSix : .useTemplate), .act(0, .move), .meet],
                clocks: [1_000, 1_005],
                kinds: [kind, kind], fault: fault)
            count += 1
            do throws(Violation) {
                var (household, weeks): (Household, [[[Line]]]) = (try story.played(), [])
                func play(_ move: Move) throws(Violation) {
                    story.moves += [move, .meet]
                    for each in [move, .meet] { try household.play(each) }
                }
                for _ in 1...5 {
                    for (who, action) in routine {
                        try play(
                            .act(
                                who, action,
                                row: action == .copy ? household.people[who].sight.count - 1 : 0))
                    }
                    weeks.append(
                        household.people[0].sight.map { [$0.line] + $0.wishes.map(\.line) })
                    while let row = household.people[0].sight.firstIndex(where: {
                        $0.line.state == .open && $0.line.list == 0
                    }) {
                        try play(.act(0, .tick, row: row))
                    }
                    if clearing { try play(.act(1, .clear)) }
                }
                try Law.nextWeekIsAlike.require(
                    weeks[2] == weeks[4], "the same steps give another list")
            } catch {
                note(error, in: story)
                return
            }
        }
    }
}
