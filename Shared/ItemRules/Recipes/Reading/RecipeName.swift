internal import PlainText

/// The line that has a recipe's name.
struct RecipeName {
    private static let openingLinesMax = 12

    let index: Int
    /// Whether another line could be the name as well.
    let isGuessed: Bool

    /// - Parameter isNamed: whether a label or the front matter has given a name. Then only a title repeats it.
    init?(in lines: [RecipeLine], isNamed: Bool) {
        let hasIngredientsHeading = lines.contains { $0.beginsIngredients }
        let opening = lines.prefix(Self.openingLinesMax).prefix { line in
            let beginsPart = line.beginsIngredients || line.beginsMethod
            return !beginsPart && (hasIngredientsHeading || !line.isMeasured)
        }
        // “# Pizza: method and ingredients”
        // “# Crumpets:”, above the heading of the ingredients
        if lines.count > 1, lines[0].headingLevel == 1, lines[0].endsInColon,
            lines[1].beginsIngredients, !lines[0].beginsIngredients
        {
            index = 0
            isGuessed = false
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
        if let title {
            let listTitles = lines.indices.dropLast().filter { place in
                let next = lines[place + 1]
                let headsAmounts = next.hasNumber && !next.isSentence && next.servings == nil
                return lines[place].headingLevel == 1 && headsAmounts
            }
            // “# Starter”, and then “# Dough”
            if listTitles.first == title, listTitles.count > 1 { return nil }
            index = title
            isGuessed = false
            return
        }
        guard !isNamed, let first = opening.firstIndex(where: { $0.mayBeName }),
            first + 1 < lines.count, !lines[first].isHeadingOfPart
        else { return nil }
        let line = lines[first]
        let next = lines[first + 1]
        let isHeading = line.headingLevel ?? .max < .max
        guard !line.isMarked, isHeading || !line.isSentence else { return nil }
        let standsApart =
            next.startsParagraph || next.isMarked || next.headingLevel != nil
            || next.servings != nil || next.isSentence || next.isAside
        let isCapitalised = line.text != line.text.caseless && !line.isGrocery && next.isMeasured
        let isPlainName = !line.endsInColon && (standsApart || isCapitalised)
        guard hasIngredientsHeading || isHeading || isPlainName else { return nil }
        index = first
        let hasRival = opening.dropFirst(first + 1).contains { $0.mayBeName && $0.wordCount <= 6 }
        let isUnusual = line.wordCount > 5 || line.text == line.text.caseless
        // Below “## Zutatten”, the amounts begin at once.
        let mayHeadIngredients =
            isHeading && !hasIngredientsHeading && next.isMeasured && !next.startsParagraph
        isGuessed =
            first > 0 || line.endsInColon || mayHeadIngredients
            || !isHeading && (hasRival || isUnusual)
    }
}

extension RecipeLine {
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

    fileprivate var mayBeName: Bool {
        // “Recipe from Madagascar: chicken in coconut milk”
        let isLabelled =
            headingLevel == nil && text.contains(": ") && !isBold
            && !begins(with: RecipeSource.nameLabels)
        let beginsWithServings = hasNumber && servingsWithin != nil
        let saysServings = servings != nil || beginsWithServings
        return !words.isEmpty && !isAside && !isLabelled && !saysServings && !isDateOrTime
    }

    private var isDateOrTime: Bool {
        guard headingLevel == nil, Recipe.firstNumber(in: text) != nil else { return false }
        let hasMonth = words.contains { CalendarWords.month($0) != nil }
        return hasMonth || words.count <= 3 && words.contains(where: Self.isOfCooking)
    }
}
