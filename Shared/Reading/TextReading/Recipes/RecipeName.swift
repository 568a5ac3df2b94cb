internal import ItemRules
internal import PlainText

/// Guesses which line has a recipe's name.
enum RecipeName {
    private static let openingLinesMax = 12

    /// - Parameter isNamed: whether a label or the front matter has given a name. Then only a title repeats it.
    static func index(in lines: [RecipeLine], isNamed: Bool) -> Int? {
        let opening = opening(of: lines)
        // “# Base:” heads a part, unless it stands first.
        func isTitle(_ line: RecipeLine) -> Bool {
            line.headingLevel == 1 && !line.isHeadingOfPart
                && (!line.endsInColon || line === lines[0])
        }
        let firstHeading = lines.prefix(openingLinesMax).firstIndex {
            $0.headingLevel ?? .max < .max
        }
        let isAboveIngredients =
            firstHeading.map { !lines[..<$0].contains { $0.isMeasured && $0.isMarked } } == true
        let title =
            isAboveIngredients && isTitle(lines[firstHeading ?? 0])
            ? firstHeading : opening.firstIndex(where: isTitle)
        guard let title else { return isNamed ? nil : plainName(in: lines, opening: opening) }
        let listTitles = lines.indices.dropLast().filter { place in
            let next = lines[place + 1]
            let headsAmounts = next.hasNumber && !next.isSentence && next.servings == nil
            return lines[place].headingLevel == 1 && headsAmounts
        }
        // “# Starter”, and then “# Dough”
        return listTitles.first == title && listTitles.count > 1 ? nil : title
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

    private static func plainName(in lines: [RecipeLine], opening: ArraySlice<RecipeLine>) -> Int? {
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
        // “flour”, above “eggs”
        let opensList =
            !isHeading && !line.isBold && line.isGrocery && next.isGrocery && !next.isMarked
            && !next.hasNumber
        return !opensList && (hasIngredientsHeading || isHeading || isPlainName) ? first : nil
    }
}

extension RecipeLine {
    /// Whether it heads a part of the recipe, and so not the whole.
    fileprivate var isHeadingOfPart: Bool {
        let isTopLevel = headingLevel == 1
        // “# Recipe for soup” is a name, and “# Recipe” is not.
        let mayBeLabelledName = isTopLevel && RecipeSource.nameLabels.has(words.first ?? "")
        let wordsMax = mayBeLabelledName && !beginsIngredients ? 1 : 3
        let isKnown =
            (beginsIngredients || beginsMethod || beginsRemarks) && words.count <= wordsMax
        return isKnown || !isTopLevel && namesPart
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
