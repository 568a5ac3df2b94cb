import Foundation

/// How many rounds a test makes, or which: `short`, or `full` if `LARDER_TEST_FULL` is `yes`.
package func rounds<Rounds>(_ short: Rounds, full: Rounds) -> Rounds {
    ProcessInfo.processInfo.environment["LARDER_TEST_FULL"] == "yes" ? full : short
}
