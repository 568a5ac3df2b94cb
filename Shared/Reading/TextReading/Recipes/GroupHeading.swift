internal import ItemRules
internal import PlainText

/// A line that may head a group of ingredients, though it has no Markdown for that.
struct GroupHeading {
    /// Parts that are also bought ready-made.
    private static let soldParts = WordList(folding: "recipes.soldParts")

    private let line: RecipeLine
    private let next: RecipeLine
    private let following: [RecipeLine]

    init?(_ line: RecipeLine, above following: [RecipeLine]) {
        guard let next = following.first, next.headingLevel == nil, !next.beginsMethod,
            !line.hasNumber || line.isYieldAlone, !line.isAside
        else { return nil }
        self.line = line
        self.next = next
        self.following = following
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
        let isSold = Self.soldParts.hasEnding(of: line.words.last ?? "")
        return line.namesPart && line.isCapitalised && !isSold && !next.isInstruction
    }
}
