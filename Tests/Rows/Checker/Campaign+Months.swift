package import RowLaws

/// Long histories in which months pass, and the gateway compacts.
extension Campaign {
    private static let offlineDaysMax = 40

    /// - Parameter isOneAway: whether the third person stays offline to the end, a year later. Otherwise
    ///   everybody syncs within 40 days.
    package mutating func drawMonths(
        using random: inout some RandomNumberGenerator, among given: [Action] = Action.allCases,
        isOneAway: Bool = false
    ) {
        func below(_ count: Int) -> Int { Int.random(in: 0..<count, using: &random) }
        // A list's log does not reach back that far.
        let actions = given.filter { $0 != .revert }
        var story = Story(
            Self.starts[below(Self.starts.count)].moves + [.meet],
            clocks: (0..<3).map { _ in UInt64(1_000 + below(60)) },
            kinds: kinds(kind == .none ? 0 : below(Kind.chosen.count)), fault: fault)
        story.absent = isOneAway ? 2 : nil
        beginLongHistory()
        do throws(Violation) {
            var household = try story.played()
            var offlineDays = [0, 0, 0]
            func play(_ move: Move) throws(Violation) {
                story.moves.append(move)
                try household.play(move)
            }
            for _ in 0..<8 + below(9) {
                try play(household.randomAct(of: below(3), among: actions, below))
                let days = [0, 0, 10, 20, 20, 40][below(6)]
                for who in 0..<(isOneAway ? 2 : 3) {
                    if offlineDays[who] + days > Self.offlineDaysMax || below(5) == 0 {
                        try play(.sync(who))
                        offlineDays[who] = 0
                    }
                    offlineDays[who] += days
                }
                if days > 0 { try play(.wait(days: days)) }
            }
            let year: [Move] = [.sync(0), .sync(1), .sync(0), .wait(days: 365)]
            for move in (isOneAway ? year : []) + [.meet] { try play(move) }
            finish(household)
        } catch {
            note(error, in: story)
        }
    }
}
