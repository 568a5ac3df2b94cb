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
        var replaced = [[RecipeOutline.Entry]](repeating: [], count: source.texts.count + 1)
        var kept: [RecipeOutline.Entry] = []
        for entry in self {
            guard entry.line.numbers.contains(where: isCorrected) else {
                kept.append(entry)
                continue
            }
            for number in entry.line.numbers { replaced[number].append(entry) }
        }
        var entries: [RecipeOutline.Entry] = []
        var rest = kept[...]
        for number in source.numbers where isCorrected(number) || !replaced[number].isEmpty {
            while let next = rest.first, next.line.numbers.first ?? 0 < number {
                entries.append(next)
                rest = rest.dropFirst()
            }
            let before = replaced[number]
            let isWholeLine = before.count == 1 && before[0].line.numbers == [number]
            let line =
                isWholeLine ? before[0].line : RecipeSource.line(source[number], number: number)
            let chosen = isCorrected(number) ? source.chosenLabel(of: number) : nil
            guard let role = chosen == nil ? before.first?.role : chosen?.role, !line.text.isEmpty
            else { continue }
            let part = before.first?.part ?? entries.last?.part ?? .unknown
            entries.append(Element(line: line, role: role, part: part, isChosen: chosen != nil))
        }
        return entries + rest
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
