internal import ItemRules
internal import PlainText

/// The words that join two parts of an ingredient's line.
enum Conjunctions {
    static let and = WordList("recipes.and")
    static let or = WordList("recipes.or")
    static let plus = WordList("recipes.plus")

    static func has(_ word: Text) -> Bool { adds(word) || or.has(word) }

    static func adds(_ word: Text) -> Bool { and.has(word) || plus.has(word) }
}
