import Foundation

/// How many rounds a random test makes: `short`, or `full` if `LARDER_TEST_FULL` is `yes`.
package func rounds<Count: BinaryInteger>(_ short: Count, full: Count) -> Count {
    ProcessInfo.processInfo.environment["LARDER_TEST_FULL"] == "yes" ? full : short
}
