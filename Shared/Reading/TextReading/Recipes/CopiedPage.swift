internal import ItemRules
internal import PlainText

/// A whole page of a recipe site, copied with its menus. It has no Markdown, so only words and places tell its title.
enum CopiedPage {
    private static let endings = WordList(folding: "recipes.pageEnd")
    private static let steppers: [Text] = ["−", "-", "–", "+"]
    private static let pathSigns: [Text] = [" » ", " > ", " › ", " / "]
    private static let menuLinesMax = 60
    private static let menuWordsMax = 6

    /// Drops the buttons around a number of servings: “−”, “4”, “+”.
    static func withoutSteppers(_ lines: [TracedLine]) -> [TracedLine] {
        func isNumber(_ index: Int) -> Bool {
            lines.indices.contains(index) && lines[index].text.trimmed.integer != nil
        }
        return lines.indices.compactMap { index in
            let isStepper = steppers.contains(lines[index].text.trimmed)
            return isStepper && (isNumber(index - 1) || isNumber(index + 1)) ? nil : lines[index]
        }
    }

    /// The most likely of the lines above the ingredients. Nil if none has any sign of a title.
    static func title(among lines: [RecipeLine]) -> Int? {
        let opening = Array(lines.prefix(menuLinesMax).prefix { !$0.beginsIngredients })
        guard opening.count < lines.count,
            !opening.contains(where: { $0.headingLevel ?? .max < .max })
        else { return nil }
        let points = opening.indices.map { Self.points(at: $0, in: opening, of: lines) }
        guard let best = points.max(), best > 1 else { return nil }
        return points.firstIndex(of: best)
    }

    /// Where other recipes or the comments begin, below the method.
    static func end(of lines: [RecipeLine]) -> Int? {
        guard let ingredients = lines.lastIndex(where: { $0.beginsIngredients }) else { return nil }
        let belowMethod = lines[ingredients...].drop { !$0.beginsMethod }
        return belowMethod.firstIndex { endings.has($0.words.phrase) }
    }

    /// Whether a line above the title is an entry of a menu.
    static func isOfMenu(_ line: RecipeLine) -> Bool {
        line.wordCount <= menuWordsMax && !line.isSentence || isPath(line)
    }

    /// “Home » Dinner » Chicken”
    private static func isPath(_ line: RecipeLine) -> Bool {
        pathSigns.contains(where: line.text.contains)
    }

    private static func points(at index: Int, in opening: [RecipeLine], of all: [RecipeLine]) -> Int
    {
        let line = opening[index]
        guard line.mayBeName, !line.isSentence, !line.hasNumber, !isPath(line) else { return 0 }
        let next = index + 1 < opening.count ? opening[index + 1] : nil
        let signs = [
            line.wordCount > 1, line.mentionsGrocery,
            all.prefix(2 * menuLinesMax).count { $0.text == line.text } > 1,
            index > 0 && isPath(opening[index - 1]),
            // An author, a rating or a time
            next.map { $0.isAside || $0.text.contains { $0.digit != nil } } == true,
        ]
        return signs.count { $0 }
    }
}
