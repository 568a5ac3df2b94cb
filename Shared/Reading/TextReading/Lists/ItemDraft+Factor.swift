internal import ItemRules
package import PlainText

extension ItemDraft {
    /// Of two amounts the factor at the end counts: “3 port hub (x2)”.
    package mutating func preferFactor(in line: Text) {
        guard let (head, last) = line.squeezed.cut(atLast: " "), Self.isFactor(last),
            Text(name).hasSuffix(" " + last), said.amount != nil,
            let amount = ItemDraft(line: "it " + last).said.amount
        else { return }
        say(head.trimming { [" ", ",", "-", ":"].contains($0) }, amount)
    }

    /// “x2”, “(3×)”, but not the “X3” of a model.
    private static func isFactor(_ word: Text) -> Bool {
        let bare = word.trimming { ["(", ")", "[", "]", ","].contains($0) }.replacing(
            "×", with: "x")
        return 1...99 ~= (bare.after("x") ?? bare.before("x"))?.integer ?? 0
    }
}
