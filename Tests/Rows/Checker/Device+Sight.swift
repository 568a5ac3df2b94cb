import ListCommands
import ItemRules
import ListCRDT
import PlainText
import RowLaws

extension Thing {
    init(_ name: String) {
        self = name == "pepper" ? .pepper : name == "peppers" ? .peppers : .eggs
    }
}

extension Device {
    typealias Rows = [(list: Int, row: ItemRow)]

    var rows: Rows {
        let editor = editor()
        return (0..<2).flatMap { list in
            let rows = ItemRow.all(
                editor.wishes(in: id(list)), today: today, kind: editor.kind(of: id(list)))
            return (fault?.regrouping(rows) ?? rows).map { (list, $0) }
        }
    }

    var kinds: [Kind] { lists.map { Kind(rawValue: $0.listKind.name ?? "") ?? .none } }

    func sight(of rows: Rows) -> Sight {
        let kinds = kinds
        return rows.map { list, row in
            let state: Line.State =
                row.state == .open ? .open : row.state == .checked ? .done : .resting
            let summed = row.summed
            var whole = Self.line(summed[0].draft, list, state)
            for more in summed.dropFirst().map({ Self.line($0.draft, list, state).amount }) {
                whole.amount = Measure(
                    whole.amount.pieces + more.pieces, spoons: whole.amount.spoons + more.spoons)
            }
            if whole.amount.isMixed || whole.amount.isPlain { whole.taken = 0 }
            func key(_ id: EntryID) -> UInt64 {
                (id.high ^ id.moved(from: self.id(list), to: self.id(0)).low) << 1
            }
            let wishes = row.wishes.map {
                var wish = SeenWish(
                    key: key($0.id) | UInt64(list), identity: key($0.draft.origin ?? $0.id),
                    author: Int($0.author.rawValue >> 32) - 1,
                    Self.line($0.draft, list, state))
                wish.recipe = $0.draft.recipeKey?.string
                return wish
            }
            return SeenRow(whole, wishes, on: kinds[list])
        }
    }

    private static func line(_ draft: ItemDraft, _ list: Int, _ state: Line.State) -> Line {
        var line = Line(Thing(draft.name), on: list)
        let count = Int(draft.target ?? 0)
        line.amount = draft.unit == nil ? Measure(count) : Measure(spoons: count)
        (line.state, line.taken, line.repeats) = (
            state, Int(draft.acquired), draft.repetition != nil
        )
        (line.note, line.due) = (
            draft.note.flatMap { Int($0) }, draft.due.flatMap(dates.firstIndex)
        )
        line.photo = draft.photo.map { Int($0.low) }
        return line
    }
}
