package import PlainText

/// Which category an item gets by itself. Aisles are numbered in the usual order of a shop.
package enum Aisles {
    /// Guesses the categories that the drafts lack. The first of these decides: the category that was
    /// chosen for a listed item of the same thing, that of its product, that of any listed item of the
    /// thing, the one from the person's other lists, and the catalogue.
    ///
    /// - Parameter wishes: at least those for the same things, the first of each category, and the
    ///   `latestMax` last ones.
    /// - Parameter elsewhere: the category of a thing on other lists, or empty if it is to have none.
    package static func sorting(
        _ drafts: [ItemDraft], beside wishes: [Wish], knowing products: Products = Products([]),
        kind: ListKind = .unspecified, elsewhere: (Text) -> Text? = { _ in nil }
    ) -> [ItemDraft] {
        guard kind.has(.products) else { return drafts }
        let unsorted = drafts.indices.filter { drafts[$0].category.isNil }
        let listed = wishes.map { (name: $0.draft.said.name, category: $0.draft.category.words) }
        let chosen = categories(
            of: Set(unsorted.map { drafts[$0].thing }),
            among: zip(listed, wishes).map { ($0.name, $1.draft.chosenCategory) })

        var known = drafts
        for index in unsorted {
            let product = products.named(drafts[index].said.name)
            known[index].category = chosen[drafts[index].thing]?.string ?? product?.details.category
        }
        let tags = wishes.suffix(latestMax).compactMap { $0.draft.language.words }
        let languages = Language.all.filter { $0 != .english && tags.contains($0.code) }
        var sorted = sorting(
            known, among: listed, kind: kind, languages: languages, elsewhere: elsewhere)
        for index in unsorted {
            sorted[index].category = sorted[index].category.words?.string
            sorted[index].isCategoryGuessed = true
        }
        return sorted
    }

    package typealias Listed = (name: Text, category: Text?)

    /// How many of the latest items tell what a list is for.
    package static let latestMax = 200
    private static let strangersMax = 2

    /// Those that a language lacks are in English.
    package static func headings(_ language: Language) -> [Text] { language.aisleNames.headings }

    /// The aisle that a category names, in any language.
    package static func named(_ category: Text) -> Int? {
        let name = Folding.folded(category)
        for language in Language.all {
            if let aisle = language.aisleNames.numbers[name] { return aisle }
        }
        return nil
    }

    /// Whether a category is called as the catalogue calls it, in any language.
    package static func isHeading(_ category: Text) -> Bool { language(ofHeading: category) != nil }

    package static func language(ofHeading category: Text) -> Language? {
        Language.all.first { headings($0).contains(category) }
    }

    /// A list is for shopping unless more of its items are unknown than known. A few unknown ones
    /// do not count yet.
    package static func isShopping(_ items: [Listed], isKnown: (Text) -> Bool) -> Bool {
        var (strangers, left) = (0, min(items.count, latestMax))
        // It stops once the rest cannot change the answer.
        while strangers + left > strangersMax, strangers - left <= strangersMax {
            let (name, category) = items[items.count - left]
            strangers += category.flatMap(named) != nil || isKnown(name) ? -1 : 1
            left -= 1
        }
        return strangers <= strangersMax
    }

    /// The category for each aisle on a list that has the categories `used`: the list's own name for
    /// it, in whichever language, or else its heading. A list without a kind gets no new headings if it is not for
    /// shopping, or if it has categories and none of them is an aisle.
    static func categories(
        used: [Text], isShopping: Bool, _ language: Language, kind: ListKind = .unspecified
    ) -> [Text?] {
        let guesses =
            !kind.has(.guesses)
            || isShopping && (used.isEmpty || used.contains { named($0) != nil })
        var all: [Text?] = headings(language).map { guesses ? $0 : nil }
        for category in used { if let aisle = named(category) { all[aisle] = category } }
        return all
    }

    /// Whether the category is the heading that the catalogue gives the item.
    static func isUsual(_ category: Text, for item: ItemDraft) -> Bool {
        guard let heading = language(ofHeading: category) else { return false }
        let languages = [Language.named(item.language.words) ?? heading, heading, .english]
        return Catalogue.find(item.said.name, in: languages, others: [])?.aisle == named(category)
    }
}

/// A language's `aisles.json`.
final class AisleNames: Sendable {
    let headings: [Text]
    /// By their folded names.
    let numbers: [Text: Int]

    init(_ language: Language) {
        let (file, english) = (language.aisles, Language.english.aisles)
        var (headings, numbers): ([Text], [Text: Int]) = ([], [:])
        for (key, _) in Catalogue.aisles {
            let names = file[key].names
            for name in names { numbers[Folding.folded(name)] = headings.count }
            headings.append(names.first ?? english[key].names.first ?? "")
        }
        (self.headings, self.numbers) = (headings, numbers)
    }
}
