/// Words that are found whatever their case and accents.
package struct Vocabulary: Sendable, ExpressibleByStringLiteral {
    private var ranks: [Text: Int] = [:]

    /// Spaces and line ends separate the words. An underscore is a space within one.
    @inline(never) package init(stringLiteral words: StaticString) {
        for word in Text(stringLiteral: words).words {
            let key = word.replacing("_", with: " ").folded
            if ranks[key] == nil { ranks[key] = ranks.count }
        }
    }

    @inline(never) package func has(_ word: Text) -> Bool { rank(word) != nil }

    /// How many words come before it.
    @inline(never) package func rank(_ word: Text) -> Int? {
        word.count > 100 ? nil : ranks[word.folded]
    }
}
