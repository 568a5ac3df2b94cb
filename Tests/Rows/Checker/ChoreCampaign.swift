package import RowLaws

/// Plays histories of a chore, and counts how they end.
package struct ChoreCampaign {
    private let fault: Fault?
    package private(set) var violations: [(violation: Violation, steps: String)] = []
    /// Those that were judged to their end.
    package private(set) var judgedCount = 0
    private var changedTwiceCount = 0

    package init(fault: Fault?) { self.fault = fault }

    /// - Parameter seed: that of `random`, for the report.
    package mutating func draw(using random: inout some RandomNumberGenerator, seed: UInt64? = nil)
    {
        switch ChoreHistory.play(using: &random, fault: fault) {
        case .passed: judgedCount += 1
        case .scheduleChangedTwice: changedTwiceCount += 1
        case .broken(let violation, let steps):
            violations.append((violation, (seed.map { "seed \($0): " } ?? "") + steps))
        }
    }

    package var report: String {
        let summary = """
            histories of a chore: \(violations.count) break a law, \(judgedCount) keep all, \
            \(changedTwiceCount) end at two concurrent changes of the schedule
            """
        let shortest = violations.sorted { $0.steps.count < $1.steps.count }.prefix(3)
        return ([summary] + shortest.map { "\($0.violation)\n\($0.steps)" }).joined(separator: "\n")
    }
}
