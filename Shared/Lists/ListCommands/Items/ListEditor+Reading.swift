internal import ItemRules
internal import ListCRDT
internal import PlainText
internal import TextReading

/// Turns the source of an add into drafts for a list of its kind.
extension ListEditor {
    func read(_ items: NewItems, for list: DocumentID) throws(CommandError) -> [PastedItems] {
        let hasOwnDate = items.details.due != nil
        switch items.source {
        case .texts(let texts):
            let reader = reader(of: items, for: list)
            let read = texts.map { text in
                var pasted = reader.items(text, hasOwnDate: hasOwnDate)
                pasted.identifyRecipe(pastedBy: author)
                return pasted
            }
            if read.contains(where: { $0.drafts.isEmpty }) { throw .noItems }
            return read
        case .line(let line):
            let reader = reader(of: items, for: list)
            return [PastedItems([reader.item(line, hasOwnDate: hasOwnDate)])]
        case .drafts(let drafts, _):
            return [PastedItems(drafts)]
        case .ingredients(let recipe, let servings):
            return [try ingredients(of: recipe, servings: servings, for: list)]
        }
    }

    private func reader(of items: NewItems, for list: DocumentID) -> LineReader {
        var reader = LineReader(kind(of: list), today: author.today, now: items.now)
        reader.clockChange = items.clockChange
        reader.isMonthFirst = items.isMonthFirst
        if items.replacedRows == nil {
            reader.servings = ListSettings(head: store.entry(.head, in: list)).servings
        }
        if reader.kind == .tasks { reader.members = members(of: list) }
        return reader
    }

    private func ingredients(of source: DocumentID, servings: Int64?, for list: DocumentID)
        throws(CommandError) -> PastedItems
    {
        let settings = ListSettings(head: store.entry(.head, in: source))
        guard settings.kind == .recipe, source != list else { throw .noRecipe }
        var recipe = Recipe(
            name: name(of: source), servings: settings.servings, wishes: wishes(in: source),
            today: author.today)
        recipe.id = source
        let items = PastedItems(recipe, servings: servings, for: kind(of: list))
        guard !items.drafts.isEmpty else { throw .noRecipe }
        return items
    }

    func members(of list: DocumentID) -> [(user: UserID, name: Text)] {
        entries(of: .members, in: list).filter { $0.fields[.role]?.integer != nil }.map {
            ($0.id, Text($0.fields[.memberName]?.text ?? ""))
        }
    }
}

extension NewItems.Source {
    /// Whether the amounts of its drafts were read from lines.
    var isTyped: Bool {
        switch self {
        case .texts, .line: true
        case .drafts, .ingredients: false
        }
    }

    /// Whether the names are in this person's language, unless their drafts say otherwise.
    var isNew: Bool {
        if case .ingredients = self { false } else { true }
    }
}
