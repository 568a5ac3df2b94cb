/// The next change of a person's clocks. Across it, “in 2 hours” is not two hours later on the clock.
package struct ClockChange: Hashable, Sendable {
    /// Later changes are not looked for.
    package static let minutesAheadMax = 7 * 1_440

    package let minutesAhead: Int
    /// Negative if the clocks go back.
    package let minutes: Int

    package init(minutesAhead: Int, minutes: Int) {
        self.minutesAhead = minutesAhead
        self.minutes = minutes
    }

    /// How far the clock has moved once so many minutes have passed.
    package func minutesOnClock(after passed: Int) -> Int {
        passed < minutesAhead ? passed : passed + minutes
    }
}
