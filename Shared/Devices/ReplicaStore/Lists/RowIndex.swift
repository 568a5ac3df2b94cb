internal import ItemRules
internal import ListCRDT
internal import PlainText

/// Finds the rows that people name. A whole name or id costs the same on a list of any length.
struct RowIndex {
    private let shown: [ItemRow]
    private let done: Bool?
    private var byWish: [EntryID: ItemRow] = [:]
    private let names: Set<Text>
    private let byWords: [Text: [ItemRow]]
    /// What a bare name can mean.
    private let named: [(row: ItemRow, thing: Text)]
    private let byThing: [Text: [(row: ItemRow, thing: Text)]]

    /// - Parameter done: which is meant if a thing is both open and done. Nil if the person has to say.
    init(_ rows: [ItemRow], done: Bool?) {
        let fits = { (row: ItemRow) in done == nil || (row.state != .open) == done }
        (shown, self.done, names) = (rows, done, Set(rows.map(\.name)))
        byWords = Dictionary(
            grouping: rows.filter { fits($0) && $0.words != $0.name }, by: \.words.caseless)
        let all = ItemRow.byName(rows).map { (row: $0, thing: Sameness.thing($0.name)) }
        let fitting = Set(all.filter { fits($0.row) }.map(\.thing))
        named = all.filter { fits($0.row) || !fitting.contains($0.thing) }
        byThing = Dictionary(grouping: named, by: \.thing)
        for row in rows { for id in row.ids { byWish[id] = row } }
    }

    /// The id of a row's first wish means the row, that of another one means that wish alone.
    /// A name with its amount, as it is shown, means that row among those of the name. So does “socks #Child”.
    func row(_ text: String, to purpose: NameChoice.Purpose, exactly: Bool) throws -> ItemRow {
        if let id = EntryID(hex: text.lowercased()), let row = byWish[id] {
            return row.id == id ? row : ItemRow(seen: row.wishes.filter { $0.id == id }) ?? row
        }
        if !names.contains(Text(text)) {
            if let spelled = byWords[Text(text).caseless], spelled.count == 1 { return spelled[0] }
            if let (name, section) = Text(text).cut(atLast: " #"),
                case let within = shown.filter({
                    Text($0.details.category ?? "").caseless == section.caseless
                }), !within.isEmpty
            {
                return try RowIndex(within, done: done).row(
                    name.string, to: purpose, exactly: exactly)
            }
        }
        let thing = ItemDraft(name: text).thing
        if let same = byThing[thing], same.count == 1, !exactly || same[0].row.hasWish(named: text)
        {
            return same[0].row
        }
        let candidates = named.map { row, own in
            let section = own == thing && row.listKind.has(.sections) ? row.details.category : nil
            var candidate = NameChoice.Candidate(
                id: row.id, name: row.name.string + (section.map { " #\($0)" } ?? ""))
            if own == thing { candidate.details = row.distinguishingWords }
            return candidate
        }
        let id = try NameChoice.choose(
            text, "item", from: candidates, to: purpose, exactly: exactly)
        return named.first { $0.row.id == id }?.row ?? named[0].row
    }
}

extension ItemRow {
    /// What can tell it from another row of the same name.
    fileprivate var distinguishingWords: [String] {
        let others = [details.note, details.due?.text, state == .open ? nil : "checked"]
        return amounts.map(\.words.string) + others.compactMap { $0 }.filter { !$0.isEmpty }
    }

    /// Whatever the case, but not in another number: “banana” is not “bananas”.
    fileprivate func hasWish(named text: String) -> Bool {
        let names = [name] + wishes.flatMap { [Text($0.draft.name), $0.draft.said.name] }
        return names.contains { $0.caseless == Text(text).caseless }
    }
}
