import ListCommands
import ItemRules
import ListCRDT
import PlainText
import TextReading

func ruleAnswer(to request: JSON) -> JSON? {
    let (text, unit) = (request["text"].text ?? "", request["unit"].text ?? "")
    let amount = request.counted
    let isUp = request["by"].integer == 1
    switch request["call"].text ?? "" {
    case "amount":
        return Amount(field: text, unit: unit).map {
            JSON(members: said($0) + [("whole", $0.whole.map(JSON.init(counted:)) ?? .null)])
        } ?? .null
    case "said":
        let (name, amount) = request["draft"].draft.said
        let spoken = amount.map { JSON(members: said($0)) }
        return JSON(members: [("name", .string(name)), ("amount", spoken ?? .null)])
    case "amountMark":
        let parts = AmountMark.parts(of: text, readAs: request["draft"].draft)
        return .array((parts ?? [text]).map { .string($0) })
    case "spoken":
        let (number, unit, scale) = amount.spoken
        return JSON(members: [
            ("amount", .number(number)), ("unit", JSON(unit)), ("scale", JSON(number: scale)),
        ])
    case "counted": return JSON(counted: amount.fine)
    case "stepped": return JSON(counted: amount.stepped(up: isUp))
    case "next": return JSON(number: amount.next(up: isUp))
    case "things": return .array(request["names"].all.map(thing))
    case "traits": return .array(request.kind.traits.map { JSON(number: Int64($0.rawValue)) })
    case "proposedKind":
        return JSON(ListKind(proposedFor: request["items"].all.map { $0.draft }, named: text).name)
    case "product": return JSON(draft: request["draft"].draft.named(for: request.kind))
    case "ingredients":
        return JSON(
            pasted: PastedItems(request.recipe, servings: request["wanted"].integer, for: .shopping)
        )
    case "scaled":
        return .array(
            request.recipe.ingredients(for: request["wanted"].integer).map { JSON(draft: $0) })
    case "carried": return carried(request)
    case "agenda": return agenda(request)
    case "products":
        return .array(
            Products(request["products"].all.compactMap { $0.product }).all.map {
                .array([JSON($0.product, aliases: $0.aliases), JSON(ids: $0.entries)])
            })
    case "photos":
        let plan = PhotoPlan(
            referenced: request["referenced"].ids, local: request["local"].ids,
            remote: request["remote"].ids,
            unconfirmed: request["unconfirmed"].ids, mayEdit: request["mayEdit"].isTrue)
        return .array([plan.uploads, plan.downloads, plan.missing].map { JSON(ids: $0) })
    default: return request["today"].date.flatMap { answer(to: request, today: $0) }
    }
}

private func answer(to request: JSON, today: CivilDate) -> JSON? {
    let (text, wishes) = (request["text"].text ?? "", request["wishes"].wishes)
    let kind = request.kind
    var reader = LineReader(kind, today: today, now: TimeOfDay(request["now"].string ?? ""))
    reader.members = request["members"].all.map { ($0["user"].id, $0["name"].text ?? "") }
    reader.servings = ListSettings(request).servings
    reader.clockChange = request.clockChange
    reader.isMonthFirst = request["isMonthFirst"].truth
    switch request["call"].text ?? "" {
    case "line":
        return JSON(draft: reader.items(text).drafts.first ?? ItemDraft(name: text.squeezed.string))
    case "lines": return JSON(pasted: reader.items(TypedText(request)))
    case "rows": return .array(ItemRow.all(wishes, today: today, kind: kind).map(JSON.init(row:)))
    case "firstDate":
        let repetition = Repetition(rule: text.string)
        return JSON(
            repetition?.date(
                inPlaceOf: request["due"].date, ticked: request["ticked"].date, today: today)?.text)
    case "afresh":
        return .array(
            Transfer.afresh(wishes, today: today, kind: kind).map { JSON(draft: $0.draft) })
    case "duplicates":
        let drafts = Transfer.duplicates(
            of: wishes, keepingProgress: request["keepsProgress"].isTrue, today: today, kind: kind)
        return .array(drafts.map { JSON(draft: $0) })
    default: return nil
    }
}

/// An item that is to have no category gets an empty one, since adding it would guess one otherwise.
private func carried(_ request: JSON) -> JSON {
    let source = request["from"]
    let target = request["to"]
    let conversion = KindConversion(
        from: source.kind, named: source["name"].text ?? "", to: target.kind,
        named: target["name"].text ?? "")
    return .array(
        request["items"].all.map { item in
            var draft = conversion.copy(item.draft)
            if !draft.needsAisle { draft.category = draft.category ?? "" }
            return JSON(draft: draft)
        })
}

private func agenda(_ request: JSON) -> JSON {
    guard
        Agenda.includes(
            trashed: request["trashed"].isTrue, archived: request["archived"].isTrue,
            template: request["template"].isTrue)
    else { return .array([]) }
    let (reader, members) = (
        request["person"].identifier, request["members"].ids
    )
    let today = request["today"].string.flatMap { CivilDate($0) }
    return .array(
        request["wishes"].wishes.map {
            JSON(members: [
                ("id", JSON($0.id.hex)), ("date", JSON(Agenda.date(of: $0.draft)?.text)),
                ("isForMe", .bool(Agenda.concerns($0.draft, reader, members: members, on: today))),
            ])
        })
}

private func thing(_ name: JSON) -> JSON {
    let (words, amount) = ItemDraft(name: name.string ?? "").said
    return JSON(members: [
        ("thing", .string(Sameness.thing(words))), ("hasAmount", JSON(flag: amount != nil)),
        ("bare", Sameness.bare(words) == words ? .null : .string(Sameness.bare(words))),
    ])
}

private func said(_ amount: Amount) -> [JSON.Member] {
    [("number", .string(amount.said.number)), ("unit", JSON(words: amount.said.unit))]
}

extension JSON {
    var wishes: [Wish] {
        all.map { item in
            var wish = Wish(id: item["id"].id, item.draft)
            wish.recipeAmount = item["recipeAmount"].string
            return wish
        }
    }

    var kind: ListKind { ListKind(named: self["kind"].string) }

    fileprivate var recipe: Recipe {
        var recipe = Recipe(name: self["name"].text)
        recipe.id = self["id"].identifier
        recipe.servings = self["servings"].integer
        recipe.ingredients = self["items"].all.map { $0.draft }
        return recipe
    }

    fileprivate init(pasted: PastedItems) {
        let array = { (drafts: [ItemDraft]) in JSON.array(drafts.map { JSON(draft: $0) }) }
        let recipe = pasted.recipe.map {
            JSON(
                members: [("name", .string($0.name ?? "")), ("items", array($0.ingredients))]
                    + $0.settings.members)
        }
        var (drafts, unbought): ([JSON], [JSON]) = ([], [])
        for item in pasted.items {
            let draft = JSON(draft: item.draft, line: item.lineNumber)
            if item.isWanted { drafts.append(draft) } else { unbought.append(draft) }
        }
        self.init(members: [
            ("drafts", .array(drafts)), ("unbought", .array(unbought)),
            ("recipe", recipe ?? .null), ("lines", pasted.source.json),
        ])
    }

    /// With the number of the line from which it was read.
    init(draft: ItemDraft, line: Int) {
        self.init(draft: draft, and: [("line", JSON(number: line > 0 ? Int64(line) : nil))])
    }

    init(words: Text) { self = words.isEmpty ? .null : .string(words) }

    /// An entry's id, and its values by the numbers of their fields.
    fileprivate var product: Product? {
        Product(self["id"].identifier ?? .zero) { field in
            let value = self[Text(number: Int64(field.rawValue))]
            return value.text.map { .string($0.string) } ?? value.integer.map { .int($0) }
                ?? .bool(value.isTrue)
        }
    }

    fileprivate var counted: Counted {
        Counted(
            self["target"].integer ?? 0, self["unit"].string,
            acquired: self["acquired"].integer ?? 0)
    }

    fileprivate init(counted: Counted) {
        self.init(members: [
            ("target", JSON(number: counted.target)), ("unit", JSON(counted.unit)),
            ("acquired", JSON(number: counted.acquired == 0 ? nil : counted.acquired)),
        ])
    }

    fileprivate init(row: ItemRow) {
        var draft = row.details
        let counted = row.counted
        (draft.name, draft.target) = (row.name.string, counted?.target)
        draft.acquired = counted?.acquired ?? 0
        // A fraction that is rounded up has its unit in its name.
        if row.wishes.count > 1 || counted != nil { draft.unit = counted?.unit }
        self.init(
            draft: draft,
            and: [
                ("id", JSON(row.id.hex)), ("wishes", JSON(ids: row.ids)),
                ("amounts", .array(row.amounts.map { JSON(members: said($0)) })),
                ("resting", JSON(flag: row.state == .resting)),
                (
                    "skipped",
                    JSON(flag: row.state == .resting && draft.series?.last?.isSkipped == true)
                ),
                (
                    "putOffFrom",
                    JSON(draft.series?.open.isPostponed == true ? draft.occurrence?.text : nil)
                ),
                ("ticked", JSON(draft.series?.tickedDate?.text)),
            ])
    }
}
