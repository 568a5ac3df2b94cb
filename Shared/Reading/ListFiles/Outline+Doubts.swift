internal import PlainText

/// Points out the items that may be headings, remarks, or several items.
extension Outline {
    mutating func findDoubts() {
        let all = items
        let (hasMarks, blocks) = (isMarked, all.count(where: beginsBlock))
        let hasBlocks = blocks < all.count && (blocks > 1 || lines.contains { $0.role == .heading })
        // A line stands out by what few others have.
        let looks: [(Text) -> Bool] = [
            ListWords.isSentence, ListWords.isShouted, ListWords.isTitle,
        ]
        let rare = looks.filter { look in
            3 * all.prefix(200).count { look(lines[$0].text) } <= min(200, all.count)
        }
        let isLowerCase =
            all.count > 2 && all.count { ListWords.isCapitalised(lines[$0].text) } == 1
        let isTerse = 2 * all.count { !lines[$0].text.trimmed.contains(" ") } >= max(6, all.count)
        let isMostlyTables = lines.count { $0.role == .table } > all.count + 2
        var isInRemarks = false
        for index in lines.indices {
            let (line, above) = (lines[index], self[index - 1])
            if line.isHeading {
                isInRemarks = ListWords.announcesRemarks(line.text)
                if mayBeNoHeading(index) { lines[index].notice = .headingGuessed }
            }
            guard line.role == .item, line.notice == nil else { continue }
            let mayHead =
                beginsBlock(index) && above?.role != .heading
                && (hasBlocks || ListWords.isGroup(line.text)
                    || isLowerCase && ListWords.isCapitalised(line.text))
            let isRare = rare.contains { $0(line.text) }
            let standsOut =
                line.isPlain
                ? hasMarks || mayHead || isRare || isTerse && line.text.words.count > 2
                : !line.isBoxed && isRare && ListWords.isSentence(line.text)
            let isNested = above.map { $0.role == .item && line.isIndented(below: $0) } ?? false
            let isParent = self[index + 1].map { $0.isBoxed && $0.isIndented(below: line) } ?? false
            if !line.isBoxed && (isInRemarks || isNested || isMostlyTables) || isParent
                || line.hasStraySigns
                || standsOut && !ListWords.hasAmount(line.text)
            {
                lines[index].notice = .itemInDoubt
            }
        }
    }

    /// Among plain items, a bold line may be an important one. An indented “#” may begin a comment.
    private func mayBeNoHeading(_ index: Int) -> Bool {
        let line = lines[index]
        return line.margin >= 4 && line.raw.trimmed.first == "#" || line.hasCode
            || line.raw.after(any: ["**", "["]) != nil && !beginsBlock(index)
                && self[index + 1]?.isPlain == true && !ListWords.isGroup(line.text)
    }
}

extension TextLine {
    fileprivate var hasCode: Bool { ["=", "->", "{", "<", "`"].contains(where: text.contains) }

    /// Whether it has signs that were not understood, which may be marks or divide it.
    fileprivate var hasStraySigns: Bool {
        let outside = text.cut(at: " (")?.head ?? text
        let signs: Text = "$€£*>[\\]^_|}~\t"
        if outside.contains(where: { sign in signs.contains { $0 == sign } })
            || outside.contains("   ") || text.last == ":" || text.hasSuffix(" x")
            || text.hasSuffix(" X") || hasCode
        {
            return true
        }
        let isOdd =
            text.first?.isLetter != true && text.first?.digit == nil
            || ListWords.mayHaveAmount(text) || outside.contains(": ")
            || outside.contains(",") || outside.contains(";")
        return isOdd && run == nil && !ListWords.hasAmount(text)
    }
}
