package import PlainText

/// Finds categories by the items of a list, and by the catalogue.
extension Aisles {
    /// Gives each draft without a category that of a listed item of the same thing, or else its aisle.
    ///
    /// - Parameter items: those of the list, in its order.
    /// - Parameter languages: those of its items.
    package static func sorting(
        _ drafts: [ItemDraft], among items: [(name: Text, category: Text?)],
        kind: ListKind = .unspecified, languages: [Language] = [],
        elsewhere: (Text) -> Text? = { _ in nil }
    ) -> [ItemDraft] {
        var drafts = drafts
        let unsorted = drafts.indices.filter { drafts[$0].category.isNil }
        let things = unsorted.map { Sameness.thing(drafts[$0].said.name) }
        let listed = categories(of: Set(things), among: items)
        for (index, thing) in zip(unsorted, things) {
            drafts[index].category = listed[thing]?.string
        }
        guard drafts.contains(where: { $0.category.isNil }) else { return drafts }

        var seen: Set<Text> = []
        let used = items.compactMap({ $0.category?.nonEmpty }).filter { seen.insert($0).inserted }
        let spoken = language(of: used)
        var all: [Text?] = []
        for index in unsorted where drafts[index].category.isNil {
            let typist = Language.named(drafts[index].language.words) ?? .typist
            let find = { (name: Text) in
                typist.flatMap { Catalogue.find(name, in: [$0], others: [.english]) }
                    ?? guess(name, spoken, languages)
            }
            let remembered = elsewhere(drafts[index].thing)
            if let remembered, !isHeading(remembered) {
                drafts[index].category = remembered.nonEmpty?.string
                continue
            }
            let good = find(drafts[index].said.name)
            guard let aisle = remembered.flatMap(named) ?? good?.aisle else { continue }
            if all.isEmpty {
                let isForShopping = kind == .shopping || isShopping(items) { find($0) != nil }
                let language = spoken ?? typist ?? good?.language ?? .english
                all = categories(used: used, isShopping: isForShopping, language, kind: kind)
            }
            drafts[index].category = all[aisle]?.string
            if let good { drafts[index].language = good.language.itemTag }
        }
        return drafts
    }

    /// For each thing the category of its last item that has one.
    static func categories(of things: Set<Text>, among items: [Listed]) -> [Text: Text] {
        let initials = Set(things.compactMap({ $0.bytes.first }))
        var found: [Text: Text] = [:]
        for (name, category) in items.reversed() {
            if found.count == things.count { break }
            guard let category = category?.nonEmpty, let first = name.bytes.first else { continue }
            // A thing begins with the letter of its name, which rules most items out at once.
            if 0x61...0x7A ~= first | 0x20, !initials.contains(first | 0x20) { continue }
            let thing = Sameness.thing(ItemDraft(name: name.string).said.name)
            if things.contains(thing), found[thing] == nil { found[thing] = category }
        }
        return found
    }

    /// The language that has most of these as names of aisles, or the first of several.
    private static func language(of categories: [Text]) -> Language? {
        let names = Set(categories.map(Folding.folded))
        let counts = Language.all.map { language in
            names.count { language.aisleNames.numbers[$0] != nil }
        }
        return counts.firstIndex(of: max(1, counts.max() ?? 0)).map { Language.all[$0] }
    }

    /// - Parameter spoken: the list's language. Beside it, others count only if they have the whole name.
    private static func guess(_ name: Text, _ spoken: Language?, _ used: [Language]) -> Catalogue
        .Good?
    {
        let english = Language.english.catalogue
        // An English item on a French list has no language, and its “raisins” are no grapes.
        if spoken?.isBuiltIn == false, let good = english.find(whole: name) { return good }
        if let good = spoken?.catalogue.find(name) ?? english.find(whole: name) { return good }
        // Building a catalogue takes time, so one in another script is not asked.
        let others = (Language.builtIn.dropFirst() + used).filter {
            headings($0)[0].hasArabicLetters == name.hasArabicLetters
        }
        var found = others.compactMap { $0.catalogue.find(whole: name) }
        if found.isEmpty, spoken?.isBuiltIn != true {
            if let good = english.find(name) { return good }
            // Read as Portuguese, a “banana slicer” would be fruit.
            guard english.find(whole: name.words.first ?? "") == nil else { return nil }
            found = others.compactMap { $0.catalogue.find(name) }
        }
        return found.allSatisfy { $0.aisle == found[0].aisle } ? found.first : nil
    }
}
