internal import ItemRules
internal import ListCRDT
internal import PlainText

/// Finds an ingredient's amount wherever it stands: “Onion, 1, sliced”, “Optional: 2 tbsp rum”, “rice (400 g, one packet)”.
/// Only a line that is known to be an ingredient can be read so freely. No word of it is dropped.
enum AmountSearch {
    private static let leadIns = WordList(folding: "recipes.beforeAmount")
    /// A larger number beside a name is its kind: “flour 405”.
    private static let countMax: Int64 = 99
    private static let wordsMax = 12
    private static let bracketsMax = 3

    static func draft(of line: Text) -> ItemDraft? {
        let words = line.words
        var depth = 0
        for index in words.indices.prefix(wordsMax) {
            let isInBrackets = depth > 0
            depth += words[index].split("(").count - words[index].split(")").count
            guard !isInBrackets else { continue }
            let head = Array(words[..<index]).phrase
            let found = WrittenAmount(Array(words[index...]).phrase)
            if let found, let draft = draft(head: head, found) { return draft }
            // A later number would be only a part of the amount. That of “flour 405” is no amount at all.
            let isUnread = index == 0 && TypedNumber(line) != nil
            if isUnread || found?.isInDigits == true && found?.amount.unit.isEmpty == false {
                return nil
            }
        }
        return bracketed(in: line)
    }

    private static func draft(head: Text, _ found: WrittenAmount) -> ItemDraft? {
        let label = head.trimming(isPunctuation)
        let words = Folding.words(label)
        // “For the caramel: 150 g sugar”
        let namesFood = mentionsGrocery(label) && !RecipeLine.partOpenings.has(words.first ?? "")
        let isLeadIn =
            RecipeLine.withoutBrackets(label).isEmpty || leadIns.has(words.phrase)
            || AmountForEach.perPerson.has(words.phrase)
            || words.allSatisfy(qualifiesAmount)
            || words.count == 1 && RecipeLine.verbs.has(words[0]) && !mentionsGrocery(label)
                && mentionsGrocery(found.rest)
            || leadIns.has(words.last ?? "") && leadIns.has(Array(words.dropLast()).phrase)
            || head.hasSuffix(":") && !namesFood && mentionsGrocery(found.rest)
        guard isLeadIn else { return draft(name: label, found, isSeparated: label != head) }
        let name = ItemWords.linking.dropping(from: found.rest) ?? found.rest
        guard name.first?.isLetter == true else { return nil }
        let remark = label.after("(")?.before(")") ?? label
        return draft(name, remarks: [remark] + found.remarks, found.amount)
    }

    /// The amount stands behind the name.
    private static func draft(name: Text, _ found: WrittenAmount, isSeparated: Bool) -> ItemDraft? {
        let last = name.words.last ?? ""
        let continuesPhrase =
            ItemWords.beforeNoAmount.has(last) || ItemWords.endsUnit(last)
            || ItemWords.linking.has(last) || TypedNumber.until.has(last)
        let isInstruction = RecipeLine(name).beginsWithVerb && !mentionsGrocery(name)
        guard isSeparated || !continuesPhrase && !found.isLength && !isInstruction else {
            return nil
        }
        if found.amount.unit.isEmpty {
            let endsThere = found.rest.first?.isLetter != true || !found.remarks.isEmpty
            let isClear = isSeparated || endsThere
            guard found.isInDigits, isClear, found.amount.high <= countMax * Amount.parts else {
                return nil
            }
        }
        let rest = found.rest.trimming(isPunctuation)
        let joint: Text = rest.isEmpty ? "" : rest.first == "(" || rest.first == "+" ? " " : ", "
        return draft(name + joint + rest, remarks: found.remarks, found.amount)
    }

    /// Without a unit, the number may be anything: “shrimp (2 per roll)”.
    private static func bracketed(in line: Text) -> ItemDraft? {
        // “(250 g chicken)” is optional.
        if let inside = line.after("(")?.before(")"), !inside.contains("("),
            let found = WrittenAmount(inside)
        {
            let name = ItemWords.linking.dropping(from: found.rest) ?? found.rest
            return draft("(" + name + ")", remarks: found.remarks, found.amount)
        }
        var before = Text()
        var rest = line
        for _ in 0..<bracketsMax {
            guard let (head, tail) = rest.cut(at: "("), let (inside, after) = tail.cut(at: ")")
            else { break }
            before += head
            guard !before.isEmpty, Recipe.firstNumber(in: before) == nil else { return nil }
            if let found = WrittenAmount(inside) { return draft(before, bracketed: found, after) }
            // “thyme (dried, 2 tsp)”
            if let (remark, tail) = inside.replacing(";", with: ",").cut(atLast: ", "),
                Recipe.measure(tail) != nil,
                let found = WrittenAmount(tail), Recipe.firstNumber(in: remark) == nil
            {
                return draft(before + "(" + remark + ")", bracketed: found, after)
            }
            before += "(" + inside + ")"
            rest = after
        }
        return nil
    }

    private static func draft(_ head: Text, bracketed found: WrittenAmount, _ after: Text)
        -> ItemDraft?
    {
        guard !found.isLength else { return nil }
        // “eggs (3 eggs)”
        let repeatsName = Folding.words(found.rest) == Folding.words(head)
        if repeatsName { return draft((head.trimmed + after).trimmed, remarks: [], found.amount) }
        let isShare = AmountForEach.per.has(Folding.words(found.rest).first ?? "")
        // “egg wash (1 egg beaten with water)” has no amount of its own.
        let isShort = found.rest.words.count <= 2 || found.rest.first?.isLetter != true
        let isFew = found.amount.high <= countMax * Amount.parts
        let isCounted = found.isInDigits && isFew && !isShare && (isShort || !found.remarks.isEmpty)
        guard isCounted || !found.amount.unit.isEmpty else { return nil }
        let remarks = found.remarks + [found.rest.trimming(isPunctuation)]
        return draft((head.trimmed + after).trimmed, remarks: remarks, found.amount)
    }

    private static func draft(_ name: Text, remarks: [Text], _ amount: Amount) -> ItemDraft? {
        let remark = remarks.filter { !$0.isEmpty }.joined(", ")
        var draft = ItemDraft(name: "")
        draft.say(remark.isEmpty ? name : name + " (" + remark + ")", amount)
        guard name.contains(where: { $0.isLetter }) else { return nil }
        if draft.said.amount?.words == amount.words { return draft }
        guard !amount.unit.isEmpty, ItemUnit.named(amount.unit) == nil else { return nil }
        // A fraction stays in the name, where a language's own unit is not found again.
        let count = Amount(low: amount.low, high: amount.high, unit: "")
        return self.draft(amount.unit + " " + name, remarks: remarks, count)
    }

    private static func isPunctuation(_ scalar: Unicode.Scalar) -> Bool {
        scalar.isSpace || [",", ";", ":", "-", "–", "—", "=", ">", "→"].contains(scalar)
    }

    private static func qualifiesAmount(_ word: Text) -> Bool {
        ItemWords.sizes.has(word) || leadIns.has(word)
    }

    private static func mentionsGrocery(_ text: Text) -> Bool { RecipeLine(text).mentionsGrocery }
}
