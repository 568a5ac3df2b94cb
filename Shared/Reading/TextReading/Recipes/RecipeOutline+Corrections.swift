internal import PlainText

extension [RecipeOutline.Entry] {
    /// With the labels that the person has chosen. This comes after the guess, so that one choice changes
    /// no other line. Only lines that were joined with a corrected one are read by themselves now.
    ///
    /// - Parameter source: with the labels that the guess has given.
    func corrected(as source: SourceLines) -> [RecipeOutline.Entry] {
        func isCorrected(_ number: Int) -> Bool {
            source.chosenLabel(of: number).map { $0 != source.label(of: number) } ?? false
        }
        // For each line, the index of the entry that it has lost, and how many it has lost.
        var replaced = [Int](repeating: 0, count: source.texts.count + 1)
        var counts = replaced
        var kept: [RecipeOutline.Entry] = []
        for (index, entry) in enumerated() {
            guard entry.line.numbers.contains(where: isCorrected) else {
                kept.append(entry)
                continue
            }
            for number in entry.line.numbers {
                replaced[number] = index
                counts[number] += 1
            }
        }
        var entries: [RecipeOutline.Entry] = []
        var next = 0
        func takeKept(above number: Int) {
            while next < kept.count, kept[next].line.numbers.first ?? 0 < number {
                entries.append(kept[next])
                next += 1
            }
        }
        for number in source.numbers where isCorrected(number) || counts[number] > 0 {
            takeKept(above: number)
            let before = counts[number] > 0 ? self[replaced[number]] : nil
            let isWholeLine = counts[number] == 1 && before?.line.numbers.count == 1
            let line =
                (isWholeLine ? before?.line : nil)
                ?? RecipeSource.line(source[number], number: number)
            let chosen = isCorrected(number) ? source.chosenLabel(of: number) : nil
            guard let role = chosen == nil ? before?.role : chosen?.role, !line.text.isEmpty else {
                continue
            }
            let part = before?.part ?? entries.last?.part ?? .unknown
            entries.append(Element(line: line, role: role, part: part, isChosen: chosen != nil))
        }
        takeKept(above: .max)
        return entries
    }
}

extension LineLabel {
    fileprivate var role: RecipeOutline.Role? {
        switch self {
        case .leftOut: nil
        case .note: .text
        case .heading: .otherHeading
        case .servings: .servings
        case .name: .name
        case .item: .ingredient
        }
    }
}
