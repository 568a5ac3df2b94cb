internal import ItemRules
internal import PlainText

/// Finds the titles and headings that have no sign.
extension Outline {
    mutating func guessHeadings() {
        guessParents()
        guessNumbered()
        // If nothing else is written, “#” is a bullet.
        if lines.allSatisfy({ $0.role == .heading && $0.isGuessed }) {
            for index in lines.indices { lines[index].role = .item }
        }
        let plain = items.filter { lines[$0].isPlain && canHead($0) }
        // Not the plain items among which some are ticked.
        let above = plain.filter { index in
            let next = lines[index + 1]
            return (next.role == .table || next.role == .item && next.isMarked)
                && (beginsBlock(index) || !lines[index - 1].isPlain || index == 1)
        }
        for index in plain
        where index > 0 && lines[index].text.count > 3 && ListWords.isCapitalised(lines[index].text)
            && TextLine.ticks.has(lines[index].text)
        {
            lines[index].guess(.heading)
        }
        if isMarked {
            let isHabit = above.contains(where: beginsBlock)
            for index in above
            where (beginsBlock(index) || isHabit || ListWords.isCapitalised(lines[index].text))
                && (self[index - 1]?.role != .heading || index == 1
                    || ListWords.isGroup(lines[index].text))
            {
                lines[index].guess(.heading)
            }
            return
        }
        let shouted = items.count { ListWords.isShouted(lines[$0].text) }
        let isQuiet = 2 * shouted <= items.count
        let firsts = plain.filter {
            beginsBlock($0) && lines[$0 + 1].role == .item && self[$0 - 1]?.role != .heading
                && !(beginsBlock($0 + 1)
                    && (beginsBlock($0 + 2) || $0 == 0 && ListWords.isTitle(lines[0].text)))
        }
        let telling = firsts.count { index in
            let text = lines[index].text
            return ListWords.isGroup(text) || isQuiet && ListWords.isShouted(text)
                || ListWords.isCapitalised(text) && !ListWords.isCapitalised(lines[index + 1].text)
        }
        if telling > 1, 2 * telling >= firsts.count {
            // The first block may have none: “milk” is no heading where the others have capitals.
            let text = lines[firsts[0]].text
            let isItem =
                0x61...0x7A ~= text.bytes.first ?? 0 && !ListWords.isGroup(text)
                && ListWords.isCapitalised(lines[firsts[1]].text)
            for index in firsts where !isItem || index != firsts[0] { lines[index].guess(.heading) }
        }
        for index in plain
        where isQuiet && ListWords.isShouted(lines[index].text)
            && ListWords.isGroup(lines[index].text)
        {
            lines[index].guess(.heading)
        }
    }

    /// Several titles without headings between them may be meant as the categories of one list.
    mutating func weighTitles() {
        let titles = lines.indices.filter { lines[$0].role == .title }
        guard titles.count > 1 else { return }
        let unnamed = titles.filter { !ListWords.isTitle(lines[$0].text) }
        let areCategories =
            2 * unnamed.count { ListWords.isCategory(lines[$0].text) } > unnamed.count
            && !lines.contains { $0.role == .heading }
        for index in unnamed { lines[index].guess(areCategories ? .heading : .title) }
    }

    /// Whether items have bullets or boxes as a rule, or stand in tables.
    var isMarked: Bool {
        let marked = lines.filter { $0.role == .table || $0.role == .item && $0.isMarked }
        return marked.contains { !$0.isChecked || $0.raw.first == "-" }
            && 2 * marked.count >= lines.count { $0.isPlain && !ListWords.isSentence($0.text) }
    }

    func canHead(_ index: Int) -> Bool {
        let line = lines[index]
        return index + 1 < lines.count && line.text.count <= 80 && line.notes.isEmpty
            && !line.isChecked
            && !ListWords.isSentence(line.text) && !ListWords.hasAmount(line.text)
    }

    /// Bullets with bullets below them are categories if most of the outermost are so.
    private mutating func guessParents() {
        var outer: [Int] = []
        for index in items where lines[index].isMarked {
            if outer.last.map({ lines[index].isIndented(below: lines[$0]) }) != true {
                outer.append(index)
            }
        }
        let parents = outer.filter(hasChildren)
        for index in parents
        where 2 * parents.count > outer.count || lines[index].text.last == ":"
            || ListWords.isGroup(lines[index].text)
        {
            lines[index].guess(.parent)
            var inner = index + 1
            while self[inner]?.isIndented(below: lines[index]) == true {
                if lines[inner].role == .item, hasChildren(inner) { lines[inner].guess(.parent) }
                inner += 1
            }
        }
    }

    private func hasChildren(_ index: Int) -> Bool {
        !lines[index].isBoxed && self[index + 1]?.role == .item
            && lines[index + 1].isIndented(below: lines[index]) && canHead(index)
            && !ListWords.isSentence(lines[index + 1].text)
    }

    /// Numbered lines are categories if each stands above bullets.
    private mutating func guessNumbered() {
        let numbered = items.filter { lines[$0].isMarked && lines[$0].raw.first?.digit != nil }
        let areAbove = numbered.allSatisfy {
            canHead($0) && !lines[$0].isBoxed && lines[$0 + 1].isMarked && lines[$0 + 1].margin < 2
                && lines[$0 + 1].raw.first?.digit == nil
        }
        for index in numbered where areAbove && numbered.count > 1 { lines[index].guess(.heading) }
    }

    /// The first line names the list if its words say so, or if it stands apart or above all headings.
    mutating func guessTitle() {
        let kept = lines.indices.filter { lines[$0].role != .rule && lines[$0].role != .leftOut }
        guard kept.count > 1, !lines.contains(where: { $0.role == .title }) else { return }
        let (first, next) = (lines[kept[0]], lines[kept[1]])
        guard !first.isMarked, !first.text.isEmpty, first.role != .table else { return }
        let isNamed = ListWords.isTitle(first.text)
        if first.isPlain {
            let isApart =
                kept.count > 3 && beginsBlock(kept[1]) && !kept[2...].contains(where: beginsBlock)
            if isNamed || (next.isHeading || isApart) && canHead(kept[0]) {
                lines[kept[0]].guess(.title)
            }
        } else if next.isHeading && (isNamed || first.raw.words.first != next.raw.words.first)
            || lines.count(where: { $0.isHeading }) == 1
                && (isNamed || first.raw.first != "#" && !ListWords.isGroup(first.text))
        {
            lines[kept[0]].role = .title
        }
    }
}
