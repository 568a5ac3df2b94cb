/// Words that are found whatever their case and accents.
package struct Vocabulary: Sendable, ExpressibleByStringLiteral {
    private var ranks: [Text: Int] = [:]

    /// Spaces and line ends separate the words. An underscore is a space within one.
    @inline(never) package init(_ words: Text) {
        for word in words.words { add(word.replacing("_", with: " "), rank: ranks.count) }
    }

    package init(stringLiteral words: StaticString) { self.init(Text(stringLiteral: words)) }

    /// A word keeps its first rank.
    @inline(never) package mutating func add(_ word: Text, rank: Int) {
        let key = word.folded
        if ranks[key] == nil { ranks[key] = rank }
    }

    @inline(never) package func has(_ word: Text) -> Bool { rank(word) != nil }

    /// How many words come before it, unless it was added with another rank.
    @inline(never) package func rank(_ word: Text) -> Int? {
        word.count > 100 ? nil : ranks[word.folded]
    }
}
