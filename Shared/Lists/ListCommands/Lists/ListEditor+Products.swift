internal import ItemRules
internal import ListCRDT
internal import PlainText

extension ListEditor {
    /// Gives a product all its details. The items for it follow, unless they have their own. With the
    /// name of another product, the two are merged.
    func editProduct(_ name: Text, to draft: ItemDraft, isHidden: Bool, in list: DocumentID) {
        changeProducts(in: list) { products in
            let listed = wishes(forProduct: name, among: products, in: list)
            apply(products.edit(name, to: draft, listed: listed), to: list)
            products.change(name) { $0.isHidden = isHidden }
            guard Text(draft.name) != name else { return }
            apply(products.rename(name, to: Text(draft.name), listed: listed, by: author), to: list)
        }
    }

    func renameProduct(_ name: Text, to new: Text, in list: DocumentID) {
        changeProducts(in: list) { products in
            let listed = wishes(forProduct: name, among: products, in: list)
            apply(products.rename(name, to: new, listed: listed, by: author), to: list)
        }
    }

    func importProducts(
        _ all: [(product: Product, aliases: [String])], into list: DocumentID
    ) {
        changeProducts(in: list) {
            for (product, aliases) in all { $0.adopt(product, aliases: aliases) }
        }
    }

    /// The ticked items that these edits have removed were bought.
    func learnProducts(from edits: [EntryEdit], to wishes: [Wish], in list: DocumentID) {
        let ticked = wishes.filter { $0.draft.checked }
        let kind = kind(of: list)
        guard !ticked.isEmpty, !edits.isEmpty, kind.has(.products) else { return }
        changeProducts(for: ticked.map { $0.draft.thing }, in: list) {
            $0.learn(from: edits, to: ticked, today: author.today, kind: kind)
        }
    }

    /// - Parameter rows: as they were before they got the name and the details.
    func correctProducts(
        of rows: [ItemRow], name: Text?, details: [FieldChange], in list: DocumentID
    ) {
        guard !details.isEmpty, kind(of: list).has(.products) else { return }
        changeProducts(for: rows.map { ItemDraft(name: (name ?? $0.name).string).thing }, in: list)
        {
            for row in rows { $0.correct(row, named: name, by: details) }
        }
    }

    /// Near the limit all products are read, because the least used have to go.
    @inline(never) func changeProducts(
        for things: [Text]? = nil, in list: DocumentID, _ change: (inout Products) -> Void
    ) {
        let hasRoom =
            store.count(of: .products, in: list) + (things?.count ?? 0) <= Products.countMax
        var products = store.products(for: hasRoom ? things : nil, in: list)
        change(&products)
        apply(optional: products.edits, to: list)
    }

    private func wishes(forProduct name: Text, among products: Products, in list: DocumentID)
        -> [Wish]
    {
        let id = products.named(name)?.id
        guard let found = products.all.first(where: { $0.product.id == id }) else { return [] }
        let things = ([found.product.details.name] + found.aliases).map { Sameness.thing(Text($0)) }
        return wishes(for: things, in: list).filter { things.contains($0.draft.thing) }
    }
}
