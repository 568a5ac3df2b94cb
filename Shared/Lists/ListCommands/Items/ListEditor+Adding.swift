internal import ItemRules
internal import ListCRDT
internal import PlainText
internal import ReplicaCore
internal import TextReading

extension ListEditor {
    func add(_ items: NewItems, to list: DocumentID) throws(CommandError) -> ListCommandResult {
        let read = try read(items, for: list)
        let keepsMethod = items.mayDescribeList && kind(of: list) == .recipe
        var leftOut: [String] = []
        for text in read {
            if let recipe = text.recipe, keepsMethod {
                if items.replacedRows == nil {
                    describe(list, as: recipe.settings)
                } else {
                    describeAnew(list, as: recipe.settings)
                }
            }
            leftOut += text.leftOut(keptAs: keepsMethod ? name(of: list) : nil)
        }
        if items.mayDescribeList, case .drafts(_, let settings?) = items.source {
            describe(list, as: settings)
        }

        let isWrittenByPerson = items.source.isNew && !items.isLiteral
        let takesSource = isWrittenByPerson && keepsMethod
        var drafts: [ItemDraft] = []
        for line in read.flatMap({ $0.drafts }) {
            if takesSource, Recipe.isLink(Text(line.name)) {
                describe(list, as: ListSettings(note: line.name))
                continue
            }
            var draft = try items.details.applied(
                to: line, isTyped: items.source.isTyped, today: author.today)
            if isWrittenByPerson, kind(of: list).has(.pictures), draft.language.isNil {
                draft.language = Language.ofTyped(draft.said.name)?.itemTag
            }
            if let former = items.formerList { draft = carried(draft, from: former, to: list) }
            drafts.append(draft)
        }
        if items.isLiteral { return try insert(drafts, into: list, at: items.placement) }
        if let rows = items.replacedRows { return try replace(rows, with: drafts, in: list) }
        var result = try add(withAisles(drafts, in: list), to: list, at: items.placement)
        result.leftOut = leftOut
        return result
    }

    /// An ingredient that is read as before stays the same item, so that an edit that somebody makes to it
    /// meanwhile does not bring it back beside a new one.
    private func replace(_ rows: [ShownRow], with drafts: [ItemDraft], in list: DocumentID)
        throws(CommandError) -> ListCommandResult
    {
        var leaving = rows.flatMap { $0.items }
        var candidates = wishes(in: list).filter { leaving.contains($0.id) }
        var placement = ItemPlacement.top
        for draft in drafts {
            if let index = candidates.firstIndex(where: {
                $0.draft.ingredientKey == draft.ingredientKey
            }) {
                let kept = candidates[index].id
                leaving = leaving.filter { $0 != kept }
                candidates = Array(candidates[(index + 1)...])
                placement = .after(kept)
            } else {
                placement = .after(try insert([draft], into: list, at: placement).created[0])
            }
        }
        remove(leaving.map { ShownRow([$0]) }, from: list)
        return ListCommandResult()
    }

    private func carried(_ item: ItemDraft, from former: NewItems.FormerList, to list: DocumentID)
        -> ItemDraft
    {
        var draft = item
        if former.kind.has(.products) { draft.markUsualAisleAsGuess() }
        let conversion = KindConversion(
            from: former.kind, named: former.name, to: kind(of: list), named: name(of: list))
        return conversion.copy(draft)
    }

    func addTemplate(_ template: DocumentID, to list: DocumentID) throws(CommandError)
        -> ListCommandResult
    {
        let lines = transfer(from: template, to: list).lines(
            ofTemplate: wishes(in: template), today: author.today)
        let drafts = KindConversion.completingAisles(of: lines) { withAisles($0, in: list) }
        return try add(drafts, to: list, at: .end)
    }

    /// Each draft joins the row of the same thing, or replaces a ticked one.
    private func add(_ drafts: [ItemDraft], to list: DocumentID, at placement: ItemPlacement)
        throws(CommandError) -> ListCommandResult
    {
        let things = drafts.map { $0.thing }
        let listed = wishes(for: things, in: list)
        let products = store.products(for: things, in: list)
        let adding = Adding(drafts, to: listed, knowing: products, kind: kind(of: list), by: author)
        try requireRoom(for: adding.newEntries.count, after: adding.edits, in: list)

        var gap = gap(at: placement, in: list)
        let created = adding.newEntries.map { draft, replaced in
            guard case .end = placement, let replaced,
                let position = item(replaced, in: list)?.position
            else { return place(draft.changes, in: &gap, of: list) }
            let changes = draft.changes + [.set(.position, .bytes(position))]
            return perform(EntryWrite(list: list, intent: .change(changes)))?.key.id ?? .zero
        }
        apply(adding.edits, to: list)
        learnProducts(from: adding.edits, to: listed, in: list)

        let added = zip(drafts, adding.results).map { draft, result in
            let item =
                switch result.place {
                case .entry(let id): id
                case .newEntry(let index): created[index]
                }
            return ListCommandResult.AddedItem(draft: draft, item: item, outcome: result.outcome)
        }
        return ListCommandResult(added: added, created: created)
    }

    private func insert(_ drafts: [ItemDraft], into list: DocumentID, at placement: ItemPlacement)
        throws(CommandError) -> ListCommandResult
    {
        try requireRoom(for: drafts.count, after: [], in: list)
        var gap = gap(at: placement, in: list)
        let created = drafts.map { place($0.changes, in: &gap, of: list) }
        let added = zip(drafts, created).map {
            ListCommandResult.AddedItem(draft: $0, item: $1, outcome: .added)
        }
        return ListCommandResult(added: added, created: created)
    }

    func requireRoom(for count: Int, after edits: [EntryEdit], in list: DocumentID)
        throws(CommandError)
    {
        let more = count - edits.count { $0.removesItem }
        if store.count(of: .items, in: list) + more > ListLimits.items { throw .tooManyItems }
    }
}

extension ItemDraft {
    /// All that a recipe's line gives an ingredient.
    fileprivate var ingredientKey: Text {
        [said.amount?.words ?? "", said.name, Text(category ?? ""), Text(note ?? "")].joined("\n")
    }
}
