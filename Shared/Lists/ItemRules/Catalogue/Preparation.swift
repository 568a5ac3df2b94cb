package import PlainText

/// What a recipe says to do with a thing at home. Words for how it is sold do not belong here:
/// “canned”, “dried”, “ground”, “cooked”.
package enum Preparation {
    /// Whether a remark behind a name says nothing else.
    package static func isOne(_ remark: Text, of name: Text) -> Bool {
        let words = remark.replacing(",", with: " ").replacing("،", with: " ").words
            .map { $0.before(".") ?? $0 }
        guard words.contains(where: isStep), words.allSatisfy({ isStep($0) || fillers.has($0) })
        else { return false }
        return !(words.contains { has(mincing, $0) } && name.words.contains(where: meats.has))
    }

    /// Whether one of its first words is a preparation, whatever follows: “each cut into 4”.
    package static func begins(_ remark: Text, of name: Text) -> Bool {
        remark.words.prefix(2).contains { isOne($0, of: name) }
    }

    package static func isFiller(_ word: Text) -> Bool { fillers.has(word) }

    package static func isStep(_ word: Text) -> Bool { has(steps, word) || has(mincing, word) }

    /// Portuguese participles are listed in the masculine singular, Arabic ones also without “و”.
    private static func has(_ known: Vocabulary, _ word: Text) -> Bool {
        let word = word.folded
        if let stem = word.before("da") ?? word.before("das") ?? word.before("dos") {
            return known.has(stem + "do")
        }
        let plain = word.after("و") ?? word
        return known.has(plain.before("ه") ?? plain)
    }

    private static let steps = Vocabulary(StoredWords.all("preparations"))

    /// Minced meat is bought as such.
    private static let mincing = Vocabulary(StoredWords.all("minced"))
    private static let meats = Vocabulary(StoredWords.all("meats"))

    private static let fillers = Vocabulary(StoredWords.all("preparationFillers"))
}
