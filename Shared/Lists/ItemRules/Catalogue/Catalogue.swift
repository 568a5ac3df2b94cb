package import PlainText

/// Common groceries in one language. Recognises what people write: “cherry tomatoes”, “Bio-Milch”.
/// A wrong guess is worse than none, so it guesses only where it has the word that says what a
/// thing is.
package final class Catalogue: @unchecked Sendable {  // guard: only `init` changes it
    package final class Good: Sendable {
        /// The same in all languages; empty for a good that only one has.
        package let key: Text
        package let name: Text
        /// An emoji; empty if none fits.
        package let picture: Text
        package let aisle: Int
        package let isCommon: Bool
        package let language: Language

        /// The aisles of food and drink come first.
        package var isEdible: Bool {
            !Catalogue.aisles.prefix(aisle + 1).contains { $0.0 == "health-beauty" }
        }

        /// - Parameter marks: as in `goods.json`.
        init(_ key: Text, _ name: Text, marks: Text, aisle: Int, _ language: Language) {
            (self.key, self.name, self.aisle, self.language) = (key, name, aisle, language)
            (picture, isCommon) = (marks.after("*") ?? marks, marks.hasPrefix("*"))
        }
    }

    package struct Name: Sendable {
        package let shown: Text
        /// Folded, with a space before each.
        let words: Text
        package let good: Int
    }

    /// `goods.json`: the aisles in the usual order of a shop, with their goods.
    package static let aisles: [JSON.Member] = JSON(languageFile: LanguageFiles.goods).members ?? []

    package private(set) var goods: [Good] = []
    package private(set) var names: [Name] = []
    private let ignored, prepositions, conjunctions: [Text]
    private let suffixes: [(head: Text, tail: Text)]
    private let shortestStem: Int
    private let isNounFirst: Bool
    // These lead to places in `goods`, or to `mistaken`.
    private var alone: [Text: Int] = [:]
    private var phrases: [Text: Int] = [:]
    private var endings: [Text: Int] = [:]
    private var deciding: [Text: Int] = [:]

    private static let mistaken = -1
    private static let endingBytesMax = 30
    private static let phraseWordsMax = 8

    /// What the first language has that knows it: the typist's, or a built-in one.
    @inline(never) package static func first(_ find: (Catalogue) -> Good?) -> Good? {
        first(in: Language.all.filter { $0 == .typist } + Language.builtIn, find)
    }

    @inline(never) private static func first(in languages: [Language], _ find: (Catalogue) -> Good?)
        -> Good?
    {
        for (index, language) in languages.enumerated()
        where languages.firstIndex(of: language) == index {
            if let good = find(language.catalogue) { return good }
        }
        return nil
    }

    /// The good that a name means on a list in several languages. A whole name goes before a part of one, and
    /// `others` are asked only about whole names.
    package static func find(_ name: Text, in languages: [Language], others: [Language]) -> Good? {
        let words = Folding.words(name)
        return first(in: languages + others) { $0.good($0.look($0.alone, words)) }
            ?? first(in: languages) { $0.find(name) }
    }

    @inline(never) init(_ language: Language) {
        let file = language.groceries
        let words = { (key: Text) in Folding.words(file[key].text ?? "") }
        (ignored, prepositions, conjunctions) = (
            words("ignored"), words("prepositions"), words("conjunctions")
        )
        suffixes = file["suffixes"].phrases.compactMap { $0.cut(at: "/") }
        (shortestStem, isNounFirst) = (
            Int(clamping: file["shortestStem"].integer ?? 3), file["nounFirst"].isTrue
        )

        var stemmed: [(words: Text, sign: Text, good: Int)] = []
        func enter(_ name: Text, _ good: Int) {
            let shown = Self.unsigned(name)
            let (sign, words) = (name.dropLast(shown.count), Folding.words(shown))
            let (exact, stems) = (words.joined(" "), stems(words))
            add(exact, sign, good)
            if stems != exact { stemmed.append((stems, sign, good)) }
            guard good != Self.mistaken, sign != "+" else { return }
            names.append(Name(shown: shown, words: " " + exact, good: good))
        }
        func enterGood(_ key: Text, _ line: Text, marks: Text, aisle: Int) {
            let all = JSON.string(line).names
            guard let first = all.first else { return }
            for name in all { enter(name, goods.count) }
            goods.append(Good(key, Self.unsigned(first), marks: marks, aisle: aisle, language))
        }
        for name in file["notGroceries"].names { enter(name, Self.mistaken) }
        var lines: [Text: Text] = [:]
        for (key, line) in file["goods"].members ?? [] { lines[key] = line.text }
        for (aisle, (aisleKey, shared)) in Self.aisles.enumerated() {
            for (key, marks) in shared.members ?? [] {
                enterGood(key, lines[key] ?? "", marks: marks.text ?? "", aisle: aisle)
            }
            for var line in file["localGoods"][aisleKey].texts {
                let picture = line.pop {
                    0x2000...0x2BFF ~= $0.value || 0xFE0F...0x1FFFF ~= $0.value
                }
                enterGood("", line, marks: picture, aisle: aisle)
            }
        }
        // Stems come second, so that none takes the place of a name: “peppers” are not “pepper”.
        for (words, sign, good) in stemmed { add(words, sign, good) }
    }

    private static func unsigned(_ name: Text) -> Text {
        name.after("-") ?? name.after("=") ?? name.after("+") ?? name
    }

    private func add(_ words: Text, _ sign: Text, _ good: Int) {
        func put(_ table: inout [Text: Int]) { if table[words] == nil { table[words] = good } }
        put(&alone)
        if sign != "=" { put(&phrases) }
        if sign == "-" { put(&endings) }
        if sign == "+" { put(&deciding) }
    }

    /// The good that a name means; nil if that is not certain.
    package func find(_ name: Text) -> Good? {
        let all = Folding.words(Self.unsized(name))
        if let whole = look(alone, all) { return good(whole) }
        for word in all { if let place = deciding[word] { return good(place) } }

        // Several things that are written together are recognised if all are in the same aisle.
        let parts = parts(of: name)
        if parts.count > 1 {
            let found = parts.compactMap { find($0) }
            return found.allSatisfy { $0.aisle == found[0].aisle } ? found.first : nil
        }

        var words: [Text] = []
        for (index, word) in all.enumerated() {
            if index > 0, prepositions.contains(word) { break }
            if !ignored.contains(word) { words.append(word) }
        }
        return good(look(alone, words) ?? phrase(in: words) ?? ending(of: words.last ?? ""))
    }

    /// “bin bags” for “bin bags 30 l”, and “crème” for “crème à 30 %”.
    private static func unsized(_ name: Text) -> Text {
        if name.hasSuffix("%"), let (head, share) = name.cut(atLast: " à "),
            share.first?.digit != nil
        {
            return head
        }
        guard let (head, unit) = name.cut(atLast: " "), head.last?.digit != nil, Amount.isUnit(unit)
        else { return name }
        return head
    }

    /// The good that has just this name, in singular or plural.
    package func find(whole name: Text) -> Good? { good(look(alone, Folding.words(name))) }

    /// The same for names that differ only by case, accents and number.
    package func key(_ name: Text) -> Text { stems(Folding.words(name)) }

    private func good(_ place: Int?) -> Good? {
        place.flatMap { $0 == Self.mistaken ? nil : goods[$0] }
    }

    private func stems(_ words: [Text]) -> Text { words.map(stem).joined(" ") }

    /// The same for the folded singular and plural. It need not be a word.
    private func stem(_ word: Text) -> Text {
        for (ending, replacement) in suffixes {
            if let start = word.before(ending), start.count + replacement.count >= shortestStem {
                return start + replacement
            }
        }
        return word
    }

    private func look(_ table: [Text: Int], _ words: [Text]) -> Int? {
        table[words.joined(" ")] ?? table[stems(words)]
    }

    /// A comma behind a digit separates nothing: “Milch 3,5 %”.
    private func parts(of name: Text) -> [Text] {
        var isBehindDigit = false
        let marked = name.mapped { scalar in
            defer { isBehindDigit = scalar.digit != nil }
            switch scalar {
            case "&", "+", "(", ")", ";": return "/"
            default: return scalar == "," && !isBehindDigit ? "/" : scalar
            }
        }
        let words = marked.replacing("/", with: " / ").words
        return words.map { conjunctions.contains(Folding.folded($0)) ? "/" : $0 }.joined(" ")
            .split("/").compactMap({ $0.trimmed.nonEmpty })
    }

    /// The longest name that has the word which says what the thing is.
    private func phrase(in words: [Text]) -> Int? {
        var count = min(words.count - 1, Self.phraseWordsMax)
        while count > 0 {
            let part = isNounFirst ? words[..<count] : words[(words.count - count)...]
            if let place = look(phrases, Array(part)) { return place }
            count -= 1
        }
        return nil
    }

    /// German writes words together: “Kirschtomaten” are tomatoes. The longest ending counts.
    private func ending(of word: Text) -> Int? {
        var rest = word.dropFirst(max(3, word.count - Self.endingBytesMax))
        while !endings.isEmpty, rest.count >= 3 {
            if let place = look(endings, [rest]) { return place }
            rest = rest.dropFirst()
        }
        return nil
    }
}
