internal import ItemRules
internal import PlainText

/// A half that is added in words or behind the unit: “two and a half limes”, “1 oignon et demi”, “1 litre 1/2”.
enum HalfAmount {
    private static let oneAndAHalf = WordList("recipes.oneAndAHalf")

    /// The line with the half in its number.
    static func joined(_ line: Text) -> Text {
        guard let (first, rest) = line.cut(at: " ") else { return line }
        if oneAndAHalf.has(first) { return "1½ " + rest }
        // “kilo y medio de tomates”
        if ItemUnit.typed(first) != nil, let name = afterHalf(rest) {
            return ["1½", first, name].phrase
        }
        guard let number = TypedNumber(line) ?? TypedNumber(words: line), number.isCount else {
            return line
        }
        let mixed = Text(number: number.low / Amount.parts) + "½"
        let afterNumber = number.rest.trimmed
        if let name = afterHalf(afterNumber) { return [mixed, name].phrase }
        guard let (word, tail) = afterNumber.cut(at: " ") else { return line }
        let afterFraction = ItemUnit.typed(word) == nil ? nil : tail.after(any: ["1/2 ", "½ "])
        // “1 cup 1/2 inch cubes” has a size.
        let linked = afterFraction.flatMap {
            ItemWords.linking.dropping(from: $0) == nil ? nil : $0
        }
        return (afterHalf(tail) ?? linked).map { [mixed, word, $0].phrase } ?? line
    }

    private static func afterHalf(_ text: Text) -> Text? {
        TypedNumber.andAHalf.dropping(from: text + " ")?.trimmed
    }
}
