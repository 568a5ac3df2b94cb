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
            return (fault?.joining(rows) ?? rows).map { (list, $0) }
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
                wish.isForRecipe = $0.draft.recipe != nil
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

    /// Devices up to 0.3.0 take the latest of each field.
    func checkOlderDevices() throws(Violation) {
        for list in lists {
            for (key, entry) in list.entries
            where key.collection == .items && entry.versions.count > 1 {
                var fields = Fields()
                for version in entry.versions { fields.merge(version.fields) }
                let (old, new) = (
                    ItemView(
                        key.id,
                        Entry(versions: [Version(dot: entry.versions[0].dot, fields: fields)])),
                    ItemView(key.id, entry)
                )
                try Law.clientsAgree.require(
                    (old.checked, old.quantity, old.unit) == (new.checked, new.quantity, new.unit),
                    "an older device shows something else")
            }
        }
    }
}
