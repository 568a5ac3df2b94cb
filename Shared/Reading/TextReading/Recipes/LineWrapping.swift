internal import ItemRules
internal import PlainText

/// Finds where an editor or a copied page has broken one line of a recipe into two.
struct LineWrapping {
    private static let wrappedBytesMin = 55
    private static let usualWidths = 60...100

    /// In bytes. Nil unless several lines end near it.
    private let width: Int?

    init(of lines: [Text]) {
        let widths = lines.filter { $0.words.count > 3 }.map { $0.count }
        let widest = widths.max() ?? 0
        let fullCount = widths.count { $0 > widest - 10 }
        width = Self.usualWidths.contains(widest) && fullCount > 3 ? widest : nil
    }

    /// Whether the line is the rest of the one above it.
    func joins(_ line: Text, indentedBy indentation: Int, to above: RecipeLine) -> Bool {
        if above.hasNumber, Self.isCutOff(above, by: line) { return true }
        // A copied page may break “2 celery sticks” behind a link, and keep the space.
        let isBehindLink =
            above.isMeasured && !above.isMarked && indentation == above.indentation + 1
        let isShortRest = line.words.count <= 6 && !line.beginsWithCapital
        if isBehindLink, isShortRest, line.first == "(" || Self.hasOnlyWords(line) { return true }
        guard above.whole.count > Self.wrappedBytesMin else { return false }
        let below = RecipeLine(line)
        if above.isMarked, indentation > above.indentation {
            return !(above.isMeasured && below.isMeasuredGrocery)
        }
        let isLowerCase = line.first?.isLetter == true && !below.isCapitalised
        guard isLowerCase, !below.hasNumber, !line.contains(":"), !above.text.hasSuffix(".") else {
            return false
        }
        if above.isMarked, !above.isNumbered { return true }

        let joinedWidth = above.indentation + above.whole.count + 1 + line.words[0].count
        guard let width, joinedWidth > width, above.isMeasured, !above.isSentence else {
            return false
        }
        // A long ingredient may also stand above one without an amount.
        return above.whole.hasSuffix(",") || !below.mentionsGrocery
    }

    /// “small pack coriander” has an amount, and so is an ingredient of its own.
    private static func hasOnlyWords(_ line: Text) -> Bool {
        line.first?.isLetter == true && !Recipe.hasAmount(Recipe.ingredient(line))
    }

    /// Whether the words alone show that an ingredient goes on in the next line.
    private static func isCutOff(_ above: RecipeLine, by line: Text) -> Bool {
        let last = above.text.words.last ?? ""
        // “1 cup plus”, above “1 tbsp flour”
        if TypedNumber(line) != nil { return above.words.count <= 2 && ItemWords.beginsSum(last) }
        if line.hasPrefix(", ") { return true }
        // A copied table may have “800”, “g” and “tomatoes”.
        if Recipe.measure(above.text) != nil, RecipeLine(line).mentionsGrocery { return true }
        guard !line.beginsWithCapital, line.words.count <= 6, hasOnlyWords(line) else {
            return false
        }
        // “drained and” or “cut into”, and “chopped” by itself
        let below = RecipeLine(line)
        if Conjunctions.has(last) { return !below.isGrocery }
        let isWithinRemark = above.text.contains(", ") && Preparation.isFiller(last)
        return isWithinRemark && !below.mentionsGrocery || Preparation.isOne(line, of: above.text)
    }
}
