package import ListCRDT
package import PlainText

/// What people do to a row. It reaches the wishes that they saw, and no others.
extension ItemRow {
    /// The row of wishes that somebody saw together, whatever has become of them. Nil for none.
    package init?(seen wishes: [Wish]) {
        guard let first = wishes.first else { return nil }
        self.init(first, named: first.draft.said.name, first.draft.checked ? .checked : .open)
        for wish in wishes.dropFirst() { join(wish, named: wish.draft.said.name) }
    }

    package func each(_ changes: (ItemDraft) -> [FieldChange]) -> [EntryEdit] {
        wishes.map { EntryEdit(id: $0.id, changes: changes($0.draft)) }
            .filter { $0.changes?.isEmpty == false }
    }

    package var removing: [EntryEdit] { wishes.map { EntryEdit(id: $0.id, changes: nil) } }

    /// Counts so many of the row's unit as acquired, or puts them back, wish by wish.
    package func taking(_ count: Int64) -> [EntryEdit] {
        let size = counted.map { ItemUnit(stored: Text($0.unit ?? "")).size }
        let fitting = terms.filter { $0.amount.low % Amount.parts == 0 && $0.unit.size == size }
        guard !fitting.isEmpty else { return takingOfSum(count) }
        var rest = count
        return fitting.enumerated().compactMap { index, term in
            let taken = max(0, term.acquired)
            let room = max(0, term.amount.low / Amount.parts - taken)
            let share = index == fitting.count - 1 ? rest : min(max(rest, -taken), room)
            rest -= share
            return share == 0 ? nil : EntryEdit(id: term.id, changes: [.add(.quantity, share)])
        }
    }

    /// Two halves have no counter, and need one.
    private func takingOfSum(_ count: Int64) -> [EntryEdit] {
        guard var whole = counted else {
            return [EntryEdit(id: sums.first?.id ?? id, changes: [.add(.quantity, count)])]
        }
        whole.acquired = whole.acquired.plus(count)
        return recounting(whole)
    }

    package func renaming(_ words: Text) -> [EntryEdit] {
        each { draft in
            let amount = (draft.target ?? 0) > 0 ? nil : draft.said.amount
            return [.text(.name, [amount?.words ?? "", words].phrase.string)]
        }
    }

    /// Makes one wish of the row, with this amount.
    package func recounting(_ amount: Counted, name words: Text? = nil) -> [EntryEdit] {
        let first = wishes[0].draft
        let texts: [(Field, String?, String?)] = [
            (.name, first.name, (words ?? name).string), (.unit, first.unit, amount.unit),
            (.note, first.note, details.note), (.category, first.category, details.category),
            (.due, first.due?.text, details.due?.text), (.series, first.series, details.series),
            (.repetition, first.repetition?.text, details.repetition?.text),
            (.origin, first.origin, nil), (.shops, first.shops?.text, details.shops?.text),
        ]
        var changes = texts.filter { $0.1.words != $0.2.words }.map { FieldChange.text($0.0, $0.2) }
        if first.assignee == nil, let assignee = details.assignee {
            changes.append(.set(.assignee, .bytes(assignee.bytes)))
        }
        let acquired = amount.target > 0 ? amount.acquired : 0
        if amount.target != first.target ?? 0 || acquired != first.acquired {
            changes.append(.setTarget(.quantity, amount.target))
            if acquired != 0 { changes.append(.add(.quantity, acquired)) }
        }
        return (changes.isEmpty ? [] : [EntryEdit(id: id, changes: changes)]) + removing.dropFirst()
    }

    /// The same for any amount, or none. What was acquired stays, if the unit does.
    package func rewording(_ amount: Amount?, name words: Text? = nil) -> [EntryEdit] {
        var draft = details
        draft.say(words ?? name, amount)
        let acquired = counted.flatMap { $0.unit.words == draft.unit.words ? $0.acquired : nil }
        return recounting(
            Counted(draft.target ?? 0, draft.unit, acquired: acquired ?? 0), name: Text(draft.name))
    }

    /// Sets the target, which counts anew from then on, or the unit, or both. Nil leaves one as it is.
    package func amending(target: Int64?, unit: String??) -> [EntryEdit] {
        guard target != nil || unit != nil else { return [] }
        guard wishes.count == 1, (details.target ?? 0) > 0 || amounts.isEmpty || target == nil
        else {
            let kept = counted
            return recounting(
                Counted(
                    target ?? kept?.target ?? 0,
                    unit ?? kept?.unit ?? amounts.first?.unit.nonEmpty?.string,
                    acquired: target == nil ? kept?.acquired ?? 0 : 0))
        }
        let changes = [
            unit.map { FieldChange.text(.unit, $0) }, target.map { .setTarget(.quantity, $0) },
        ]
        return [EntryEdit(id: id, changes: changes.compactMap { $0 })]
    }

    /// Gives each wish the same details, in one operation with its other edits.
    package func setting(_ details: [FieldChange], with others: [EntryEdit]) -> [EntryEdit] {
        var edits: [EntryID: EntryEdit] = [:]
        for edit in others { edits[edit.id] = edit }
        return wishes.map { wish in
            guard let other = edits[wish.id] else {
                return EntryEdit(id: wish.id, changes: details)
            }
            return EntryEdit(id: wish.id, changes: other.changes.map { $0 + details })
        }.filter { $0.changes?.isEmpty != true }
    }

    /// Somebody has rewritten the whole line. Its amounts stay, unless the line has another one or
    /// is the bare name.
    package func retyping(_ line: Text) -> [EntryEdit] {
        let text = line.squeezed
        // The amounts as they were shown, perhaps with a decimal comma.
        let shown = amounts.map({ $0.words }).joined(" + ") + " "
        if let rest = text.after(any: [shown, shown.replacing(".", with: ",")]) {
            return rest == name ? [] : renaming(rest)
        }
        // A unit that only this row has: “4 small tins beans”.
        if let unit = amounts.first?.unit.nonEmpty,
            let (number, rest) = text.cut(at: " " + unit + " "),
            let amount = Amount(field: number + " " + unit)
        {
            return rewording(amount, name: rest)
        }
        if let amount = Amount(field: text), amount.unit.isEmpty || Amount.isUnit(amount.unit) {
            return rewording(amount)
        }
        if let typed = TypedItem(text) { return rewording(typed.amount, name: typed.name) }
        return text == name ? rewording(nil) : renaming(text)
    }
}
