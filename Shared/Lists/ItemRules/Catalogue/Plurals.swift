package import PlainText

/// The singulars of the catalogue's goods, in all languages at once. They have a small table of
/// their own, because every client needs it for every row, and `files.wasm` has no catalogue.
package struct Plurals: Sendable {
    /// Singulars by their plurals, of one word or two.
    package private(set) var anywhere: [Text: Text] = [:]
    /// They count only as a whole name: “dates”, but not “check the dates”.
    package private(set) var alone: [Text: Text] = [:]
    /// They also end longer words.
    private var endings: [(Text, Text)] = []

    package static let goods = Plurals(StoredWords.all("plurals"))
    private static let agreeing = Plurals(StoredWords.all("pluralAdjectives"))
    private static let describing = Set(StoredWords.all("prepositions").caseless.words)

    /// The first form for each form of a whole name: “jajko” for “jajek”.
    package static let forms: [Text: Text] = {
        var first: [Text: Text] = [:]
        for line in StoredWords.all("forms").caseless.lines {
            let forms = line.split("|")
            for form in forms { first[form] = forms[0] }
        }
        return first
    }()

    private init(_ table: Text) {
        var ending: (head: Text, tail: Text) = ("", "")
        for word in table.words {
            let entry = word.caseless
            if let next = entry.cut(at: "/") {
                ending = next
                continue
            }
            let stem = (entry.after("=") ?? entry.after("-") ?? entry).replacing("_", with: " ")
            let (one, plural) = stem.cut(at: "|") ?? (stem + ending.head, stem + ending.tail)
            if entry.hasPrefix("=") { alone[plural] = one } else { anywhere[plural] = one }
            if entry.hasPrefix("-") { endings.append((plural, one)) }
        }
    }

    /// A caseless name with its goods in the singular, and single spaces. What only describes
    /// stays: “bowl for olives”.
    package static func singular(_ name: Text) -> Text {
        var words = name.words
        if words.count <= 4, let first = forms[words.joined(" ")] { words = first.words }
        if words.count == 1, let one = goods.alone[words[0]] { return one }
        var isPlural = false
        for index in words.indices {
            let word = words[index]
            if index > 0, describing.contains(word) { break }
            var one = goods.anywhere[word] ?? goods.compound(word)
            if one == nil, index > 0, word.hasSuffix("s") {
                let before = words[index - 1] + " "
                one = goods.anywhere[before + word]?.after(before)
                if one == nil, isPlural { one = agreeing.anywhere[word] }
            }
            if let one { (words[index], isPlural) = (one, true) }
        }
        return words.joined(" ")
    }

    private func compound(_ word: Text) -> Text? {
        guard word.count >= 8, let last = word.bytes.last else { return nil }
        for (plural, one) in endings where plural.bytes.last == last {
            if let start = word.before(plural), start.count >= 3 { return start + one }
        }
        return nil
    }
}
