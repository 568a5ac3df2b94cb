internal import ItemRules
internal import PlainText

/// A line that may head a group of ingredients, though it has no Markdown for that.
struct GroupHeading {
    /// Parts that are also bought ready-made.
    static let soldParts = WordList(folding: "recipes.soldParts")

    private let line: RecipeLine
    private let next: RecipeLine
    private let following: [RecipeLine]
    private let isBelowHeading: Bool
    /// Of the recipe's name.
    private let nameWords: [Text]

    init?(
        _ line: RecipeLine, above following: [RecipeLine], isBelowHeading: Bool, nameWords: [Text]
    ) {
        guard let next = following.first, next.headingLevel == nil, !next.beginsMethod,
            !line.hasNumber || line.isYieldAlone, !line.isAside
        else { return nil }
        self.line = line
        self.next = next
        self.following = following
        self.isBelowHeading = isBelowHeading
        self.nameWords = nameWords
    }

    func isLikely(in part: RecipeOutline.Part) -> Bool {
        switch part {
        case .remarks: false
        case .method: headsLateIngredients
        default: line.isMarked ? standsOutOfList : standsOutByWords || standsOutByLayout
        }
    }

    private var isShort: Bool {
        line.wordCount <= 4 && !line.beginsWithVerb && !line.text.contains(": ")
    }

    /// A frosting may follow the method of its cake.
    private var headsLateIngredients: Bool {
        let headsAmounts = following.prefix(3).count { $0.isMeasuredGrocery } > 1
        return headsAmounts && !line.isMarked && !line.isSentence && line.mayNameGroup
            && !line.isGrocery
    }

    /// For a line with a bullet or a number.
    private var standsOutOfList: Bool {
        if isShort, line.isYieldAlone { return true }
        let hasChildren = next.indentation > line.indentation && !next.isSentence
        let isInCapitals =
            line.isInCapitals && !next.isInCapitals && next.hasNumber
            && (!line.isGrocery || line.namesPart)
        // Who writes “2 **cucumbers**” also writes “**garlic**”.
        let isBoldName =
            line.isGrocery && !line.namesPart && !next.hasNumber
            && next.indentation == line.indentation
        let isEmphasised = line.isBold && !next.isBold && !isBoldName || isInCapitals
        let children = following.prefix(while: { $0.indentation > line.indentation })
        let headsSeveral =
            children.count > 1 && children.contains { $0.hasNumber && !$0.isSentence }
        let headsAmounts = hasChildren && next.hasNumber && !line.isGrocery
        if headsSeveral || hasChildren && (line.saysPurpose || line.namesPart) {
            return line.wordCount <= 6 && !line.beginsWithVerb
        }
        return isShort && (line.endsInColon || isEmphasised || headsAmounts)
    }

    private var standsOutByLayout: Bool {
        let standsOut = line.isInCapitals && !next.isInCapitals || line.isInItalics
        let isAboveBullets = next.isMarked && !next.isNumbered
        let isAboveFirstStep =
            line.startsParagraph && !next.startsParagraph && next.whole.hasPrefix("1. ")
        return isShort && !line.isSentence
            && (isAboveBullets || isAboveFirstStep || standsOut && next.hasNumber)
    }

    private var standsOutByWords: Bool {
        let mayNamePart = line.wordCount <= 3 && line.hasPartName && !line.isGrocery
        if mayNamePart, line.startsParagraph, next.isMeasured { return true }
        if line.namesPart, next.hasNumber || next.isMarked || line.startsParagraph { return true }
        guard let first = line.words.first, let last = line.words.last else { return false }
        let isSold = Self.soldParts.hasEnding(of: last)
        if line.namesPart, line.isCapitalised, !isSold, !next.isInstruction { return true }
        // “Whipping cream”, above “2 cups whipping cream”
        let opensParagraphOfAmounts =
            line.startsParagraph && !next.startsParagraph && next.isMeasured
        if isShort, opensParagraphOfAmounts, next.words.phrase.hasSuffix(line.words.phrase) {
            return true
        }
        guard isTitleAboveAmount else { return false }

        // “Bourbon glaze”. But “Buffalo sauce” and “Dry mustard” may be ingredients.
        if RecipeLine.partNames.hasEnding(of: last), !isSold { return true }
        let mayBePart = (isSold || RecipeLine.partNames.has(first)) && !isBelowHeading
        if mayBePart || nameWords.contains(last), opensParagraphOfAmounts, !line.isGrocery {
            return true
        }
        // “Cupcakes”, in a recipe for lemon cupcakes
        let repeatsName = line.words.allSatisfy(nameWords.contains) && nameWords.last == last
        return repeatsName && (line.startsParagraph || isBelowHeading)
            && following.prefix(2).count { $0.hasNumber } == 2
    }

    /// A few words that begin with a capital, and say nothing of an amount.
    private var isTitleAboveAmount: Bool {
        let saysAmount =
            line.isVague && !line.hasPartName || line.words.contains(where: Amount.isUnit)
        let hasRemark = line.text.contains { $0.digit != nil || $0 == "," || $0 == "(" }
        return isShort && line.isCapitalised && !saysAmount && !hasRemark && next.isMeasured
            && !next.isSentence
    }
}
