package import RowLaws

/// A history that can be played again.
package struct Story: Sendable {
    var clocks: [UInt64]
    var moves: [Move]
    var kinds: [Kind]
    var fault: Fault?
    /// See `History.absent`.
    var absent: Int?

    package init(
        _ moves: [Move], clocks: [UInt64], kinds: [Kind] = [.none, .none], fault: Fault? = nil
    ) {
        self.kinds = kinds
        (self.moves, self.clocks, self.fault) = (moves, clocks, fault)
    }

    private var household: Household {
        var household = Household(clocks: clocks, kinds: kinds, fault: fault)
        household.history.absent = absent
        return household
    }

    func played() throws(Violation) -> Household {
        var household = household
        for move in moves { try household.play(move) }
        return household
    }

    /// The rows that the first person sees in the end.
    package func ending() throws(Violation) -> [String] {
        try played().people[0].sight.map { "\($0.line)" }
    }

    private func breaks(_ violation: Violation) -> Bool {
        do { _ = try played() } catch { return error == violation }
        return false
    }

    /// Leaves out one move or two for as long as the violation stays.
    func shrunk(for violation: Violation) -> Story {
        for distance in moves.indices {
            for first in moves.indices.dropLast(distance).reversed() {
                var shorter = self
                shorter.moves.remove(at: first + distance)
                if distance > 0 { shorter.moves.remove(at: first) }
                if shorter.breaks(violation) { return shorter.shrunk(for: violation) }
            }
        }
        return self
    }

    /// A line for each move, with what its person sees afterwards.
    package var steps: String {
        var household = household
        var lines = ["  clocks: \(clocks), kinds: \(kinds.map(\.rawValue))"]
        for move in moves {
            let (who, words): (Int, String) =
                switch move {
                case .act(let who, let action, let row):
                    (
                        who,
                        "\(action)"
                            + (action.needsRow ? " row \(row + 1)" : row == 0 ? "" : " (\(row))")
                    )
                case .call(let action, let row):
                    (clocks.count - 1, "calls the API: \(action) row \(row + 1)")
                case .sync(let who): (who, "syncs")
                case .meet: (0, "syncs with all")
                case .wait(let days): (0, "waits \(days) days")
                case .fetch: (clocks.count - 1, "fetches")
                case .request(let action, let row, let sendsETag):
                    (
                        clocks.count - 1,
                        "requests \(action) row \(row + 1)" + (sendsETag ? " with If-Match" : "")
                    )
                }
            let outcome = Result { () throws(Violation) in try household.play(move) }
            let kinds = household.people[who].device.kinds
            let changedKinds = kinds == self.kinds ? "" : " \(kinds.map(\.rawValue))"
            lines.append(
                "  \(["A", "B", "C"][who]) \(words)\(changedKinds): "
                    + household.people[who].sight.map(\.description).joined(separator: "; "))
            if case .failure = outcome { break }
        }
        return lines.joined(separator: "\n")
    }
}
