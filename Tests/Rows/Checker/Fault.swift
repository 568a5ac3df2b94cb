import ItemRules
import ListCRDT
import PlainText
package import RowLaws

/// A mistake that devices make on purpose, one for each law, to see it found.
package enum Fault: String, CaseIterable, Sendable {
    case addsOnce, ticksAnyAmount, recallsTwice, undoesBlindly, hidesPlainWishes, joinsPlurals
    case keepsTickedCopies, forgetsMoves, splitsRows, remembersGuesses
    case forgetsStart, ticksTwice, leavesNoMark, copiesWithoutRule

    package var law: Law { Law.allCases[Self.allCases.firstIndex(of: self) ?? 0] }

    func drops(_ change: FieldChange) -> Bool {
        switch (self, change) {
        case (.ticksAnyAmount, .add(.amendments, _)), (.recallsTwice, .set(.origin, _)): true
        case (.remembersGuesses, .set(.guessedCategory, _)): true
        case (.forgetsStart, .set(.progress, _)), (.leavesNoMark, .set(.scheduleMark, _)): true
        default: false
        }
    }

    func regrouping(_ rows: [ItemRow]) -> [ItemRow] {
        if self == .splitsRows { return rows.flatMap(\.wishes).compactMap { ItemRow(seen: [$0]) } }
        guard rows.count == 2, rows.allSatisfy({ $0.state == .open }),
            self == .hidesPlainWishes && rows[0].name == rows[1].name
                || self == .joinsPlurals && rows[0].name == rows[1].name + "s"
        else { return rows }
        return ItemRow(seen: rows[0].wishes + rows[1].wishes).map { [$0] } ?? []
    }
}
