internal import ItemRules
package import PlainText

/// Tells what each line of a text is. Its extensions guess what a hand-made one leaves open.
package struct Outline {
    package var lines: [TextLine] = []
    /// Whether it has the form of our exports, in which nothing is to be guessed.
    package private(set) var isExport = false
    /// Whether it is an export that begins with the name of its list.
    package private(set) var isTitled = false
    /// Whether guesses leave out most lines.
    package private(set) var isMostlyText = false

    /// With only the marks that need no guess, and the person's labels.
    package init(marksOf source: SourceLines) {
        lines = source.numbers.map { TextLine(source[$0], row: $0) }
        takeChosenLabels(of: source)
    }

    /// - Parameters:
    ///   - text: the lines of the source that are still to be read. The others are blank.
    ///   - guesses: false if the person has said that each line is an item.
    package init(_ text: [Text], of source: SourceLines, isOrg: Bool, guesses: Bool) {
        for index in text.indices where !text[index].trimmed.isEmpty {
            lines.append(TextLine(text[index], row: index + 1))
        }
        guessRoles(isOrg: isOrg, guesses: guesses)
        takeChosenLabels(of: source)
        if !isExport { dropEmptyHeadings() }
    }

    /// This comes after the guesses, so that one choice changes no other line. A table reads its own rows.
    private mutating func takeChosenLabels(of source: SourceLines) {
        let chosen = source.numbers.filter { source.chosenLabel(of: $0) != nil }
        var index = 0
        for row in chosen {
            while index < lines.count, lines[index].row < row { index += 1 }
            if self[index]?.row != row { lines.insert(TextLine(source[row], row: row), at: index) }
            guard lines[index].role != .table else { continue }
            if lines[index].text.isEmpty { lines[index].text = source[row].trimmed }
            switch source.chosenLabel(of: row) {
            case .item: lines[index].role = .item
            case .note: lines[index].role = .note
            case .name: lines[index].role = .title
            case .heading: if lines[index].role != .parent { lines[index].role = .heading }
            default: lines[index].role = .leftOut
            }
        }
    }

    private mutating func guessRoles(isOrg: Bool, guesses: Bool) {
        guard !lines.isEmpty else { return }
        if isOrg { readOrg() } else { findMealie() }
        if !isOrg, findExport() {
            let mayBeHandMade =
                lines[0].raw.first == "#"
                && !items.contains { ItemLine.isSurelyOurs(lines[$0].text) }
            if guesses, mayBeHandMade { readMarkdownInExport() }
            return
        }
        // A single space indents if that is a habit.
        if 3 * lines.count(where: { $0.margin == 1 }) > max(3, lines.count) {
            for index in lines.indices { lines[index].margin *= 2 }
        }
        findBlocks()
        if guesses { findLeadingComment() }
        let comments = lines.count { $0.role == .leftOut }
        if guesses { findMarkup() }
        let ticksInBoxes = lines.contains { $0.isChecked }
        for index in lines.indices where lines[index].role == .item || lines[index].isHeading {
            lines[index].readMarks(ticksInBoxes: ticksInBoxes)
        }
        findUnderlined()
        if guesses { findLineNumbers() }
        findIndented()
        for index in lines.indices where lines[index].role == .item || lines[index].isHeading {
            if lines[index].text.first != "\\" { lines[index].readAsides() }
        }
        dropLineEnds()
        if guesses {
            guessHeadings()
            weighTitles()
            findRemarks()
            findMarkedRemarks()
            isMostlyText =
                2 * (lines.count { $0.role == .leftOut } - comments) > lines.count - comments
            guessTitle()
            findAmounts()
            findDone()
        }
    }

    package subscript(index: Int) -> TextLine? {
        lines.indices.contains(index) ? lines[index] : nil
    }

    var items: [Int] { lines.indices.filter { lines[$0].role == .item } }

    /// Whether no line stands right above this one, or only a rule.
    package func beginsBlock(_ index: Int) -> Bool {
        index < 1 || index >= lines.count || lines[index - 1].row + 1 < lines[index].row
            || lines[index - 1].role == .rule
    }

    /// Mealie's Markdown has its labels as headings of the first level, with the items right below.
    private mutating func findMealie() {
        let isMealie =
            lines[0].role == .title && !beginsBlock(1) && lines[1].raw.hasPrefix("- [ ] ")
            && lines.count { $0.role == .title } > 1 && !lines.contains { $0.raw.hasPrefix("## ") }
        for index in lines.indices
        where isMealie && lines[index].role == .title || lines[index].raw == "[No Label]" {
            lines[index].role = .heading
            if lines[index].text == "No Label" { lines[index].text = "" }
        }
    }

    /// An export has only headings, items with boxes, and the lines of their notes.
    private mutating func findExport() -> Bool {
        let boxes: [Text] =
            ["[ ] ", "[x] "] + (lines[0].raw.hasPrefix("# ") ? ["- [ ] ", "- [x] "] : [])
        let hasTitle = ItemLine.canBeTitle(lines[0].raw) && self[1]?.isBoxed == true
        var (notes, item): ([Int], Text?) = ([], nil)
        var goesOn = false
        for index in lines.indices.dropFirst(hasTitle ? 1 : 0) {
            let line = lines[index]
            if let words = line.raw.after(any: boxes) {
                (item, goesOn) = (words, hasTitle && words.contains(" – "))
            } else if item != nil, !line.isBoxed, !line.isMarked && line.margin >= 4 || goesOn {
                notes.append(index)
            } else if !hasTitle,
                line.raw.hasPrefix("# ")
                    || line.raw.hasPrefix("## ") && self[index + 1]?.isBoxed == true
            {
                item = nil
            } else {
                return false
            }
        }
        for index in notes { (lines[index].role, lines[index].isMarked) = (.note, false) }
        if hasTitle { lines[0].role = .title }
        (isExport, isTitled) = (true, lines[0].role == .title)
        return true
    }

    /// A hand-made checklist may have the very form of our Markdown.
    private mutating func readMarkdownInExport() {
        for index in items
        where lines[index].raw.first == "-" && ItemLine.hasMarkdown(lines[index].text) {
            lines[index].readAsides()
        }
    }

    /// Tables and comments.
    private mutating func findBlocks() {
        var isComment = false
        let lastEnd = lines.lastIndex { $0.raw.contains("-->") } ?? 0
        for index in lines.indices {
            let words = lines[index].raw.trimmed
            if isComment || words.hasPrefix("<!--") {
                lines[index].role = .leftOut
                isComment = index < lastEnd && !words.contains("-->")
            } else if words.contains("|"),
                !beginsBlock(index) && lines[index - 1].role == .table
                    || !beginsBlock(index + 1) && MarkdownTable.isRule(lines[index + 1].raw)
            {
                lines[index].role = .table
            }
        }
    }

    /// Three or more lines with “#” at the top are a comment, whose first line names the list.
    private mutating func findLeadingComment() {
        var count = 0
        while let line = self[count], line.role == .title || line.raw == "#",
            count == 0 || !beginsBlock(count)
        { count += 1 }
        guard count > 2, count < lines.count,
            let first = lines.firstIndex(where: { $0.role == .title })
        else { return }
        for index in 0..<count where index > first && lines[index].role == .title {
            lines[index].role = .leftOut
        }
    }

    /// Pictures, tags, and the comments of a text that a program reads.
    private mutating func findMarkup() {
        for index in lines.indices where lines[index].role == .title {
            let text = lines[index].text
            if text.last == ".", ListWords.isSentence(text) { lines[index].role = .leftOut }
        }
        for index in items {
            let words = lines[index].raw.trimmed
            if words.after(any: ["![", "[![", "//"]) != nil
                || words.first == "<" && words.last == ">"
                    && InlineMarkdown(words).text.first == "<"
            {
                lines[index].role = .leftOut
            }
        }
    }

    /// Below a run of plain items, a rule divides them from the next.
    private mutating func findUnderlined() {
        for index in lines.indices.dropLast()
        where lines[index].isPlain || lines[index].role == .heading {
            let next = lines[index + 1]
            guard next.role == .rule, !next.isMarked, next.raw.first != "`",
                !beginsBlock(index + 1),
                index + 2 < lines.count,
                beginsBlock(index) || !lines[index - 1].isPlain || next.raw.first == "="
                    || next.raw.count == lines[index].raw.count
            else { continue }
            lines[index].role = next.raw.first == "=" ? .title : .heading
        }
    }

    /// A plain line is the category of the indented lines below it. Below other items they are notes.
    private mutating func findIndented() {
        var item: TextLine?
        for index in lines.indices {
            let line = lines[index]
            let isDetail =
                line.isAddress
                || line.isPlain && !beginsBlock(index)
                    && !line.text.contains(where: { $0.isLetter })
            let isWords = line.isPlain || line.role == .heading && self[index + 1]?.isMarked != true
            if let item,
                isWords && line.isIndented(below: item)
                    || isDetail && !item.isAddress && item.text.contains(where: { $0.isLetter })
                        && line.role == .item
            {
                lines[index].role = .note
            } else if line.isPlain, let next = self[index + 1], next.isIndented(below: line),
                !ListWords.hasAmount(line.text), !ListWords.isSentence(line.text)
            {
                (lines[index].role, item) = (.parent, nil)
            } else {
                item = line.role == .item ? line : nil
            }
        }
    }

    /// A heading without items would be lost.
    private mutating func dropEmptyHeadings() {
        var (inList, inCategory) = (false, false)
        for index in lines.indices.reversed() {
            switch lines[index].role {
            case .item, .table: (inList, inCategory) = (true, true)
            case .title:
                if !inList { lines[index].role = .leftOut }
                (inList, inCategory) = (false, false)
            case .heading:
                if !inCategory { lines[index].role = .leftOut }
                inCategory = false
            default: break
            }
        }
    }
}
