/// A fact that speaks for or against a line being an ingredient.
enum IngredientClue {
    case anyLine
    case amount, leadingNumber, unit, vagueAmount, grocery, leadingFood, shortName
    case noWords, overFourWords, overEightWords, fullStop, label, colon, manyNumbers, equation
    case leadingVerb, verb, cookingWord, sentenceWord, aside, emphasis, bullet, quoted
    /// What the other lines say. See `ContextClues`.
    case repeatsIngredient, underStep, belowProse, endsList, opensList, aloneInParagraph
    case bulletUnderIngredients
    /// It has no amount, and stands in a group such as “To serve”.
    case underPartName
    /// Where it stands. See `RecipeOutline.Part`.
    case inIntroduction, underIngredients, inGroup, besideIngredients, aboveMethod, underMethod,
        inRemarks
    /// The recipe has a heading for its ingredients, and the line stands under that of the method.
    case pastIngredients

    /// Ten times the weights of a conditional random field that was fitted to public recipes.
    var points: Int {
        switch self {
        case .anyLine: -25
        case .amount: 15
        case .leadingNumber: 5
        case .unit: 8
        case .vagueAmount: 11
        case .grocery: 17
        case .shortName: 12
        case .noWords: -10
        case .overFourWords: -2
        case .overEightWords: 1
        case .fullStop: -12
        case .label: -6
        case .colon: -17
        case .leadingVerb: -12
        case .verb: -6
        case .cookingWord: -13
        case .aside: -10
        case .emphasis: -7
        case .bullet: 2
        case .manyNumbers: -12
        case .leadingFood: 9
        case .sentenceWord: -7
        case .equation: -23
        case .quoted: -19
        case .repeatsIngredient: -14
        case .underStep: -8
        case .endsList: 7
        case .opensList: -10
        case .aloneInParagraph: -15
        case .belowProse: -2
        case .bulletUnderIngredients: 7
        case .underPartName: 10
        case .inIntroduction: -22
        case .underIngredients: 4
        case .inGroup: -2
        case .besideIngredients: -12
        case .aboveMethod: 2
        case .underMethod: -6
        case .inRemarks: -20
        case .pastIngredients: -12
        }
    }
}

/// Tells the ingredients from the other lines. One line rarely says enough, so each gets points for its clues, and
/// each change between ingredients and text costs points. The Viterbi algorithm finds the choice with the best sum.
struct IngredientFinder {
    /// What stands between a line and the one before it.
    enum Boundary {
        case none, gap, otherMark, otherMarkAndGap, heading
        /// A gap in a text that has one below each line.
        case usualGap

        var costOfChange: Int {
            switch self {
            case .none: 26
            case .gap: 6
            case .usualGap: 21
            case .otherMark: 7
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
