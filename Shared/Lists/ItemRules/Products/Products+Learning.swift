package import ListCRDT
package import PlainText

/// What a list learns from its items, and what they take from a changed product.
extension Products {
    private static let overruledMax = 16

    /// Learns from the wishes that an add or a move replaces.
    package mutating func learn(
        from edits: [EntryEdit], to wishes: [Wish], today: CivilDate, kind: ListKind = .unspecified
    ) {
        let gone = Set(edits.filter { $0.removesItem }.map { $0.id })
        if !gone.isEmpty {
            learn(from: wishes.filter { gone.contains($0.id) }, today: today, kind: kind)
        }
    }

    /// Of wishes that leave the list, the ticked ones were bought. So a corrected typo is never learnt.
    package mutating func learn(
        from wishes: [Wish], today: CivilDate, kind: ListKind = .unspecified
    ) {
        let rows = ItemRow.all(wishes.filter { $0.draft.checked }, today: today, kind: kind)
        // Backwards, so that the first row of a thing has the last word. What was typed comes
        // before what was pasted, which then finds the product known.
        for row in (rows.filter { $0.details.isPasted } + rows.filter { !$0.details.isPasted })
            .reversed()
        {
            let isNew = count(row.name)
            change(row.name) { product in
                if !product.overrules(row) { product.take(row) }
                product.uses = min(Product.usesMax, product.uses + (isNew ? 1 : 0))
                product.lastUsed = max(today, product.lastUsed ?? today)
            }
        }
    }

    /// A category and a photo hold at once. A note and shops may be for this time only, and hold when
    /// the item is bought. Taking one off an item takes it off its product.
    package mutating func correct(_ row: ItemRow, named new: Text?, by changes: [FieldChange]) {
        let (name, had) = (
            new.map { ItemDraft(name: $0.string).said.name } ?? row.name, row.details
        )
        for case .set(let field, let value) in changes {
            let (text, known) = (value.text.words?.string, named(name)?.details)
            switch field {
            case .category where text.words != had.category.words:
                change(name) { $0.details.category = text ?? "" }
            case .photo where !text.isBlank || had.photo != nil && had.photo == known?.photo:
                change(name) { $0.details.photo = text.flatMap { Identifier(hex: $0) } }
            case .note
            where text.isBlank && !had.note.isBlank && had.note.words == known?.note.words:
                change(name) { $0.details.note = nil }
            case .shops where text.isBlank && had.shops != nil && known?.shops != nil:
                change(name) { $0.details.shops = nil }
            default: break
            }
        }
    }

    /// The wishes for it get its new name, unless theirs says more, as “onions, chopped” does.
    package mutating func rename(
        _ name: Text, to new: Text, listed wishes: [Wish], by author: Author
    )
        -> [EntryEdit]
    {
        guard let old = named(name).map({ Sameness.thing(Text($0.details.name)) }) else {
            return []
        }
        rename(name, to: new)
        let change = RowAction.change(name: named(new).map { Text($0.details.name) })
        return wishes.flatMap { wish -> [EntryEdit] in
            let own = wish.draft.said.name
            guard Sameness.thing(own) == old, Sameness.bare(own) == own else { return [] }
            return ItemRow(seen: [wish])?.edits(change, by: author) ?? []
        }
    }

    /// Gives a product other details. The wishes for it follow, unless they have their own.
    package mutating func edit(_ name: Text, to new: ItemDraft, listed wishes: [Wish])
        -> [EntryEdit]
    {
        guard let old = named(name)?.details else { return [] }
        change(name) { product in
            let isSame = new.target == old.target && new.unit.words == old.unit.words
            (product.details, product.details.name) = (new, old.name)
            product.details.origin = isSame ? old.origin : nil
            if !isSame || new.note.words != old.note.words || new.shops != old.shops {
                product.overruled = wishes.prefix(Self.overruledMax).map { $0.id }
            }
        }
        let (was, made) = (old.texts, new.texts)
        return wishes.compactMap { wish in
            var changes: [FieldChange] = []
            for (index, (field, text)) in wish.draft.texts.enumerated()
            where [.note, .category, .shops, .photo].contains(field) {
                let (before, now) = (was[index].text.words, made[index].text.words)
                if before != now, text.words != now,
                    field == .category && wish.draft.chosenCategory == nil
                        || text.words == before
                {
                    changes.append(.text(field, now?.string))
                }
            }
            return changes.isEmpty ? nil : EntryEdit(id: wish.id, changes: changes)
        }
    }
}

extension Product {
    /// The amount is that of one wish, never a sum or a spoonful. What the row lacks stays, since it may
    /// come from a device that knows no products.
    fileprivate mutating func take(_ row: ItemRow) {
        let seen = row.details
        if seen.chosenCategory != nil { details.category = seen.category }
        (details.shops, details.photo) = (seen.shops ?? details.shops, seen.photo ?? details.photo)
        let first = row.wishes[0]
        let said = row.wishes.filter { Recall.isBought($0.draft) }
        // A pasted line may be from a recipe that was not recognised, so it changes no known product.
        if let bought = said.first(where: { !$0.draft.isPasted }) ?? (uses == 0 ? said.first : nil)
        {
            setAmount(of: bought.draft)
            details.origin = bought.identity
        } else if row.amounts.isEmpty, !seen.isPasted,
            details.target == nil || !first.draft.amendedBy.isBlank
        {
            (details.target, details.unit) = (nil, nil)
            details.origin = details.note.isBlank ? nil : first.identity
        }
    }
}
