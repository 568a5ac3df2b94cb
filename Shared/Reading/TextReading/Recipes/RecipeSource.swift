internal import ItemRules
internal import PlainText

/// Splits the text of a recipe into lines: those of its front matter, the rows of its tables, and the rest.
struct RecipeSource {
    static let nameLabels = WordList(folding: "recipes.nameLabels")
    /// A line is read again with each continuation, so their number is limited.
    private static let continuationsMax = 12
    /// Of pictures, HTML and templates.
    private static let markupOpenings: [Text] = [
        "![", "[![", "<img", "</", "::", "{%", "{{", "{:", "[gallery", "[!", "\\begin{",
        "\\end{", "<<<<<<<", ">>>>>>>",
    ]

    private(set) var lines: [RecipeLine] = []
    /// From a line such as “Title: Soup”.
    private(set) var name: TracedLine?
    let description: TracedLine?
    /// The names of tables' columns that are not kept.
    private(set) var leftOutColumns: [Text] = []
    /// Of the original lines that are being read.
    private var numbers: [Int] = []
    /// As a copied page does: “Skip to content”.
    private var beginsWithButton = false
    private var isAfterGap = true
    private var indentation = 0
    private let wrapping: LineWrapping
    /// Whether the last line that was continued had its amount below it: “rice”, and then “250 g”.
    private var hasAmountsBelowNames = false
    private var isUnderIngredients = false

    init(_ original: [Text]) {
        let traced = original.indices.map { TracedLine(original[$0], numbers: [$0 + 1]) }
        let joined = RecipeMarkup.withRowsJoined(RecipeMarkup.withoutComments(traced))
        let plain = joined.map { $0.with(Self.plain($0.text)) }
        let file = RecipeMarkup.unquoted(plain).drop { $0.text.trimmed.isEmpty }
        let frontMatter = FrontMatter(in: Array(file))
        description = frontMatter.description
        let source = CopiedPage.withoutSteppers(frontMatter.lines).flatMap { line in
            RecipeMarkup.splitAtBullets(line.text).map { line.with(RecipeMarkup.asMarkdown($0)) }
        }
        wrapping = LineWrapping(of: source.map { $0.text })
        read(source)
        if beginsWithButton, name == nil { takeRecipeOfPage() }
    }

    /// One line by itself, which the person has given a label.
    static func line(_ original: Text, number: Int) -> RecipeLine {
        let text = RecipeMarkup.asMarkdown(plain(original)).trimmed
        let line = RecipeLine(text.first == "|" ? text.split("|").phrase.squeezed : text)
        line.numbers = [number]
        line.startsParagraph = true
        return line
    }

    private static func plain(_ text: Text) -> Text {
        text.replacing("\u{FEFF}", with: "").decodingEntities
    }

    private mutating func read(_ source: [TracedLine]) {
        var table = RecipeTable()
        var joinedIndex: Int?
        var continuations = 0
        for index in source.indices where index != joinedIndex {
            let line = source[index].text.trimmed
            let below = index + 1 < source.count ? source[index + 1] : TracedLine("")
            let next = below.text.trimmed
            indentation = Self.indentation(of: source[index].text)
            numbers = source[index].numbers
            if let rows = table.lines(for: line, above: next, needsTitle: !isUnderIngredients) {
                add(rows, ofTableRow: line)
            } else if continuations < Self.continuationsMax, continuesLastLine(line) {
                let isAmount = RecipeLine.isAmount(line)
                extendLastLine(by: isAmount && line.integer != nil ? "x" + line : line)
                hasAmountsBelowNames = isAmount
                continuations += 1
            } else if let joined = Self.joined(line, with: next) {
                numbers += below.numbers
                add(joined)
                joinedIndex = index + 1
            } else {
                continuations = 0
                add(line)
                underline(line, by: next)
            }
        }
        leftOutColumns = table.leftOut
    }

    private mutating func add(_ rows: [Text], ofTableRow line: Text) {
        indentation = 0
        let count = lines.count
        for row in rows { add(row) }
        // An ingredient has its amount in front. In the method, the cells stay in their order.
        if lines.count == count + 1, rows[0].hasPrefix("- ") {
            lines[count].written = line.trimming { $0.isSpace || $0 == "|" }.squeezed
        }
    }

    /// Leaves out the menus above the title, and what follows the recipe.
    private mutating func takeRecipeOfPage() {
        guard let title = CopiedPage.title(among: lines) else { return }
        if let end = CopiedPage.end(of: lines) { lines.removeSubrange(end...) }
        let words = lines[title].text
        name = TracedLine(words, numbers: lines[title].numbers)
        lines =
            lines[..<title].filter { !CopiedPage.isOfMenu($0) }
            + lines[(title + 1)...].filter { $0.text != words }
    }

    static func indentation(of line: Text) -> Int {
        var rest = line
        return rest.pop { $0.isSpace }.replacing("\t", with: "    ").count
    }

    /// Copied pages have a label, an amount or the number of a step on a line of its own.
    private static func joined(_ line: Text, with next: Text) -> Text? {
        let isAboveNumber = next.first?.digit != nil && !MarkedLine.isNumbered(next)
        if isAboveNumber, RecipeLine.isLabel(line) || RecipeLine.isLabel(line, of: next) {
            return MarkedLine(line).text + ": " + next
        }
        guard next.first?.isLetter == true else { return nil }
        // “Step 2”
        if let (word, number) = line.cut(at: " "), number.integer != nil,
            RecipeLine.methodWords.has(Folding.words(word).phrase), word.first != "#"
        {
            return number + ". " + next
        }
        guard TypedNumber(line)?.rest.isEmpty == true || Recipe.measure(line) != nil else {
            return nil
        }
        let below = RecipeLine(next)
        guard !below.beginsMethod, !below.beginsIngredients else { return nil }
        return line + (line.integer != nil && below.isSentence ? ". " : " ") + next
    }

    /// Whether the line is the rest of a long one, closes its bracket, or is its amount.
    private func continuesLastLine(_ line: Text) -> Bool {
        guard !isAfterGap, let last = lines.last, !line.isEmpty, MarkedLine(line).mark == .none,
            !line.hasPrefix("![")
        else { return false }
        let isOpen = last.text.split("(").count > last.text.split(")").count
        let closes = line.split(")").count > line.split("(").count
        if isOpen, closes, last.headingLevel == nil { return true }
        if !last.hasNumber, last.headingLevel == nil, !last.isSentence {
            // “TOMATO AND”, above “EGGPLANT SOUP”
            if last.isInCapitals, Conjunctions.has(last.words.last ?? "") { return true }
            if hasAmountsBelowNames, RecipeLine.isAmount(line) { return true }
            if Recipe.measure(line) != nil { return last.mentionsGrocery }
        }
        return wrapping.joins(line, indentedBy: indentation, to: last)
    }

    private mutating func extendLastLine(by line: Text) {
        let last = lines.removeLast()
        indentation = last.indentation
        numbers = last.numbers + numbers
        isAfterGap = last.startsParagraph
        let beginsRemark = !last.text.contains(",") && Preparation.isOne(line, of: last.text)
        add(last.whole + (line.hasPrefix(",") ? "" : beginsRemark ? ", " : " ") + line)
    }

    private static func isDrawing(_ line: Text) -> Bool {
        line.count > 10 && !line.contains { $0.isLetter || $0.digit != nil }
    }

    private mutating func add(_ line: Text) {
        let quoted = line == ">" ? "" : line.after("> ")
        let bare = quoted ?? line
        let isFence = bare.hasPrefix("```") && bare.words.count == 1
        if bare.isEmpty || RecipeMarkup.isRule(bare) || isFence {
            isAfterGap = true
        } else if bare.after(any: Self.markupOpenings) != nil || Self.isDrawing(bare) {
            return
        } else if name == nil, lines.count == 1, lines[0].isLabelOfName,
            bare.first?.isLetter == true
        {
            name = TracedLine(bare, numbers: numbers)
            lines = []
        } else if name == nil, let labelled = Self.labelledName(in: bare) {
            name = TracedLine(labelled, numbers: numbers)
        } else if let parts = splitAtLabel(bare) ?? splitAtCommas(bare) {
            for part in parts { add(part) }
        } else {
            let read = RecipeLine(bare)
            // A bullet by itself
            guard !read.text.isEmpty || read.whole.contains("://") else { return }
            guard !read.isButton else {
                beginsWithButton = beginsWithButton || lines.count < 3
                return
            }
            read.startsParagraph = isAfterGap
            read.indentation = indentation
            read.numbers = numbers
            read.isQuoted = quoted != nil
            lines.append(read)
            isAfterGap = false
            isUnderIngredients = read.beginsIngredients || isUnderIngredients && !read.beginsMethod
        }
    }

    /// “Title: Soup”, “Nome da receita: Sopa”
    private static func labelledName(in line: Text) -> Text? {
        guard let (label, rest) = line.cut(at: ":") else { return nil }
        let words = Folding.words(label).filter { !ItemWords.linking.has($0) }
        guard (1...2).contains(words.count), words.allSatisfy(nameLabels.has) else { return nil }
        let name = FrontMatter.unquoted(rest.after("**") ?? rest)
        return Recipe.isLink(name) || name.hasPrefix("//")
            ? nil : InlineMarkdown(name).text.nonEmpty
    }

    /// “Ingredients: flour, milk” and “Method: mix it all and fry” are a heading and its lines.
    private func splitAtLabel(_ line: Text) -> [Text]? {
        guard let (label, rest) = line.cut(at: ": "), label.words.count <= 5 else { return nil }
        let heading = RecipeLine(label + ":")
        if heading.beginsIngredients, MarkedLine(rest).mark == .bullet {
            return [label + ":", rest]
        }
        guard label.words.count == 1 else { return nil }
        // “Ingredient: rice, amount: 200 g”, below the heading
        if heading.beginsIngredients, isUnderIngredients, rest.contains(": ") {
            return ["- " + rest]
        }
        if heading.beginsIngredients, rest.contains(", "), !rest.contains("(") {
            return [label + ":"] + (rest.before(".") ?? rest).split(", ").map { "- " + $0 }
        }
        if heading.beginsIngredients, RecipeLine(rest).isMeasuredGrocery {
            return [label + ":", rest]
        }
        let isTime = rest.words.prefix(3).contains { $0.first?.digit != nil }
        return heading.beginsMethod && rest.words.count > 4 && !isTime ? [label + ":", rest] : nil
    }

    /// All ingredients in one line below their heading: “flour 250 g, milk 1 l, eggs 2, salt”.
    private func splitAtCommas(_ line: Text) -> [Text]? {
        guard lines.last?.beginsIngredients == true, !line.contains("("),
            MarkedLine(line).mark == .none
        else { return nil }
        let parts = (line.before(".") ?? line).split(", ")
        let measured = parts.map(RecipeLine.init).count { $0.isMeasured && $0.wordCount <= 5 }
        return measured > 2 ? parts.map { "- " + $0 } : nil
    }

    private func underline(_ line: Text, by next: Text) {
        guard !line.isEmpty, RecipeMarkup.isRule(next), let last = lines.last, !last.isMarked,
            !last.isMeasured, last.startsParagraph || last.beginsIngredients || last.beginsMethod,
            !last.isSentence, last.headingLevel ?? .max == .max
        else { return }
        last.headingLevel = next.hasPrefix("=") ? 1 : 2
    }
}

extension RecipeLine {
    /// “# Name”, with the name below it.
    fileprivate var isLabelOfName: Bool {
        headingLevel != nil && RecipeSource.nameLabels.has(text) && !beginsMethod
    }
}
