internal import ItemRules
internal import PlainText

/// Makes the name of a scaled ingredient agree with its count: “2 onions, chopped” of “1 onion, chopped”.
enum CountedName {
    /// The name stays as it is unless the catalogue has both forms, and no other word must change with it.
    static func agreeing(
        _ name: Text, with count: Amount, after old: Amount, in language: Language?
    )
        -> Text
    {
        let isPlural = count.high > Amount.parts
        guard count.unit.isEmpty, isPlural != (old.high > Amount.parts) else { return name }
        let clause = name.split(",")[0].split(" (")[0]
        let catalogue = (language ?? .english).catalogue
        let hasAdjectives = clause.words.count > 1
        guard let noun = clause.words.last, !hasAdjectives || language ?? .english == .english,
            !clause.words.contains(where: ItemWords.beforeNoAmount.has),
            !clause.words.contains(where: Conjunctions.has),
            !clause.contains(where: { $0.digit != nil }),
            let plural = catalogue.find(whole: noun)?.name.caseless
        else { return name }
        let singular = Plurals.singular(plural)
        guard singular != plural, noun.caseless == (isPlural ? singular : plural) else {
            return name
        }
        // The first letter keeps its case.
        var word = Text()
        if let initial = noun.first { word.append(initial) }
        guard let ending = (isPlural ? plural : singular).after(word.caseless) else { return name }
        return clause.dropLast(noun.count) + word + ending + name.dropFirst(clause.count)
    }
}
