/// A stated limit under which a law is not held against a wish. README.md has each with its count.
package enum Exemption: Int, CaseIterable, Sendable {
    case lostConflict, undoUncoversAmount, tickLosesToUntick

    /// How many of 100,000 long histories may need it. A run with more fails.
    package var bound: Int {
        switch self {
        case .lostConflict, .undoUncoversAmount: 40
        case .tickLosesToUntick: 5
        }
    }

    /// A short run may exceed its share by four standard deviations, and by one history.
    package func limit(among histories: Int) -> Int {
        let expected = Double(bound * histories) / 100_000
        return Int(expected + 4 * expected.squareRoot()) + 1
    }
}
