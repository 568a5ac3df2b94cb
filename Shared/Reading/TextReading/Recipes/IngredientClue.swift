/// A fact that speaks for or against a line being an ingredient.
enum IngredientClue {
    case amount, leadingNumber, unit, vagueAmount, grocery, leadingFood, shortName
    case noWords, fullStop, label, colon, manyNumbers, equation
    case leadingVerb, verb, cookingWord, sentenceWord, aside, emphasis, quoted
    /// What the other lines say. See `ContextClues`.
    case repeatsIngredient, underStep, endsList, opensList, aloneInParagraph
    case bulletUnderIngredients
    /// It has no amount, and stands in a group such as “To serve”.
    case underPartName
    /// Where it stands. See `RecipeOutline.Part`.
    case inIntroduction, underIngredients, besideIngredients, underMethod, inRemarks
    /// The recipe has a heading for its ingredients, and the line stands under that of the method.
    case pastIngredients

    /// A line by itself is an ingredient if it has more votes than this.
    static let votesNeeded = 3

    /// A hint has one vote, and a strong sign two. Three overrule an amount with its number.
    var votes: Int {
        switch self {
        case .amount, .grocery, .shortName: 2
        case .leadingNumber, .unit, .vagueAmount, .leadingFood, .endsList, .underPartName,
            .bulletUnderIngredients, .underIngredients:
            1
        case .noWords, .label, .manyNumbers, .verb, .sentenceWord, .aside, .emphasis, .underStep,
            .opensList, .underMethod, .besideIngredients:
            -1
        case .fullStop, .colon, .leadingVerb, .cookingWord, .quoted, .repeatsIngredient,
            .aloneInParagraph, .pastIngredients:
            -2
        case .equation, .inIntroduction, .inRemarks: -3
        }
    }
}
