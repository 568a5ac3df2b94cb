internal import ItemRules
package import PlainText

/// Tells items from remarks, and finds the habits with which a text writes its items.
extension Outline {
    /// “1 tent”, “2 stove”, … count the lines. A few of them may as well be amounts.
    mutating func findLineNumbers() {
        var numbered: [(index: Int, rest: Text)] = []
        for index in items where lines[index].isPlain {
            var rest = lines[index].text.after(any: ["(", "#", "["]) ?? lines[index].text
            guard let number = rest.pop(while: { $0.digit != nil }).latinDigits.integer else {
                continue
            }
            let signs = rest.pop { $0.isSpace || ["-", "–", ":", ")", "]"].contains($0) }
            guard number == numbered.count + 1, !signs.isEmpty, let word = rest.words.first,
                !Amount.isUnit(word), word != "x"
            else { return }
            numbered.append((index, rest))
        }
        guard numbered.count > 2 else { return }
        let areAmounts = numbered.count == 3 && ListWords.hasAmount(lines[numbered[0].index].text)
        for (index, rest) in numbered where !areAmounts {
            (lines[index].text, lines[index].isMarked) = (rest, true)
        }
    }

    mutating func dropLineEnds() {
        let all = items
        let signs: [Unicode.Scalar?] = [";", ",", "،", "؛", "\\", "|", " ", "\t"]
        guard 2 * all.count(where: { signs.contains(lines[$0].text.last) }) >= all.count else {
            return
        }
        for index in all {
            let text = lines[index].text.trimming { signs.contains($0) }
            lines[index].text = (text.before(".") ?? text).trimmed
            if lines[index].text.isEmpty { lines[index].role = .rule }
        }
    }

    /// Sums are no items. Nor is running text, where the items have marks.
    mutating func findRemarks() {
        let hasMarks = isMarked
        for index in lines.indices where lines[index].role == .item || lines[index].role == .heading
        {
            let (line, above) = (lines[index], beginsBlock(index) ? nil : lines[index - 1].role)
            if !line.isBoxed, line.text.contains(where: { $0.digit != nil }),
                ListWords.isTotal(line.text)
            {
                lines[index].role = .leftOut
            } else if line.raw.hasPrefix("* = ") {
                lines[index].role = .leftOut
            } else if line.role == .item, !line.isBoxed, self[index - 1]?.isHeading == true,
                self[index + 1]?.role != .item, ListWords.isNothing(line.text)
            {
                lines[index].role = .leftOut
            } else if line.role == .heading, line.raw.first != "#" || line.text.count > 80,
                self[index - 1]?.isHeading == true || line.text.count > 60 || line.text.last == ".",
                ListWords.isSentence(line.text)
            {
                lines[index].role = .leftOut
            } else if hasMarks, line.isPlain, !ListWords.hasAmount(line.text), line.run == nil,
                index > 0 || !ListWords.isTitle(line.text)
            {
                let isText =
                    ListWords.isSentence(line.text) || line.text.first == ">"
                    || line.text.first == "(" && line.text.last == ")"
                    || line.text.contains(" | ")
                let isLead =
                    self[index - 1]?.isHeading == true && self[index + 1]?.isPlain == false
                    && (lines[index - 1].role == .title || lines[index + 1].isMarked
                        || lines[index + 1].role == .table)
                // The line above was too long, and goes on.
                let isWrapped =
                    above == .item && lines[index - 1].raw.count > 60
                    && !ListWords.isCapitalised(line.text)
                if above == .note
                    || (isText || isWrapped) && above == .item && lines[index - 1].isMarked
                {
                    lines[index].role = .note
                } else if isText || isLead || above == .leftOut
                    || line.raw.hasPrefix("**") && line.raw.contains(":")
                {
                    lines[index].role = .leftOut
                }
            }
        }
    }

    /// A sentence with a bullet is a note if it is indented below an item, and no item below “Tips”.
    mutating func findMarkedRemarks() {
        var (isInRemarks, item): (Bool, TextLine?) = (false, nil)
        for index in lines.indices {
            let line = lines[index]
            if line.isHeading {
                (isInRemarks, item) = (index > 0 && ListWords.announcesRemarks(line.text), nil)
            }
            guard line.role == .item else { continue }
            let isText = !line.isBoxed && !line.isChecked && ListWords.isSentence(line.text)
            if isText, isInRemarks {
                lines[index].role = .leftOut
            } else if isText, let item, line.isIndented(below: item) {
                lines[index].role = .note
                lines[index].text = ([line.text] + line.notes).phrase
            } else {
                item = line
            }
        }
    }

    /// What stands below “Done” is ticked, unless its own box says otherwise.
    mutating func findDone() {
        var isDone = false
        for index in lines.indices {
            let line = lines[index]
            if line.isHeading { isDone = line.text.count > 1 && TextLine.ticks.has(line.text) }
            if isDone, line.role == .item, !line.isBoxed, !line.isChecked {
                lines[index].isChecked = true
            }
        }
    }

    /// “socks: 5” and “5 - socks” are amounts, and so is “socks 5” if most lines end with a number.
    mutating func findAmounts() {
        let isCount = { (text: Text) in 1...99 ~= text.trimmed.integer ?? 0 }
        let all = items
        let heads = all.compactMap { lines[$0].text.cut(atLast: " ") }.filter {
            CellNumber.isAmount($0.tail)
        }
        // Not “box 1”, “box 2”.
        let isHabit =
            heads.count > 2 && 3 * heads.count > 2 * all.count
            && Set(heads.map { $0.head }).count == heads.count
        for index in all where lines[index].text.contains(where: { $0.digit != nil }) {
            if !ItemLine.isSurelyOurs(lines[index].text) { lines[index].readTail() }
            let text = lines[index].text.squeezed
            var parts =
                text.cut(atLast: ":") ?? text.cut(atLast: " - ") ?? text.cut(atLast: "=")
                ?? text.cut(atLast: " — ")
            if let (head, tail) = parts, isCount(head), tail.first?.digit == nil {
                parts = (tail, head)
            }
            guard let (name, count) = parts ?? (isHabit ? text.cut(atLast: " ") : nil),
                isCount(count),
                !ListWords.hasAmount(text), ListWords.hasAmount(name + " x" + count.trimmed)
            else { continue }
            lines[index].text = name + " x" + count.trimmed
        }
    }
}

extension TextLine {
    /// “Dairy: milk, eggs”, “hat; map; rope”
    package var run: (category: Text?, names: [Text])? {
        let parts = text.split("; ").compactMap { $0.trimmed.nonEmpty }
        if !isBoxed, parts.count > 2, parts.allSatisfy({ $0.contains("(") == $0.contains(")") }) {
            guard let (label, first) = parts[0].cut(at: ": "), label.count <= 80 else {
                return (nil, parts)
            }
            return (label, [first] + parts.dropFirst())
        }
        guard !isBoxed, let (label, rest) = text.cut(at: ": "), ListWords.isGroup(label),
            !rest.contains("("),
            rest.contains(where: { $0.isLetter }), !CellNumber.isAmount(rest.trimmed)
        else { return nil }
        return (label, rest.split(", ").compactMap { $0.trimmed.nonEmpty })
    }
}
