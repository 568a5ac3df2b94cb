internal import ItemRules
package import PlainText

/// The words by which titles, headings, sums and remarks are told from items.
package enum ListWords {
    private static let titles = WordList(imports: "titles.whole")
    private static let firstWords = WordList(imports: "titles.firstWords")
    private static let kindsOfLists: Vocabulary = "shopping grocery packing todo do task gear wish"
    private static let endings = WordList(imports: "titles.endings")
    private static let articles = WordList(imports: "titles.articles")
    private static let categories = WordList(imports: "headings.categories")
    private static let linking = WordList(imports: "headings.besideCategories")
    private static let shops = WordList(imports: "headings.shops")
    private static let remarks = WordList(imports: "headings.remarks")
    private static let nothing = WordList(imports: "lines.nothing")
    private static let totals = WordList(imports: "lines.total")
    private static let besideTotals = WordList(imports: "lines.besideTotal")

    /// The words without the numbers, signs and emoji between them.
    package static func words(_ text: Text) -> [Text] {
        text.mapped { $0.isLetter && !isPicture($0) ? $0 : " " }.words
    }

    private static func isPicture(_ scalar: Unicode.Scalar) -> Bool {
        0x2600...0x2BFF ~= scalar.value || scalar.value == 0xFE0F || scalar.value >= 0x1F000
    }

    /// “Packing list for Oslo”, “Einkaufszettel”, but not “make a list”.
    package static func isTitle(_ text: Text) -> Bool {
        let all = words(text.folded)
        guard all.count <= 10, all.count < 5 || text.last != ".", !text.contains(" | ") else {
            return false
        }
        for (index, word) in all.enumerated() {
            if index > 0, articles.has(word) { return false }
            let isNoun =
                index == all.count - 1 || all[index + 1] == "of"
                || index > 0 && kindsOfLists.has(all[index - 1])
            if word == "list" && isNoun
                || endings.hasEnding(of: word)
                || index < 2 && firstWords.has(word)
            {
                return true
            }
        }
        return titles.has(all.phrase) || text.folded.hasPrefix("title: ")
    }

    /// “Fruit & veg”, “frozen foods”
    package static func isCategory(_ text: Text) -> Bool {
        let all = words(text).filter { !linking.has($0) }
        let isPair = all.count == 2 && (text.words.count > 2 || text.contains("/"))
        return all.count == 1 || isPair ? all.allSatisfy(categories.has) : false
    }

    /// Whether people group items by it.
    package static func isGroup(_ text: Text) -> Bool { isCategory(text) || shops.has(text) }

    /// “Grand total: $12”, but not “Total yoghurt”.
    package static func isTotal(_ text: Text) -> Bool {
        totals.has(words(text.cut(at: ":")?.head ?? text).filter { !besideTotals.has($0) }.phrase)
    }

    /// Whether it says that a category is empty.
    static func isNothing(_ text: Text) -> Bool { nothing.has(words(text).phrase) }

    /// Whether a heading stands above advice, and not above items.
    static func announcesRemarks(_ text: Text) -> Bool { remarks.has(words(text).last ?? "") }

    static func hasAmount(_ text: Text) -> Bool { ItemDraft(line: text).said.amount != nil }

    static func isSentence(_ text: Text) -> Bool {
        guard text.split("; ").count < 3 else { return false }
        let count = (text.cut(at: " (")?.head ?? text).words.count
        if text.contains("。") || text.count > 80 && text.words.count > 16 { return true }
        return (count > 6 || count > 2 && (text.last == "." || text.last == "!"))
            && !hasAmount(text)
    }

    /// In capitals, and longer than “USB”.
    package static func isShouted(_ text: Text) -> Bool {
        text.bytes.count { 0x41...0x5A ~= $0 } > 3 && !text.bytes.contains { 0x61...0x7A ~= $0 }
    }

    package static func isCapitalised(_ text: Text) -> Bool { 0x41...0x5A ~= text.bytes.first ?? 0 }
}
