package import PlainText

/// The words of a language that is not built in. They are used for typed text, and never for stored items.
package final class TypingWords: Sendable {
    private static let phraseWordsMax = 4
    /// What the built-in languages say in tasks with other words than English would.
    private static let taskPhrases = synonyms(
        WordList.values(of: "tasks.phrases"), key: Folding.folded)

    let words: WordTables
    /// By `ItemUnit.key` of their spellings.
    let units: [Text: ItemUnit]
    private let synonyms: [Text: Text]
    private let language: Language
    private let cachedImports = Lazy<WordTables>()

    init(_ language: Language) {
        let file = language.words
        var units: [Text: ItemUnit] = [:]
        for (stored, spellings) in file["units"].members ?? [] {
            let unit = ItemUnit(storedAs: stored)
            for word in spellings.phrases {
                for spelling in [word, Folding.folded(word)] {
                    units[ItemUnit.key(spelling)] = unit
                }
            }
        }
        (self.language, self.units, words) = (language, units, WordTables(file))
        synonyms = Self.synonyms([file["dates.synonyms"]], key: Folding.folded)
    }

    var imports: WordTables { cachedImports.value { WordTables(language.imports) } }

    /// The English words for each phrase.
    @inline(never) package static func synonyms(_ objects: [JSON], key: (Text) -> Text) -> [Text:
        Text]
    {
        var all: [Text: Text] = [:]
        for object in objects {
            for (english, others) in object.members ?? [] where !english.trimmed.isEmpty {
                for phrase in others.phrases { all[key(phrase)] = english }
            }
        }
        return all
    }

    /// Translates the typist's words for dates, so that the English grammar reads them. Both results are equally
    /// long: “tous les mardis” gives `["every", "tuesday"]` and `["tous les", "mardis"]`.
    @inline(never) package static func translateDates(in words: [Text]) -> (
        english: [Text], typed: [Text]
    ) {
        Language.typingWords.map { translate(words, by: $0.synonyms) } ?? (words, words)
    }

    package static func translateTask(_ words: [Text]) -> (english: [Text], typed: [Text]) {
        translate(words, by: Language.typingWords?.synonyms ?? taskPhrases)
    }

    @inline(never) private static func translate(_ words: [Text], by synonyms: [Text: Text])
        -> (english: [Text], typed: [Text])
    {
        var (english, typed, index): ([Text], [Text], Int) = ([], [], 0)
        while index < words.count {
            var (phrase, source, translation, length): (Text, Text, Text, Int) = (
                "", words[index], words[index], 1
            )
            for count in 1...min(phraseWordsMax, words.count - index) {
                phrase = [phrase, words[index + count - 1]].phrase
                let bare = [",", ".", ":", "!"].firstResult(phrase.before) ?? phrase
                guard let found = synonyms[Folding.folded(bare)] else { continue }
                (source, translation, length) = (
                    phrase, found + phrase.dropFirst(bare.count), count
                )
            }
            for word in translation.words {
                english.append(word)
                typed.append(source)
                source = ""
            }
            index += length
        }
        return (english, typed)
    }

    @inline(never) package static func translateDates(in text: Text) -> Text {
        Language.typingWords == nil ? text : translateDates(in: text.words).english.phrase
    }
}
