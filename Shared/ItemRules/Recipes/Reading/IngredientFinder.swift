/// A fact that speaks for or against a line being an ingredient.
enum IngredientClue {
    case anyLine
    case amount, leadingNumber, unit, vagueAmount, grocery, shortName
    case noWords, overFourWords, overEightWords, fullStop, label, colon
    case leadingVerb, instruction, verb, cookingWord, aside, emphasis, bullet, numbered
    case amountWithin, manyNumbers
    /// Where it stands. See `RecipeOutline.Part`.
    case inIntroduction, underIngredients, inGroup, besideIngredients, aboveMethod, underMethod,
        inRemarks
    /// The recipe has a heading for its ingredients, and the line stands under that of the method.
    case pastIngredients

    /// Ten times the weights of a conditional random field that was fitted to public recipes, with small corrections.
    var points: Int {
        switch self {
        case .anyLine: -20
        case .amount: 16
        case .leadingNumber: 7
        case .unit: 5
        case .vagueAmount: 10
        case .grocery: 12
        case .shortName: 8
        case .noWords: -19
        case .overFourWords: -3
        case .overEightWords: -9
        case .fullStop: -6
        case .label: -12
        case .colon: -6
        case .leadingVerb: -19
        case .instruction: -15
        case .verb: -5
        case .cookingWord: -23
        case .aside: -18
        case .emphasis: -14
        case .bullet: 6
        case .numbered: 4
        case .amountWithin: 15
        case .manyNumbers: -12
        case .inIntroduction: -21
        case .underIngredients: 9
        case .inGroup: 8
        case .besideIngredients: -7
        case .aboveMethod: 4
        case .underMethod: -10
        case .inRemarks: -17
        case .pastIngredients: -23
        }
    }
}

/// Tells the ingredients from the other lines. One line rarely says enough, so each gets points for its clues, and
/// each change between ingredients and text costs points. The Viterbi algorithm finds the choice with the best sum.
struct IngredientFinder {
    /// What stands between a line and the one before it.
    enum Boundary {
        case none, gap, otherMark, otherMarkAndGap, heading

        var costOfChange: Int {
            switch self {
            case .none: 33
            case .gap: 11
            case .otherMark: 12
            case .otherMarkAndGap: 0
            case .heading: 0
            }
        }
    }

    struct Candidate {
        let points: Int
        let boundary: Boundary
    }

    /// What each line gets on top if there would be no ingredient at all, as in a recipe without amounts.
    private static let bonusWithoutIngredients = 14

    /// For each line, by how many points the best choice that has it as an ingredient beats the best that has it as text.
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
            fromAbove.append(line.points + bonus + carried)
        }
        var margins = fromAbove
        var fromBelow = 0
        for index in lines.indices.reversed() {
            margins[index] += fromBelow
            let line = lines[index]
            fromBelow = limited(line.points + bonus + fromBelow, to: line.boundary.costOfChange)
        }
        return margins
    }

    private static func limited(_ lead: Int, to cost: Int) -> Int { max(-cost, min(cost, lead)) }
}
