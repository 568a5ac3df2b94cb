package import ItemRules
package import ListCRDT
package import PlainText

/// Ingredients for a number of servings, from a list or from text.
package struct Recipe: Sendable {
    /// Nil unless a list keeps it.
    package var id: Identifier?
    package var name: Text?
    package var servings: Int64?
    package private(set) var method: [Text] = []
    package var ingredients: [ItemDraft] = []
    /// The text from which it was read, and the number of each ingredient's line.
    package internal(set) var source = SourceLines()
    package internal(set) var lineNumbers: [Int] = []
    /// The ids of steps or ingredients to which a page only refers.
    package internal(set) var missingParts: [Text] = []

    package init(name: Text?) { self.name = name }

    /// The recipe that a list keeps.
    package init(name: Text, servings: Int64?, wishes: [Wish], today: CivilDate) {
        self.name = name
        self.servings = servings
        ingredients = Transfer.afresh(wishes, today: today, kind: .recipe).map { $0.draft }
    }

    package static func isLink(_ text: Text) -> Bool {
        text.after(any: ["https://", "http://"]) != nil && text.words.count == 1
    }

    /// Those of a list that keeps it.
    package var settings: ListSettings {
        ListSettings(
            kind: .recipe, servings: servings, note: method.joined("\n").trimmed.string,
            original: source.keptText.string)
    }

    package mutating func setMethod(introduction: [Text], steps: [Text], remarks: [Text]) {
        setMethod(
            introduction.map { ($0, false) } + steps.map { ($0, true) }
                + remarks.map { ($0, false) })
    }

    /// A method is one text. If it has more than steps and links, numbers tell which lines are the steps.
    mutating func setMethod(_ lines: [(text: Text, isStep: Bool)]) {
        let hasOtherText = lines.contains {
            !$0.isStep && !$0.text.isEmpty && !Self.isLink($0.text)
        }
        let needsNumbers =
            hasOtherText && !lines.contains { $0.isStep && MarkedLine.isNumbered($0.text) }
        var paragraphs: [Text] = []
        var count: Int64 = 0
        for (index, (text, isStep)) in lines.enumerated() {
            let line = MarkedLine(text)
            var written = text
            if needsNumbers, isStep, !Self.isLink(text), !line.text.isEmpty, !line.isHeading {
                count += 1
                written = Text(number: count) + ". " + line.text
            }
            if index > 0, lines[index - 1].isStep == isStep {
                paragraphs[paragraphs.count - 1] += "\n" + written
            } else {
                paragraphs.append(written)
            }
        }
        let filled = paragraphs.compactMap { $0.trimmed.nonEmpty }
        method = filled.joined(hasOtherText ? "\n\n" : "\n").lines
    }

    /// Nil unless the text is a number with a unit.
    static func measure(_ text: Text) -> Amount? {
        Amount(field: text).flatMap { ItemUnit.named($0.unit) == nil ? nil : $0 }
    }

    private static let water = WordList(folding: "recipes.water")
    private static let fromTheTap = WordList(folding: "recipes.tapWater")

    static func isTapWater(_ draft: ItemDraft) -> Bool {
        let words = Folding.words(draft.said.name.split(",")[0].split("(")[0]).filter {
            !fromTheTap.has($0)
        }
        return water.has(words.phrase) && (draft.storedUnit.kind != .package || draft.unit.isBlank)
    }
}

extension ItemDraft {
    /// Within `body`, text is read in the language of this line, or else in the typist's.
    func inItsLanguage<Result>(_ body: () -> Result) -> Result {
        Language.typing(in: Language.named(language.words) ?? .typist, body)
    }
}
