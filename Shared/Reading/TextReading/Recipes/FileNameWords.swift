internal import ItemRules
internal import PlainText

/// The words of a file's name, which mostly repeat those of its recipe's name.
struct FileNameWords {
    private static let generic: Vocabulary = "index readme main test the and with file untitled"
    private static let stemBytes = 5

    let words: [Text]

    init(_ fileName: Text) {
        let stem = fileName.cut(atLast: ".")?.head ?? fileName
        let letters = stem.mapped { $0.isLetter ? $0 : " " }
        words = Folding.words(letters).filter { word in
            let isLabel = RecipeSource.nameLabels.has(word.before("s") ?? word)
            return word.count > 2 && !Self.generic.has(word) && !isLabel
        }
    }

    /// Whether the line has at least half of the words.
    func isRepeated(by line: RecipeLine) -> Bool {
        !words.isEmpty && 2 * count(in: line) >= words.count
    }

    func isAllIn(_ line: RecipeLine) -> Bool { !words.isEmpty && count(in: line) == words.count }

    /// A name such as “peasoup” has lost its spaces.
    private func count(in line: RecipeLine) -> Int {
        let letters = line.words.joined("")
        return words.count { letters.contains(Text(bytes: $0.bytes.prefix(Self.stemBytes))) }
    }

    /// Whether it seems to name a dish, as “guacamole” does and “notes” does not.
    func namesDish(of lines: [RecipeLine]) -> Bool {
        words.contains(where: RecipeLine.isFood) || lines.contains(where: isRepeated)
    }
}
