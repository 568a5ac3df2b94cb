internal import ItemRules
internal import ListCRDT
internal import PlainText

extension ListEditor {
    /// Guesses the aisle of each draft that has no category. An empty category means none.
    func withAisles(_ given: [ItemDraft], in list: DocumentID) -> [ItemDraft] {
        var drafts = given
        let unsorted = drafts.indices.filter { drafts[$0].category.isNil }
        for index in drafts.indices where drafts[index].category?.isEmpty == true {
            drafts[index].category = nil
        }
        guard !unsorted.isEmpty, kind(of: list).has(.products) else { return drafts }

        let things = unsorted.map { drafts[$0].thing }
        let listed = store.wishesForGuessing(things, in: list).filter {
            !moves.contains(ItemAddress(list, $0.id)) || item($0.id, in: list) != nil
        }
        let sorted = Aisles.sorting(
            unsorted.map { drafts[$0] }, beside: listed,
            knowing: store.products(for: things, in: list), kind: kind(of: list)
        ) { store.categoryOnOtherLists(of: $0) }
        for (index, draft) in zip(unsorted, sorted) { drafts[index] = draft }
        return drafts
    }

    /// A guessed aisle is guessed again for another thing's name. Empty stands for none, and nil leaves it.
    func guessedAisle(of row: ItemRow, renamedTo name: Text, in list: DocumentID) -> String? {
        let renamed = ItemDraft(name: name.string)
        let isOtherThing = renamed.thing != row.details.thing
        guard kind(of: list).has(.products), row.details.isCategoryGuessed, isOtherThing else {
            return nil
        }
        return withAisles([renamed], in: list)[0].category ?? ""
    }
}
