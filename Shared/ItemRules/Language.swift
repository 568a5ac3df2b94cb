package import PlainText

/// The languages of the catalogue, in the order of its columns, and their grammar.
package enum Language: Int, CaseIterable, Sendable {
    case english, portuguese, german, arabic

    package init?(code: Text) {
        let codes: [Text] = ["en", "pt", "de", "ar"]
        self.init(rawValue: codes.firstIndex(of: code) ?? -1)
    }

    /// Whether the word that says what a thing is comes first: “leite magro”, but “skimmed milk”.
    var isHeadFirst: Bool { self == .portuguese || self == .arabic }

    /// What follows these words only describes: “tuna in oil”. Each language has a column.
    static let describing: Text = """
        for in with without from | para com sem | für in mit ohne von vom aus zum zur | مع بدون من
        """

    /// Whether a folded word stands between several things: “bread and milk”.
    func isJoining(_ word: Text) -> Bool {
        switch self {
        case .english: word == "and" || word == "or"
        case .portuguese: word == "e" || word == "ou"
        case .german: word == "und" || word == "oder"
        case .arabic: word == "و" || word == "او"
        }
    }

    /// The same for the folded singular and plural. It need not be a word.
    func stem(_ word: Text) -> Text {
        switch self {
        case .english:
            var stem = word
            if word.count > 1, word.hasSuffix("s"), !word.hasSuffix("ss"), !word.hasSuffix("us") {
                stem = word.without("es", after: "ch sh ss x z o") ?? word.dropLast()
            }
            return stem.before("ie").map { $0 + "y" } ?? stem
        case .portuguese:
            guard word.hasSuffix("s") else { return word }
            if let stem = word.before("oes") ?? word.before("aes") { return stem + "ao" }
            if let stem = word.without("is", after: "a e o u") { return stem + "l" }
            if let stem = word.before("ns") { return stem + "m" }
            return word.without("es", after: "r z") ?? word.dropLast()
        case .german:
            if word.count >= 6, let stem = word.before("en") { return stem }
            guard word.count >= 5 else { return word }
            return word.before("e") ?? word.before("n") ?? word.before("s") ?? word
        case .arabic: return word
        }
    }
}

extension Text {
    /// Nil unless the text has the ending, behind one of the words of `letters`.
    fileprivate func without(_ ending: Text, after letters: Text) -> Text? {
        guard let stem = before(ending) else { return nil }
        return letters.split(" ").contains(where: stem.hasSuffix) ? stem : nil
    }
}
