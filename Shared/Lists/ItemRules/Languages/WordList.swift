package import PlainText

/// The words under one key of `words.json` or `imports.json`, in the built-in languages and the typist's.
package final class WordList: Sendable {
    private static let wordsFiles = Language.builtIn.map { $0.words }
    private static let importsFiles = Language.builtIn.map { $0.imports }

    static let misspelledBytesMin = 9

    private let key: Text
    let builtIn: WordTable
    private let tables: @Sendable (TypingWords) -> WordTables

    @inline(never) package init(_ key: Text) {
        (self.key, builtIn, tables) = (key, WordTable(Self.values(of: key)), { $0.words })
    }

    /// For words that are looked up without their accents.
    @inline(never) package init(folding key: Text) {
        self.key = key
        builtIn = WordTable(Self.values(of: key), addsPlainSpellings: true)
        tables = { $0.words }
    }

    @inline(never) package init(imports key: Text) {
        (self.key, builtIn, tables) = (
            key, WordTable(Self.importsFiles.map { $0[key] }), { $0.imports }
        )
    }

    package static func values(of key: Text) -> [JSON] { wordsFiles.map { $0[key] } }

    @inline(never) var typists: WordTable? { Language.typingWords.flatMap { tables($0)[key] } }
    @inline(never) private var words: [Text] {
        typists.map { $0.words + builtIn.words } ?? builtIn.words
    }

    @inline(never) package func has(_ word: Text) -> Bool { rank(word) != nil }

    /// Also if a long word has one letter more, less or different, as “Ingrediants” has.
    @inline(never) package func hasSimilar(to word: Text) -> Bool {
        if has(word) { return true }
        guard word.count >= Self.misspelledBytesMin else { return false }
        return words.contains { Self.differsByOneLetter(Folding.folded($0), word) }
    }

    static func differsByOneLetter(_ one: Text, _ other: Text) -> Bool {
        guard abs(one.count - other.count) <= 1 else { return false }
        let sameAtStart = zip(one.bytes, other.bytes).prefix { $0 == $1 }.count { _ in true }
        let sameAtEnd = zip(one.bytes.reversed(), other.bytes.reversed()).prefix { $0 == $1 }.count
        { _ in true }
        return sameAtStart + sameAtEnd >= max(one.count, other.count) - 1
    }

    /// Earlier words have a lower rank.
    @inline(never) package func rank(_ word: Text) -> Int? {
        typists?.ranks.rank(word) ?? builtIn.ranks.rank(word)
    }

    /// Which string of an array has the word, such as 0 for “January”.
    @inline(never) package func index(of word: Text) -> Int? {
        rank(word).map { $0 / WordTable.stringWordsMax }
    }

    @inline(never) package func hasEnding(of word: Text) -> Bool {
        words.contains(where: word.hasSuffix)
    }

    /// The text without the first listed word with which it begins. Case counts. “d'” and “~” need no space.
    @inline(never) package func dropping(from text: Text) -> Text? {
        for word in words {
            guard let rest = text.after(word) else { continue }
            if word.last == "'" || word.last == "’" || word == "~" {
                return rest.after(word == "~" ? "" : " ") ?? rest
            }
            if rest.first == " " { return rest.dropFirst() }
        }
        return nil
    }
}

final class WordTable: Sendable {
    static let stringWordsMax = 10_000

    let words: [Text]
    let ranks: Vocabulary

    /// - Parameter values: a string or an array of strings from each language.
    @inline(never) init(_ values: [JSON], addsPlainSpellings: Bool = false) {
        var (words, ranks): ([Text], Vocabulary) = ([], "")
        let arrays = values.map { $0.elements ?? [$0] }
        for index in 0..<arrays.reduce(0, { max($0, $1.count) }) {
            for strings in arrays where index < strings.count {
                for word in strings[index].phrases {
                    let rank = index * Self.stringWordsMax + words.count
                    ranks.add(word, rank: rank)
                    if addsPlainSpellings { ranks.add(Folding.folded(word), rank: rank) }
                    // A line's words lose their Arabic article.
                    if addsPlainSpellings, word.hasArabicLetters {
                        ranks.add(Folding.words(word).phrase, rank: rank)
                    }
                    words.append(word)
                }
            }
        }
        (self.words, self.ranks) = (words, ranks)
    }
}

/// The tables of one file.
final class WordTables: Sendable {
    private let keys: [Text]
    private let tables: [WordTable]

    @inline(never) init(_ file: JSON) {
        keys = (file.members ?? []).map { $0.0 }
        tables = keys.map { WordTable([file[$0]], addsPlainSpellings: true) }
    }

    subscript(key: Text) -> WordTable? { keys.firstIndex(of: key).map { tables[$0] } }
}
