package import PlainText

extension ItemRow {
    /// The change that a rewritten line stands for. The amounts stay, unless it has others or is the bare name.
    package func reading(_ line: Text) -> RowAction {
        let text = line.squeezed
        func named(_ words: Text, _ amount: Amount? = nil) -> RowAction {
            .change(name: words == name ? nil : words, amount: amount.map { .written($0) })
        }
        if amounts.isEmpty, !listKind.has(.amounts) { return named(text) }
        // The amounts as they were shown, perhaps with a decimal comma.
        let shown = amounts.map({ $0.words }).joined(" + ") + " "
        if let rest = text.after(any: [shown, shown.replacing(".", with: ",")]) {
            return named(rest)
        }
        if let change = readingSeveralAmounts(text) { return change }
        // A unit that only this row has: “4 small tins beans”.
        if let unit = amounts.first?.unit.nonEmpty,
            let (number, rest) = text.cut(at: " " + unit + " "),
            let amount = Amount(field: number + " " + unit)
        {
            return named(rest, amount)
        }
        if let amount = Amount(field: text), amount.unit.isEmpty || Amount.isUnit(amount.unit) {
            return named(name, amount)
        }
        if let typed = TypedItem(text), typed.isStorable { return named(typed.name, typed.amount) }
        return named(text, text == name ? Amount(0, nil) : nil)
    }

    /// Whether a new name begins with an amount that makes no sense beside the row's own, and so replaces it.
    /// Two of “500 g sugar” do make sense, and so do two of “7 Up”.
    package func isAmountReplaced(byName newName: Text) -> Bool {
        guard newName != name, !amounts.isEmpty || listKind.has(.amounts),
            let typed = TypedItem(newName), typed.isStorable
        else { return false }
        // A fraction is stored before the name, where a second amount would make both unreadable: “½ 3 onions”.
        if wishes.contains(where: { $0.draft.isUneven }) { return true }
        guard TypedNumber(newName) != nil, TypedItem(name) == nil else { return false }
        let unit = ItemUnit(stored: typed.amount.unit)
        if unit.isBoughtWhole || unit.dimension == "pcs" {
            return Sameness.thing(typed.name) == Sameness.thing(name)
        }
        return amounts.isEmpty || !amounts.allSatisfy { ItemUnit(stored: $0.unit).isBoughtWhole }
    }

    /// “2 kg + 2 tbsp flour”. Nil unless the row has several amounts, and the line as many.
    private func readingSeveralAmounts(_ line: Text) -> RowAction? {
        var (old, new, rest): ([Amount], [Amount], Text) = (amounts, [], line)
        guard old.count > 1, let last = old.last else { return nil }
        while new.count < old.count - 1 {
            guard let (head, tail) = rest.cut(at: " + "), let amount = Amount(field: head),
                amount.unit.isEmpty || Amount.isUnit(amount.unit)
                    || old.contains(where: amount.converts)
            else { return nil }
            (new, rest) = (new + [amount], tail)
        }
        guard case .change(let name, let amount, _) = reading(rest, having: [last], named: name)
        else { return nil }
        if case .written(let typed) = amount { new.append(typed) } else { new.append(last) }
        // Amounts are matched by their units, and the remaining ones by their order.
        var (pairs, unmatched): ([(old: Amount, new: Amount)], [Amount]) = ([], [])
        for amount in new {
            if let index = old.firstIndex(where: amount.converts) {
                pairs.append((old.remove(at: index), amount))
            } else {
                unmatched.append(amount)
            }
        }
        pairs += zip(old, unmatched).map { ($0, $1) }
        return .change(name: name, amount: .replaced(pairs.filter { $0.old.words != $0.new.words }))
    }
}
