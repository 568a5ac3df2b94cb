internal import ItemRules
internal import PlainText

/// Looks at what is left in the name of a hand-made item once its amount is read.
extension ItemDraft {
    private static let marks: [Text] = ["[]", "[ ]", "[x]", "[X]", "☐", "☑", "✓", "✔", "✅"]

    /// They count like units, but rows do not know them: “2 sets pyjamas”.
    private static let otherUnits: Vocabulary =
        "set sets change changes day days night nights wk wks week weeks month months degrees"

    /// Whether the name has a box or another amount, or the amount may belong to the name.
    var isInDoubt: Bool {
        let (name, amount) = said
        if Self.marks.contains(where: name.contains) { return true }
        let words = name.words
        if amount?.unit.isEmpty == true, words.count > 1, Self.otherUnits.has(words[0]) {
            return true
        }
        // “4 CH relay”, but not “4 AA cells”.
        if target ?? 0 > 1, unit == nil, words.count > 1, words[0].count > 1, name.last != "s",
            words[0].bytes.allSatisfy({ 0x41...0x5A ~= $0 }), !ListWords.isShouted(name)
        {
            return true
        }
        guard name.contains(where: { $0.digit != nil }) else { return false }
        // A measure at the end is a size, as in “2 tins beans (400 g)”.
        if amount != nil, ItemDraft(line: name).said.amount?.unit.isEmpty == true { return true }
        return words.indices.contains { index in
            let (word, above) = (words[index], index > 0 ? words[index - 1] : "")
            guard !Self.isFactor(word.folded) else { return true }
            guard word.first?.digit != nil else { return false }
            if amount != nil { return above.last == "," || ["and", "&", "+"].contains(above) }
            if [",", ";", ":", "-"].contains(above.last) { return true }
            // Not “bags 30 l”, “box 2” or “call at 10:30”.
            let rest = Array(words[index...].prefix(3)).phrase
            return rest.contains { $0.isLetter } ? !CellNumber.isAmount(rest) : above.last == "s"
        }
    }

    /// Of two amounts the factor at the end counts: “3 port hub (x2)”. Returns whether it did.
    mutating func preferFactor(in line: Text) -> Bool {
        guard let (head, last) = line.squeezed.cut(atLast: " "), Self.isFactor(last),
            Text(name).hasSuffix(" " + last), said.amount != nil,
            let amount = ItemDraft(line: "it " + last).said.amount
        else { return false }
        say(head.trimming { [" ", ",", "-", ":"].contains($0) }, amount)
        return true
    }

    /// “x2”, “(3×)”, but not the “X3” of a model.
    private static func isFactor(_ word: Text) -> Bool {
        let bare = word.trimming { ["(", ")", "[", "]", ","].contains($0) }.replacing(
            "×", with: "x")
        return 1...99 ~= (bare.after("x") ?? bare.before("x"))?.integer ?? 0
    }
}
