internal import ItemRules
internal import ListCRDT
internal import PlainText

/// An amount that holds for each of several things, or for each person.
enum AmountForEach {
    static let words = WordList(folding: "recipes.each")
    static let per = WordList(folding: "recipes.per")
    static let perPerson = WordList(folding: "recipes.perPerson")

    /// Two lines for “1 tsp each salt and pepper”, or the line itself.
    static func things(in line: ItemDraft) -> [ItemDraft] {
        guard let amount = line.said.amount,
            let names = line.inItsLanguage({ withoutEach(line.said.name).flatMap(names) })
        else { return [line] }
        return names.map { name in
            var draft = line
            draft.say(name, amount)
            return draft
        }
    }

    /// “rice” for “100 g rice per person”, and nil for a line that does not say so.
    static func nameIfPerPerson(_ line: ItemDraft) -> Text? {
        line.inItsLanguage {
            let name = line.said.name
            return withoutPerPerson(withSlashesSpelled(name.words)) ?? withoutLastEach(name)
        }
    }

    /// “150 g each”, “2 per roll”, “75 g a head”. Such an amount is the same for any servings.
    static func isSaid(in text: Text) -> Bool {
        let all = Folding.words(text)
        // “for” is in both lists: “1 for brushing”.
        let isShare = all.contains { per.has($0) && !RecipeLine.partOpenings.has($0) }
        return isShare || all.contains(where: words.has) || place(ofPerPersonIn: text.words) != nil
    }

    // MARK: Things

    /// Nil unless the word stands first or last.
    private static func withoutEach(_ name: Text) -> Text? {
        let all = name.words
        let isEach = { (word: Text?) in words.has(Folding.words(word ?? "").phrase) }
        if isEach(all.last) { return Array(all.dropLast()).phrase.trimming { $0 == "," } }
        guard isEach(all.first) else { return nil }
        let rest = Array(all.dropFirst()).phrase
        return ItemWords.linking.dropping(from: rest) ?? rest
    }

    /// Nil unless the text lists foods, and nothing else but how they are prepared.
    private static func names(in text: Text) -> [Text]? {
        let listed = Sameness.bare(text).words.map { Conjunctions.and.has($0) ? "," : $0 }.phrase
        var names = listed.split(",").compactMap { $0.trimmed.nonEmpty }
        guard names.count > 1, let last = names.last, !listed.contains("(") else { return nil }
        // “red and green bell pepper”
        let noun = Array(last.words.dropFirst()).phrase
        for index in names.indices.dropLast() where !isFood(names[index]) {
            guard names[index].words.count == 1 else { return nil }
            names[index] = [names[index], noun].phrase
        }
        return names.allSatisfy(isFood) ? names : nil
    }

    /// In “1 each lemon, zest and juice” there is one thing.
    private static func isFood(_ name: Text) -> Bool {
        !IngredientPart.fruitParts.has(name) && RecipeLine(name).mentionsGrocery
    }

    // MARK: People

    /// “fillet” for “fillet each”. After a comma or a number, the word means something else: “fillets, 150 g each”.
    private static func withoutLastEach(_ name: Text) -> Text? {
        guard let (head, last) = name.cut(atLast: " "), words.has(last), !head.hasSuffix(","),
            Recipe.firstNumber(in: head) == nil, !head.words.contains(where: Conjunctions.has)
        else { return nil }
        return head
    }

    /// “rice per person” for “rice/person”
    private static func withSlashesSpelled(_ words: [Text]) -> [Text] {
        words.flatMap { word -> [Text] in
            guard let (name, whom) = word.cut(at: "/"), RecipeLine.servingWords.has(whom) else {
                return [word]
            }
            return [name, "per", "person"]
        }
    }

    /// In “8 sausages (2 per person)”, the words belong to the second number.
    private static func withoutPerPerson(_ words: [Text]) -> Text? {
        guard let place = place(ofPerPersonIn: words) else { return nil }
        let before = Array(words[..<place.lowerBound]).phrase
        let clause = before.split("(").last?.split(", ").last ?? ""
        let isNumberApart =
            clause != before
            && (Recipe.firstNumber(in: clause) != nil || TypedNumber(words: clause + " x") != nil)
        let hasOwnNumber = isNumberApart || TypedNumber(before.words.last ?? "") != nil
        guard !hasOwnNumber else { return nil }
        let rest = [before, Array(words[place.upperBound...]).phrase].phrase.trimming { $0 == "," }
        let isOpen = rest.split("(").count > rest.split(")").count
        return (isOpen ? rest + ")" : rest).nonEmpty
    }

    private static func place(ofPerPersonIn words: [Text]) -> Range<Int>? {
        for start in words.indices {
            for end in (start + 1)...min(start + 2, words.count) {
                if perPerson.has(Folding.words(Array(words[start..<end]).phrase).phrase) {
                    return start..<end
                }
            }
        }
        return nil
    }
}
