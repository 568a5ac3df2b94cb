internal import PlainText

/// Splits the text of a recipe into lines: those of its front matter, the rows of its tables, and the rest.
struct RecipeSource {
    static let nameLabels = WordList(folding: "recipes.nameLabels")
    private static let wrappedBytesMin = 55
    /// A line is read again with each continuation, so their number is limited.
    private static let continuationsMax = 12
    /// Of pictures, HTML and templates.
    private static let markupOpenings: [Text] = [
        "![", "[![", "<img", "<!--", "</", "::", "{%", "{{", "{:", "[gallery", "[!", "\\begin{",
        "\\end{",
    ]

    private(set) var lines: [RecipeLine] = []
    /// From a line such as “Title: Soup”.
    private(set) var name: Text?
    let description: Text?
    /// Pictures, buttons, and front matter such as tags.
    private(set) var leftOut: [Text] = []
    private var isAfterGap = true
    private var indentation = 0
    /// Of the last table.
    private var columnNames: [Text] = []

    init(_ text: Text) {
        let file = RecipeMarkup.withRowsJoined(text).decodingEntities.lines.drop {
            $0.trimmed.isEmpty
        }
        let frontMatter = FrontMatter(in: Array(file))
        leftOut = frontMatter.leftOut
        description = frontMatter.description
        let source = frontMatter.lines.map(RecipeMarkup.asMarkdown)
        var joinedIndex: Int?
        var continuations = 0
        for index in source.indices where index != joinedIndex {
            let line = source[index].trimmed
            let next = index + 1 < source.count ? source[index + 1].trimmed : ""
            indentation = Self.indentation(of: source[index])
            if let row = row(in: line, above: next) {
                if isHeader(row, above: next) {
                    begin(table: row)
                } else if !Self.isRule(line) {
                    add(row: row)
                }
            } else if let joined = Self.joined(line, with: next) {
                add(joined)
                joinedIndex = index + 1
            } else if continuations < Self.continuationsMax, continuesLastLine(line) {
                extendLastLine(by: line)
                continuations += 1
            } else {
                continuations = 0
                columnNames = []
                add(line)
                underline(line, by: next)
            }
        }
    }

    private static func indentation(of line: Text) -> Int {
        var rest = line
        return rest.pop { $0.isSpace }.replacing("\t", with: "    ").count
    }

    /// Copied pages have a label, an amount or the number of a step on a line of its own.
    private static func joined(_ line: Text, with next: Text) -> Text? {
        if next.first?.digit != nil, !MarkedLine.isNumbered(next), RecipeLine.isLabel(line) {
            return MarkedLine(line).text + ": " + next
        }
        guard TypedNumber(line)?.rest.isEmpty == true, next.first?.isLetter == true else {
            return nil
        }
        let isStep = line.integer != nil && RecipeLine(next).isSentence
        return line + (isStep ? ". " : " ") + next
    }

    /// Whether the line is the indented rest of a long bullet, or closes its bracket.
    private func continuesLastLine(_ line: Text) -> Bool {
        guard !isAfterGap, let last = lines.last, !line.isEmpty, MarkedLine(line).mark == .none,
            !line.hasPrefix("![")
        else { return false }
        let isOpen = last.text.split("(").count > last.text.split(")").count
        let closes = line.split(")").count > line.split("(").count
        let isWrapped =
            last.isMarked && indentation > last.indentation
            && last.whole.count > Self.wrappedBytesMin
        return isWrapped || isOpen && closes && last.headingLevel == nil
    }

    private mutating func extendLastLine(by line: Text) {
        let last = lines.removeLast()
        indentation = last.indentation
        isAfterGap = last.startsParagraph
        add(last.whole + " " + line)
    }

    private static func isRule(_ line: Text) -> Bool {
        line.count >= 3 && !line.contains { !["|", "-", "=", ":", " ", "*", "_"].contains($0) }
    }

    private static func isDrawing(_ line: Text) -> Bool {
        line.count > 10 && !line.contains { $0.isLetter || $0.digit != nil }
    }

    private mutating func add(_ line: Text) {
        let bare = line.after("> ") ?? line
        if bare.isEmpty || Self.isRule(bare) || bare.hasPrefix("```") && bare.words.count == 1 {
            isAfterGap = true
        } else if bare.after(any: Self.markupOpenings) != nil || Self.isDrawing(bare) {
            leftOut.append(bare)
        } else if name == nil, lines.count == 1, lines[0].isLabelOfName,
            bare.first?.isLetter == true
        {
            name = bare
            lines = []
        } else if name == nil, let (label, rest) = bare.cut(at: ":"), !rest.trimmed.isEmpty,
            Self.nameLabels.has(Folding.words(label).phrase)
        {
            name = FrontMatter.unquoted(rest)
        } else if let parts = Self.splitAtLabel(bare) ?? splitAtCommas(bare) {
            for part in parts { add(part) }
        } else {
            let read = RecipeLine(bare)
            // A bullet by itself
            guard !read.text.isEmpty || read.whole.contains("://") else { return }
            guard !read.isButton else { return leftOut.append(bare) }
            read.startsParagraph = isAfterGap
            read.indentation = indentation
            lines.append(read)
            isAfterGap = false
        }
    }

    /// “Ingredients: flour, milk” and “Method: mix it all and fry” are a heading and its lines.
    private static func splitAtLabel(_ line: Text) -> [Text]? {
        guard let (label, rest) = line.cut(at: ": "), label.words.count <= 5 else { return nil }
        let heading = RecipeLine(label + ":")
        if heading.beginsIngredients, MarkedLine(rest).mark == .bullet {
            return [label + ":", rest]
        }
        guard label.words.count == 1 else { return nil }
        if heading.beginsIngredients, rest.contains(", "), !rest.contains("(") {
            return [label + ":"] + (rest.before(".") ?? rest).split(", ").map { "- " + $0 }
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
        guard !line.isEmpty, Self.isRule(next), let last = lines.last, !last.isMarked,
            !last.isMeasured, last.startsParagraph || last.beginsIngredients || last.beginsMethod,
            !last.isSentence, last.headingLevel ?? .max == .max
        else { return }
        last.headingLevel = next.hasPrefix("=") ? 1 : 2
    }

    /// The bars at the ends of a row may be missing.
    private func row(in line: Text, above next: Text) -> Text? {
        if let row = line.after(any: ["|", "* |", "- |"]) { return row }
        if let row = Self.row(withSemicolons: line) { return row }
        let isInTable = !columnNames.isEmpty || Self.isRule(next) && next.contains("|")
        return isInTable && line.contains("|") ? line : nil
    }

    /// “200;g;potatoes” and “;;salt”
    private static func row(withSemicolons line: Text) -> Text? {
        let cells = line.split(";")
        guard cells.count == 3, cells[0].isEmpty || RecipeLine.isAmount(cells[0]),
            cells[1].words.count <= 1
        else { return nil }
        return cells.phrase.squeezed
    }

    private func isHeader(_ row: Text, above next: Text) -> Bool {
        let isAboveRule = Self.isRule(next) && next.contains("-")
        if isAboveRule, next.contains("|") || next.contains(":") { return true }
        let hasTitle = Self.cells(row).contains {
            MarkedLine.titles.hasSimilar(to: Folding.folded($0))
        }
        return columnNames.isEmpty && hasTitle
    }

    private mutating func begin(table row: Text) {
        columnNames = Self.cells(row)
        // “For 4”, above the amounts
        for name in columnNames where Recipe.firstNumber(in: name) != nil { add(name) }
        if columnNames.count == 1, !MarkedLine.titles.has(columnNames[0]) {
            add(columnNames[0] + ":")
        }
        guard let title = columnNames.first(where: MarkedLine.titles.has),
            !lines.contains(where: { $0.beginsIngredients })
        else { return }
        add(title + ":")
    }

    /// A comma keeps a name apart from its amount or remark.
    private static func joined(_ cells: [Text]) -> Text {
        let first = RecipeLine(cells.first ?? "")
        let beginsWithAmount = first.hasNumber || first.isVague || WrittenAmount(first.text) != nil
        return cells.joined(beginsWithAmount ? " " : ", ")
    }

    private static func cells(_ row: Text) -> [Text] {
        row.split("|").compactMap { InlineMarkdown(FrontMatter.unquoted($0)).text.nonEmpty }.filter
        { $0 != "-" }
    }

    /// A table may have the servings and times. Otherwise a row is one ingredient, unless the columns
    /// have one name or each cell has its own amount.
    private mutating func add(row: Text) {
        let cells = Self.cells(row)
        if columnNames.contains(where: { RecipeLine.isLabel($0 + ":") }) {
            for (name, cell) in zip(columnNames, cells) { add(name + ": " + cell) }
            return
        }
        if cells.count == 2, RecipeLine.isLabel((cells[0].before(":") ?? cells[0]) + ":") {
            return add(cells.phrase)
        }
        guard let place = cells.firstIndex(where: RecipeLine.isAmount) else {
            let hasEqualColumns = columnNames.count > 1 && columnNames[0] == columnNames[1]
            let areSeveral = hasEqualColumns || cells.count { $0.first?.digit != nil } > 1
            for line in areSeveral ? cells : [Self.joined(cells)] { add("- " + line) }
            return
        }

        let hasUnit = place + 1 < cells.count && Amount.isUnit(cells[place + 1])
        let followsUnit = !hasUnit && place > 0 && Amount.isUnit(cells[place - 1])
        let amountPlaces = [place] + (hasUnit ? [place + 1] : followsUnit ? [place - 1] : [])
        let others = cells.indices.filter { !amountPlaces.contains($0) }.map { cells[$0] }
        add("- " + (amountPlaces.map { cells[$0] } + [others.joined(", ")]).phrase)
    }
}

extension RecipeLine {
    /// “# Name”, with the name below it.
    fileprivate var isLabelOfName: Bool {
        headingLevel != nil && RecipeSource.nameLabels.has(text) && !beginsMethod
    }
}
