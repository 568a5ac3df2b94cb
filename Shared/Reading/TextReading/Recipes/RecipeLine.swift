internal import ItemRules
internal import PlainText

/// A line of a recipe's text, without its Markdown.
final class RecipeLine {
    static let methodWords = WordList(folding: "recipes.method")
    private static let remarkWords = WordList(folding: "recipes.remarks")
    private static let nutritionWords = WordList(folding: "recipes.nutrition")
    private static let needs = WordList(folding: "recipes.needs")
    static let partNames = WordList(folding: "recipes.partNames")
    static let partOpenings = WordList(folding: "recipes.partOpenings")
    private static let buttons = WordList(folding: "recipes.buttons")
    private static let closings = WordList(folding: "recipes.closings")
    private static let credits = WordList(folding: "recipes.credits")
    static let timeWords = WordList(folding: "recipes.times")
    /// A line with more words, and no amount, is a sentence.
    private static let nameWordsMax = 9

    /// With its number or bullet, and the addresses of its links.
    let whole: Text
    let text: Text
    /// Folded, and without numbers.
    let words: [Text]
    let isMarked: Bool
    let isNumbered: Bool
    let endsInColon: Bool
    let isInItalics: Bool
    let isBold: Bool
    let ingredient: ItemDraft
    let isMeasured: Bool
    /// The number of its “#” signs, or `Int.max` for a heading without any.
    var headingLevel: Int?
    var startsParagraph = false
    var indentation = 0
    var isQuoted = false
    /// Of the lines of the text from which it was made.
    var numbers: [Int] = []
    /// What the method keeps in place of `whole`, such as the row of a table.
    var written: Text?
    private(set) lazy var counts = YieldCount.all(in: text)

    init(_ source: Text) {
        let cleaned = Self.withoutStruckWords(source.trimmed.before("\\") ?? source.trimmed)
        let line = MarkedLine(cleaned)
        let inline = InlineMarkdown(line.text)
        let heading = line.isHeading ? inline.text.before(":") : nil
        text = heading?.trimmed ?? inline.text
        words = Folding.words(text)
        isMarked = line.mark != .none && !line.isHeading
        isNumbered = MarkedLine.isNumbered(cleaned)
        endsInColon = cleaned.hasSuffix(":") || inline.text.hasSuffix(":")
        let emphasised = (isMarked ? line.text : cleaned).replacing("** **", with: " ")
        isBold = emphasised == "**" + inline.text + "**"
        isInItalics = ["*" + inline.text + "*", "_" + inline.text + "_"].contains(cleaned)
        if case .heading(let level) = line.mark {
            headingLevel = cleaned.hasPrefix("#") ? level : .max
        }
        let links = inline.asides.filter { Recipe.isLink($0) && !inline.text.contains($0) }
        let marker = isMarked ? cleaned.dropLast(line.text.count) : ""
        whole = line.isHeading ? text + ":" : ([marker + inline.text] + links).phrase
        ingredient = Recipe.ingredient(withPlainAmount: Self.withoutListMark(text))
        // “1.000 g” is an amount only in a recipe.
        let isCompound = text.first?.digit != nil && Recipe.hasAmount(ingredient)
        isMeasured = ingredient.said.amount != nil || isCompound
    }

    static func withoutListMark(_ text: Text) -> Text {
        text.before(",") ?? text.before(";") ?? text
    }

    /// “400 g ~~200 g~~ beef”
    private static func withoutStruckWords(_ line: Text) -> Text {
        guard let (head, rest) = line.cut(at: " ~~"), let tail = rest.cut(at: "~~")?.tail,
            head.words.count > 1
        else { return line }
        return head + tail
    }

    static func isAmount(_ text: Text) -> Bool {
        let endsInBrackets = text.hasSuffix(")") && !text.contains(" - ")
        let first = endsInBrackets ? text.cut(at: "(")?.head ?? text : text
        return Amount(field: first).map { $0.unit.isEmpty || Amount.isUnit($0.unit) } == true
    }

    var isCapitalised: Bool { text.beginsWithCapital }

    var isInCapitals: Bool {
        text.contains { "A"..."Z" ~= $0 } && !text.contains { "a"..."z" ~= $0 }
    }

    /// Also if its unit is unknown, as in “1/2 part garlic”.
    var hasNumber: Bool { isMeasured || TypedNumber(text) != nil }

    var mainText: Text { Self.withoutBrackets(text) }

    static func withoutBrackets(_ text: Text) -> Text {
        let parts = text.split("(")
        return ([parts[0]] + parts.dropFirst().map { $0.cut(at: ")")?.tail ?? "" }).phrase.squeezed
    }

    var wordCount: Int { text.contains("(") ? Folding.words(mainText).count : words.count }

    var isSentence: Bool {
        let endsSentence = text.hasSuffix(".") && !text.hasSuffix("b.")
        guard !isMeasured else { return endsSentence && wordCount > Self.nameWordsMax }
        return wordCount > Self.nameWordsMax || endsSentence && wordCount > 1
    }

    /// Of a copied page.
    var isButton: Bool {
        text.after(any: ["1x 2x", "1x2x"]) != nil || ["1x", "2x", "3x"].contains(text)
            || !isMarked && Self.buttons.has(words.phrase)
    }

    var isTime: Bool {
        // “Cook the sausage … for 10 minutes” is a step.
        let isInstruction = beginsWithVerb && isSentence && !text.contains(":")
        return words.prefix(2).contains(where: Self.timeWords.has)
            && Recipe.firstNumber(in: text) != nil && !isInstruction
    }

    /// A time, a link, a credit, a file's path, or a remark in brackets.
    var isAside: Bool {
        guard !isMeasured else { return false }
        let isAddress = text.contains("://") || text.hasPrefix("/")
        let isRemark =
            !isMarked && mainText.isEmpty
            || text.after(any: ["--", "—"])?.first?.isLetter == true && wordCount <= 3
        let hasTags = isInItalics && text.contains(",")
        return isTime || isAddress || isRemark || hasTags || begins(with: Self.credits)
    }

    /// Whether its first one, two or three words are in the list.
    func begins(with list: WordList) -> Bool {
        !words.isEmpty && (1...3).contains { list.has(Array(words.prefix($0)).phrase) }
    }

    // MARK: Headings

    private var mayBeHeading: Bool {
        headingLevel != nil || words.count <= 3 && !isMeasured && (!isMarked || words.count == 1)
    }

    /// “Ingredients”, “Sauce ingredients”, “Zutaten für 4 Personen”, “You need”
    var beginsIngredients: Bool {
        if mayBeHeading, Self.needs.has(words.phrase) { return true }
        let beginsWithTitle = MarkedLine.titles.hasSimilar(to: words.first ?? "")
        let mayBeTitle = mayBeHeading || !isMarked && beginsWithTitle
        guard mayBeTitle, (1...8).contains(words.count), words.count == 1 || !text.hasSuffix(".")
        else {
            return false
        }
        // “5 ingredient pasta”
        if text.first?.digit != nil, !isNumbered, headingLevel == nil { return false }
        // “Nutrition of the ingredients”
        if !beginsWithTitle, words.contains(where: Self.isOfRemarks) { return false }
        if beginsWithTitle { return text.cut(at: ": ")?.tail.contains(",") != true }
        // “3. Mix in the other ingredients”
        let isInstruction = beginsWithVerb || endsWithVerb || Self.isVerb(words[0])
        return words.contains(where: MarkedLine.titles.has) && !isInstruction
    }

    /// Whether it says no more than “Ingredients” or “Method”, which a recipe's page has by itself.
    var isUsualHeading: Bool {
        let phrase = words.phrase
        return words.count == 1 || Self.needs.has(phrase) || Self.methodWords.has(phrase)
    }

    var beginsMethod: Bool {
        let isWhole = (mayBeHeading || isNumbered) && Self.methodWords.hasSimilar(to: words.phrase)
        let isStepNumber = words.count == 1 && text.words.count == 2 && !text.contains(":")
        if isWhole, Recipe.firstNumber(in: text) == nil || isStepNumber { return true }
        if !isAside, endsWithMethodWord { return true }
        // “Recipe for pancakes” is a name.
        let isName = RecipeSource.nameLabels.has(words.first ?? "")
        guard !isAside, !isName, begins(with: Self.methodWords) else { return false }
        guard headingLevel == nil else { return !beginsWithVerb }
        // Short words such as “prep” also begin other lines.
        let standsOut = startsParagraph && !Self.isFood(words.last ?? "")
        // “How to make pancakes”
        let hasSeveralWords =
            (2...3).contains {
                words.count > $0 && Self.methodWords.has(Array(words.prefix($0)).phrase)
            }
            || words.count == 3 && Self.methodWords.has(words.phrase)
        return isPlainHeading && (standsOut || words[0].count > 9 || hasSeveralWords)
    }

    /// “## Rezept”, which heads the method if the ingredients stand above it.
    var saysRecipe: Bool { !isMarked && RecipeSource.nameLabels.has(words.phrase) }

    /// “COOKING INSTRUCTIONS”, “The method”. Short words such as “prep” are too common there.
    private var endsWithMethodWord: Bool {
        guard words.count <= 3, let last = words.last, last.count > 5, Self.methodWords.has(last),
            !RecipeSource.nameLabels.has(last), !Self.timeWords.has(last)
        else { return false }
        return headingLevel != 1 && (headingLevel != nil || isPlainHeading) && !beginsWithFiller
    }

    private var isPlainHeading: Bool {
        !isMarked && wordCount <= 6 && !isSentence && !beginsWithVerb && !text.contains(":")
            && Recipe.firstNumber(in: text) == nil
    }

    /// “Tip: use a cold bowl”
    var isLabelledRemark: Bool {
        guard let label = text.cut(at: ": ")?.head else { return false }
        return Self.isOfRemarks(Folding.words(label).phrase)
    }

    private static func isOfRemarks(_ words: Text) -> Bool {
        remarkWords.has(words) || nutritionWords.has(words)
    }

    /// “Love,” or “Sent from my phone”, at the end of a letter.
    var isClosing: Bool {
        startsParagraph && !isMarked && wordCount <= 5 && begins(with: Self.closings) && !isSentence
    }

    var beginsNutrition: Bool {
        mayBeHeading && !isMarked && !text.contains(": ")
            && words.prefix(2).contains(where: Self.nutritionWords.has)
    }

    var beginsRemarks: Bool {
        if whole.contains("://") { return false }
        if beginsNutrition { return true }
        if headingLevel == nil {
            return mayBeHeading && !isMarked && !text.contains(": ")
                && Self.remarkWords.has(words.phrase)
        }
        // “Cook's notes”
        let hasRemarkWordSecond =
            words.count > 1 && Self.remarkWords.has(words[1])
            && (words.count == 2 || headingLevel != .max && !beginsWithVerb)
        return begins(with: Self.remarkWords) || hasRemarkWordSecond
    }

    /// “Topping”, “For the sauce and the pasta”
    var namesPart: Bool {
        guard !hasNumber, !isSentence, !text.contains(": "), !text.contains(",") else {
            return false
        }
        let main = Folding.words(mainText)
        if Self.partNames.has(main.phrase) { return true }
        return !isMarked && (MarkedLine.parts.dropping(from: words.phrase) != nil || saysPurpose)
    }

    /// Whether it only names the ingredients below it, and says nothing that a cook must do.
    var mayNameGroup: Bool {
        if Self.partNames.has(words.phrase), !beginsWithVerb { return true }
        let isInstruction = beginsWithVerb || endsWithVerb && !saysPurpose
        return wordCount <= 6 && !isInstruction && !isMeasured
    }

    /// “Massa do bolo”, “Vorteig”
    var hasPartName: Bool {
        Self.partNames.has(words.first ?? "")
            || words.count == 1 && Self.partNames.hasEnding(of: words[0])
    }

    /// “For serving”, “Per l'impasto”
    var saysPurpose: Bool {
        wordCount <= 4 && Self.partOpenings.has(words.first ?? "") && !hasNumber
    }

    /// “directions” for a key such as “directionsets”, and “preparation” for “preparation steps”.
    static func heading(forKey key: Text) -> Text? {
        let words = Folding.words(key)
        let isOfMethod = words.count == 2 && words.allSatisfy(methodWords.has)
        if isOfMethod, !words.contains(where: timeWords.has) { return words[1] }
        return words.first?.before("ets").flatMap { methodWords.has($0) ? $0 : nil }
    }

    /// Whether a key of a file's front matter says something that a recipe keeps.
    static func isKept(key: Text) -> Bool {
        if RecipeSource.nameLabels.has(key) || heading(forKey: key) != nil { return true }
        let line = RecipeLine(key + ":")
        return line.beginsIngredients || line.beginsMethod && line.words.count == 1
            || line.beginsRemarks
            || line.words.contains { servingWords.has($0) || timeWords.has($0) }
    }
}

extension MarkedLine {
    var isHeading: Bool { if case .heading = mark { true } else { false } }
}
