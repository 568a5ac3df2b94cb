internal import ItemRules
internal import PlainText

/// The line that has a recipe's name.
struct RecipeName {
    private static let openingLinesMax = 12

    let index: Int
    /// Whether another line could be the name as well.
    private let isGuessed: Bool

    private init(index: Int, isGuessed: Bool = false) {
        self.index = index
        self.isGuessed = isGuessed
    }

    /// The name of the file confirms a line, finds a better one, or is the better name itself.
    /// - Parameter isNamed: whether a label or the front matter has given a name. Then only a title repeats it.
    init?(in lines: [RecipeLine], isNamed: Bool, file: FileNameWords) {
        let byLayout = Self(byLayoutOf: lines, isNamed: isNamed)
        // “Breads”, above “## Banana bread”
        let heading = Self.opening(of: lines).firstIndex { $0.headingLevel ?? .max < .max }
        if let byLayout, let heading, !isNamed, heading > byLayout.index,
            file.isAllIn(lines[heading]), !file.isAllIn(lines[byLayout.index])
        {
            self.init(index: heading)
            return
        }
        if !isNamed, lines.first?.announcedName != nil, byLayout?.index ?? 0 == 0 {
            if file.isAllIn(lines[0]) { return nil }
            self.init(index: 0)
            return
        }
        if let byLayout, file.isRepeated(by: lines[byLayout.index]) {
            self = byLayout
            return
        }
        let repeating = Self.opening(of: lines).firstIndex { line in
            line.mayRepeatFileName(isFirst: line === lines[0]) && file.isRepeated(by: line)
        }
        if let repeating, !isNamed, byLayout?.yields(to: repeating, in: lines) ?? true {
            self.init(index: repeating)
            return
        }
        guard let byLayout else {
            // “Frosting” or “Baguettes”, as the first line of a file of that name
            guard !isNamed, let first = Self.opening(of: lines).first, file.isAllIn(first),
                file.words.count >= first.wordCount,
                !first.isMarked
            else { return nil }
            self.init(index: 0)
            return
        }
        let line = lines[byLayout.index]
        let isPlain = line.headingLevel ?? .max == .max && !line.isBold
        let isRemark = line.text.hasSuffix("!") || line.text.hasSuffix("?")
        // “## details” heads a part, though it stands first.
        let mayHeadPart =
            line.headingLevel != 1 && line.words.count == 1 && !line.text.hasCapitals
        let isDoubted = mayHeadPart || isPlain && (byLayout.isGuessed || isRemark)
        let isUnlikely = isDoubted && !line.mentionsGrocery
        let next = lines.dropFirst(byLayout.index + 1).first
        // “flour”, above “eggs”
        let opensList =
            isPlain && line.isGrocery
            && next.map { $0.isGrocery && !$0.isMarked && !$0.hasNumber } == true
        if opensList { return nil }
        if isUnlikely, file.namesDish(of: lines) { return nil }
        self = byLayout
    }

    /// Whether a line that repeats the file's name is the better one. A title above that line stays, unless both are titles.
    private func yields(to other: Int, in lines: [RecipeLine]) -> Bool {
        guard let level = lines[index].headingLevel else { return isGuessed }
        return level > 1 || index > other || lines[other].headingLevel == 1
    }

    /// The lines above the ingredients and the method.
    private static func opening(of lines: [RecipeLine]) -> ArraySlice<RecipeLine> {
        let hasIngredientsHeading = lines.contains { $0.beginsIngredients }
        return lines.prefix(openingLinesMax).prefix { line in
            // “How to make pancakes”
            let mayNameDish = line === lines[0] && line.words.count > 2
            let beginsPart = line.beginsIngredients || line.beginsMethod && !mayNameDish
            return !beginsPart && (hasIngredientsHeading || !line.isMeasured)
        }
    }

    private init?(byLayoutOf lines: [RecipeLine], isNamed: Bool) {
        let opening = Self.opening(of: lines)
        // “# Crumpets:”, above the heading of the ingredients
        if lines.count > 1, lines[0].headingLevel == 1, lines[0].endsInColon,
            lines[1].beginsIngredients || lines[1].isSentence, !opening.isEmpty
        {
            self.init(index: 0)
            return
        }
        let firstHeading = lines.prefix(Self.openingLinesMax).firstIndex {
            $0.headingLevel ?? .max < .max
        }
        let isAboveIngredients =
            firstHeading.map { !lines[..<$0].contains { $0.isMeasured && $0.isMarked } } == true
        let title =
            isAboveIngredients && lines[firstHeading ?? 0].isTitle
            ? firstHeading : opening.firstIndex { $0.isTitle }
        let found =
            if let title {
                Self(title: title, in: lines, opening: opening)
            } else {
                isNamed ? nil : Self(untitled: lines, opening: opening)
            }
        guard let found else { return nil }
        self = found
    }

    private init?(title: Int, in lines: [RecipeLine], opening: ArraySlice<RecipeLine>) {
        let listTitles = lines.indices.dropLast().filter { place in
            let next = lines[place + 1]
            let headsAmounts = next.hasNumber && !next.isSentence && next.servings == nil
            return lines[place].headingLevel == 1 && headsAmounts
        }
        // “# Starter”, and then “# Dough”
        if listTitles.first == title, listTitles.count > 1 { return nil }
        // “# Page 12”, and then “## Soup”
        let isNumber =
            lines[title].words.count <= 2 && lines[title].text.contains { $0.digit != nil }
        let subtitle = opening.indices.dropFirst(title + 1).first {
            lines[$0].headingLevel != nil && lines[$0].mayBeName && !lines[$0].endsInColon
                && !lines[$0].isHeadingOfPart
        }
        index = isNumber ? subtitle ?? title : title
        isGuessed = index != title
    }

    private init?(untitled lines: [RecipeLine], opening: ArraySlice<RecipeLine>) {
        let hasIngredientsHeading = lines.contains { $0.beginsIngredients }
        let candidate = opening.firstIndex {
            $0.mayBeName && (!$0.isSentence || $0.isBold || $0.headingLevel ?? .max < .max)
        }
        guard let first = candidate,
            first + 1 < lines.count, !lines[first].isHeadingOfPart
        else { return nil }
        let line = lines[first]
        let next = lines[first + 1]
        let isHeading = line.headingLevel ?? .max < .max
        let followsProse = opening[..<first].contains { $0.isSentence }
        let isProse = line.endsInColon || line.beginsWithVerb || line.text.hasSuffix("!")
        guard !line.isMarked, isHeading || !(followsProse && isProse) else { return nil }
        // The end of a remark that has several lines
        guard first < 2 || line.startsParagraph || line.text.hasCapitals else {
            return nil
        }
        let standsApart =
            next.startsParagraph || next.isMarked || next.headingLevel != nil
            || next.servings != nil || next.isSentence || next.isAside
        let isCapitalised = line.text.hasCapitals && !line.isGrocery && next.isMeasured
        let isPlainName = !line.endsInColon && (standsApart || isCapitalised)
        guard hasIngredientsHeading || isHeading || isPlainName else { return nil }
        index = first
        let hasRival = opening.dropFirst(first + 1).contains { $0.mayBeName && $0.wordCount <= 6 }
        // Arabic has no capitals.
        let isInSmallLetters = !line.text.hasCapitals && line.text.contains { "a"..."z" ~= $0 }
        let isUnusual = line.wordCount > 5 || isInSmallLetters
        // Below “## Zutatten”, the amounts begin at once.
        let mayHeadIngredients =
            isHeading && !hasIngredientsHeading && next.isMeasured && !next.startsParagraph
        let hasHigherHeading = opening.dropFirst(first + 1).contains {
            $0.headingLevel ?? .max < line.headingLevel ?? .max && !$0.isHeadingOfPart
        }
        isGuessed =
            first > 0 || hasHigherHeading || line.text.contains(". ") || line.endsInColon
            || mayHeadIngredients
            || !isHeading && (hasRival || isUnusual)
    }
}

extension RecipeLine {
    private static let nameOpenings = WordList(folding: "recipes.nameOpenings")

    /// “pancakes” of “Here is a simple recipe for pancakes:”
    var announcedName: Text? {
        guard endsInColon, headingLevel ?? .max == .max else { return nil }
        let all = text.words
        let start = all.indices.dropFirst(2).dropLast(2).first { place in
            Self.nameOpenings.has(Folding.words(all[place] + " " + all[place + 1]).phrase)
        }
        guard let start else { return nil }
        let name = Array(all[(start + 2)...].drop(while: Recipe.one.has)).phrase
        return (name.before(":") ?? name).nonEmpty
    }

    fileprivate var isTitle: Bool { headingLevel == 1 && !isHeadingOfPart }

    /// Whether it heads a part of the recipe, and so not the whole.
    fileprivate var isHeadingOfPart: Bool {
        let isTopLevel = headingLevel == 1
        // “# Recipe for soup” is a name, and “# Recipe” is not.
        let mayBeLabelledName = isTopLevel && RecipeSource.nameLabels.has(words.first ?? "")
        let wordsMax = mayBeLabelledName && !beginsIngredients ? 1 : 3
        let isKnown =
            (beginsIngredients || beginsMethod || beginsRemarks) && words.count <= wordsMax
        return isKnown || (isTopLevel ? endsInColon : namesPart)
    }

    fileprivate func mayRepeatFileName(isFirst: Bool) -> Bool {
        let standsOut = isFirst || startsParagraph || headingLevel != nil
        let isShort = wordCount <= (isFirst && !text.hasSuffix(".") ? 12 : isSentence ? 5 : 8)
        return standsOut && isShort && !isMarked && mayBeName && !isHeadingOfPart && !isGrocery
    }

    var mayBeName: Bool {
        // “Recipe from Madagascar: chicken in coconut milk”
        let isLabelled =
            headingLevel == nil && text.contains(": ") && !isBold
            && !begins(with: RecipeSource.nameLabels)
        let beginsWithServings =
            (hasNumber || Self.servingWords.has(words.first ?? "")) && servingsWithin != nil
        let saysServings =
            servings != nil || beginsWithServings
            || beginsWithFiller && TypedNumber(text.cut(at: " ")?.tail ?? "") != nil
        let beginsWithMeasure = Recipe.measure(Array(text.words.prefix(2)).phrase) != nil
        let isTagsOrGreeting = text.hasPrefix("#") || text.hasSuffix(",")
        // “Home > Recipes > Pies”
        let isBreadcrumbs = [" > ", " › ", " » "].contains { text.split($0).count > 2 }
        return !words.isEmpty && !isTagsOrGreeting && !saysRecipe && !beginsWithMeasure && !isAside
            && !isLabelled && !isBreadcrumbs
            && !saysServings && !isDateOrTime
    }

    private var isDateOrTime: Bool {
        guard headingLevel == nil, Recipe.firstNumber(in: mainText) != nil else { return false }
        let hasMonth = words.contains { CalendarWords.month($0) != nil }
        return hasMonth || words.count <= 3 && words.contains(where: Self.isOfCooking)
    }
}
