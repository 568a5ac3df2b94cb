/// Tells the ingredients from the other lines. One line rarely says enough, so each gets votes for its clues, and
/// each change between ingredients and text costs votes. The Viterbi algorithm finds the choice with the best sum.
struct IngredientFinder {
    /// What stands between a line and the one before it.
    enum Boundary {
        case none, gap, otherMark, otherMarkAndGap, heading
        /// A gap in a text that has one below each line.
        case usualGap

        var costOfChange: Int {
            switch self {
            case .none, .usualGap: 3
            case .gap, .otherMark: 1
            case .otherMarkAndGap, .heading: 0
            }
        }
    }

    struct Candidate {
        let votes: Int
        let boundary: Boundary
    }

    /// What each line gets on top if there would be no ingredient at all, as in a recipe without amounts.
    private static let bonusWithoutIngredients = 2

    /// For each line, by how many votes the best choice that has it as an ingredient beats the best that has it as text.
    static func margins(of lines: [Candidate]) -> [Int] {
        let plain = margins(of: lines, bonus: 0)
        return plain.contains { $0 > 0 }
            ? plain : margins(of: lines, bonus: bonusWithoutIngredients)
    }

    private static func margins(of lines: [Candidate], bonus: Int) -> [Int] {
        // The leads of “ingredient” over “text”, judged by a line and those before it, or by those after it.
        var fromAbove: [Int] = []
        for line in lines {
            let carried = limited(fromAbove.last ?? 0, to: line.boundary.costOfChange)
            fromAbove.append(line.votes + bonus + carried)
        }
        var margins = fromAbove
        var fromBelow = 0
        for index in lines.indices.reversed() {
            margins[index] += fromBelow
            let line = lines[index]
            fromBelow = limited(line.votes + bonus + fromBelow, to: line.boundary.costOfChange)
        }
        return margins
    }

    private static func limited(_ lead: Int, to cost: Int) -> Int { max(-cost, min(cost, lead)) }
}
