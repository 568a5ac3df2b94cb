internal import ItemRules
internal import ListCRDT
internal import PlainText

/// The amounts that follow the first in an ingredient's line, and what each means.
/// Cooking scales all of them, and shopping buys those that the first does not cover.
struct FurtherAmounts {
    enum Meaning {
        /// “2 eggs, plus 1 for brushing”
        case more
        /// “2 eggs + 1 yolk”, “1 leek, 2 carrots”
        case otherThing
        /// “3 tbsp butter or 2 tbsp oil”, and all that follows it
        case alternative
        /// “2 lemons, 1 juiced and 1 sliced”, “2 cups flour, 250 g”
        case partOfFirst
        /// “1 stock cube in 500 ml water”, “2 onions, about 300 g”
        case remark
        /// It is added, but to what is not known.
        case unclear
    }

    /// “, plus 1 for brushing”
    private struct Clause {
        let joint: Text
        /// As written, from the number on.
        var text: Text
        let amount: Amount
        /// Without the amount.
        var name: Text
        let meaning: Meaning

        func words(scaledBy scale: (Amount) -> Amount) -> Text {
            guard let leading = LeadingAmount(text) else { return joint + " " + text }
            let rest = BracketedAmounts(name: leading.rest, first: amount).scaled(by: scale)
            return joint + " " + leading.words(for: scale(leading.amount)) + rest
        }
    }

    private enum Joint {
        case pause, and, plus, or, preposition

        init?(_ text: Text) {
            let word = text.words.last ?? ""
            if word == "+" || Conjunctions.plus.has(word) {
                self = .plus
            } else if Conjunctions.and.has(word) {
                self = .and
            } else if Conjunctions.or.has(word) {
                self = .or
            } else if word == "-" || word.last.map(FurtherAmounts.isPunctuation) == true {
                self = .pause
            } else if ItemWords.beforeNoAmount.has(word)
                || AmountSpelling.approximately.has(Folding.words(word).phrase)
            {
                self = .preposition
            } else {
                return nil
            }
        }
    }

    /// A longer line is a paragraph.
    private static let wordsMax = 40

    private let line: ItemDraft
    /// Up to the first clause.
    private(set) var name: Text
    private var clauses: [Clause] = []

    init(in line: ItemDraft) {
        self.line = line
        name = line.said.name
        guard let first = line.said.amount, name.contains(" "), name.words.count <= Self.wordsMax
        else { return }
        line.inItsLanguage {
            let parts = Self.parts(of: name.words)
            name = parts[0].text
            for part in parts.dropFirst() { add(part.text, after: part.joint, first: first) }
        }
    }

    /// The line's name, with these amounts and those in its brackets scaled.
    func name(scaledBy scale: (Amount) -> Amount) -> Text {
        guard let first = line.said.amount else { return name }
        return line.inItsLanguage {
            BracketedAmounts(name: name, first: first).scaled(by: scale)
                + clauses.map { $0.words(scaledBy: scale) }.joined("")
        }
    }

    /// One line for each thing to buy, or two if its amounts cannot be added up.
    var things: [ItemDraft] {
        guard !clauses.isEmpty, let first = line.said.amount else { return [line] }
        var things = [(name: name, amount: first)]
        for clause in clauses {
            let last = things.count - 1
            switch clause.meaning {
            case .partOfFirst: break
            case .alternative, .remark, .unclear:
                things[last].name += clause.joint + " " + clause.text
            case .otherThing: things.append((clause.name, clause.amount))
            case .more:
                if let sum = CompoundAmount.sum(things[last].amount, clause.amount) {
                    things[last].amount = sum
                } else {
                    things.append((things[last].name, clause.amount))
                }
            }
        }
        return things.enumerated().map { place, thing in
            var draft = line
            draft.say(thing.name, thing.amount)
            if place > 0 { draft.note = nil }
            return draft
        }
    }

    /// Cuts before each joint that a number follows, but not within brackets or “1 and 1/2”.
    private static func parts(of words: [Text]) -> [(joint: Text, text: Text)] {
        var parts: [(joint: Text, text: Text)] = [("", "")]
        var start = 0
        var depth = 0
        for index in words.indices {
            let isInBrackets = depth > 0
            depth += words[index].split("(").count - words[index].split(")").count
            guard index > start, !isInBrackets, TypedNumber(words[index]) != nil,
                Joint(words[index - 1]) != nil
            else { continue }
            let before = Array(words[start..<index]).phrase
            let isWord = before.last.map(isPunctuation) != true
            let withoutWord = isWord ? Array(words[start..<(index - 1)]).phrase : before
            let text = withoutWord.trimming(isPunctuation)
            let continuesNumber = TypedNumber(text.words.last ?? "")?.rest.isEmpty == true
            guard !(isWord && continuesNumber) else { continue }
            parts[parts.count - 1].text = text
            parts.append((before.dropFirst(text.count), ""))
            start = index
        }
        parts[parts.count - 1].text = Array(words[start...]).phrase
        return parts
    }

    private static func isPunctuation(_ scalar: Unicode.Scalar) -> Bool {
        [",", ";", ":"].contains(scalar)
    }

    /// A number that is a size or a time stays in the text before it.
    private mutating func add(_ text: Text, after joint: Text, first: Amount) {
        if let (amount, rest) = Self.amount(in: text),
            let meaning = meaning(of: amount, rest, after: joint, first: first)
        {
            clauses.append(
                Clause(joint: joint, text: text, amount: amount, name: rest, meaning: meaning))
        } else if let last = clauses.indices.last {
            clauses[last].text += joint + " " + text
            clauses[last].name = (clauses[last].name + joint + " " + text).trimmed
        } else {
            name += joint + " " + text
        }
    }

    private static func amount(in text: Text) -> (Amount, rest: Text)? {
        if let typed = TypedItem(text), !typed.name.hasPrefix(text.words[0]) {
            let isLength = ItemUnit.named(typed.amount.unit)?.dimension == "cm"
            return isLength ? nil : (typed.amount, typed.name)
        }
        // “1 for brushing”
        if let count = TypedNumber(text), let purpose = count.rest.after(" "),
            RecipeLine.partOpenings.has(purpose.words.first ?? "")
        {
            return (Amount(count, nil), purpose)
        }
        guard let written = WrittenAmount(text), !written.isLength else { return nil }
        let remarks = written.remarks.map { "(" + $0 + ")" }
        return (written.amount, (remarks + [written.rest]).phrase)
    }

    /// Nil if it is no amount of anything, such as a size.
    private func meaning(of amount: Amount, _ rest: Text, after joint: Text, first: Amount)
        -> Meaning?
    {
        let kind = Joint(joint)
        let meanings = clauses.map { $0.meaning }
        let words = ClauseWords(rest, after: name)
        guard !AmountForEach.isSaid(in: rest) else { return nil }
        if kind == .preposition {
            return isRemark(amount, words, after: joint, first: first) ? .remark : nil
        }
        if kind == .or || meanings.contains(.alternative) {
            return kind == .pause ? nil : .alternative
        }
        // “miso, or else: 1 tbsp yeast”
        if joint == ":", words.nameOtherFood { return .alternative }
        // “2 eggs: 1 whole plus 1 yolk”
        let sharesOut =
            (clauses.first?.joint ?? joint) == ":" || meanings.last == .partOfFirst && kind != .plus
        let isPart = Self.isPart(amount, of: first)
        if sharesOut { return isPart || words.nameFood ? .partOfFirst : nil }
        guard kind == .pause else {
            // “1 red and 1 yellow pepper”
            let sharesNoun = kind == .and && !RecipeLine(name).mentionsGrocery
            if words.nameFood { return sharesNoun ? .unclear : .otherThing }
            let isBareCount = amount.unit.isEmpty && !ItemUnit(stored: first.unit).isBoughtWhole
            // “22 g salt, 1 tbsp + 1 tsp”
            if meanings.last == .partOfFirst, clauses.last?.name.isEmpty == true {
                return .partOfFirst
            }
            return words.areOfSameThing && !isBareCount ? .more : .unclear
        }
        if words.nameOtherFood || meanings.last == .otherThing && !words.areOfSameThing {
            return .otherThing
        }
        if words.nameFood { return words.nameFruitPart ? .partOfFirst : .unclear }
        return isPart ? .partOfFirst : nil
    }

    private func isRemark(_ amount: Amount, _ words: ClauseWords, after joint: Text, first: Amount)
        -> Bool
    {
        guard !amount.unit.isEmpty else { return false }
        let isRough = AmountSpelling.approximately.has(Folding.words(joint).phrase)
        let isOfAll =
            Self.isPart(amount, of: first)
            || first.unit.isEmpty && BracketedAmounts.isWeighedTogether(name)
        return isRough ? isOfAll : words.nameFood && ItemUnit(stored: amount.unit).kind != .package
    }

    /// After a count, a weight is the size of each: “2 steaks, 200 g”.
    private static func isPart(_ amount: Amount, of first: Amount) -> Bool {
        guard ItemUnit(stored: first.unit).isBoughtWhole else { return !amount.unit.isEmpty }
        let isSameUnit = ItemUnit(stored: amount.unit).counts(as: ItemUnit(stored: first.unit))
        return isSameUnit && amount.high < first.high
    }
}
