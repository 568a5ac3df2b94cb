import ItemRules
import ListCRDT
import PlainText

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
    case "spoken":
        let (number, unit, scale) = amount.spoken
        return JSON(members: [
            ("amount", .number(number)), ("unit", JSON(unit)), ("scale", JSON(number: scale)),
        ])
    case "counted": return JSON(counted: amount.fine)
    case "stepped": return JSON(counted: amount.stepped(up: isUp))
    case "next": return JSON(number: amount.next(up: isUp))
    case "things": return .array(request["names"].all.map(thing))
    case "tick", "take", "rename", "recount", "reword": return edits(request)
    default: return request["today"].date.flatMap { answer(to: request, today: $0) }
    }
}

private func answer(to request: JSON, today: CivilDate) -> JSON? {
    let (text, wishes) = (request["text"].text ?? "", request["wishes"].wishes)
    switch request["call"].text ?? "" {
    case "line": return JSON(draft: ItemDraft(typed: text, today: today))
    case "lines": return .array(ItemDraft.all(typed: text, today: today).map { JSON(draft: $0) })
    case "rows": return .array(ItemRow.all(wishes, today: today).map(JSON.init(row:)))
    case "summed":
        return .array(
            ItemRow.all(wishes, today: today).flatMap({ $0.summed }).map { JSON(draft: $0.draft) })
    case "add":
        return JSON(
            adding: Adding(request["drafts"].all.map({ $0.draft }), to: wishes, today: today))
    default: return nil
    }
}

private func edits(_ request: JSON) -> JSON? {
    guard let row = ItemRow(seen: request["wishes"].wishes) else { return .array([]) }
    let name = request["name"].text
    switch request["call"].text ?? "" {
    case "tick":
        guard let today = request["today"].date else { return nil }
        let isTick = request["checked"].isTrue
        return JSON(
            edits: row.each { isTick ? $0.ticking(on: today) : $0.unticking(on: today, anew: true) }
        )
    case "take": return request["amount"].integer.map { JSON(edits: row.taking($0)) }
    case "rename": return name.map { JSON(edits: row.renaming($0)) }
    case "recount": return JSON(edits: row.recounting(request.counted))
    default:
        let text = (request["text"].text ?? "").trimmed
        let amount = Amount(field: text, unit: request["unit"].text ?? "")
        guard !text.isEmpty else {
            return JSON(edits: row.recounting(Counted(0, request["unit"].string), name: name))
        }
        return amount == nil ? .null : JSON(edits: row.rewording(amount, name: name))
    }
}

private func thing(_ name: JSON) -> JSON {
    let (words, amount) = ItemDraft(name: name.string ?? "").said
    return JSON(members: [
        ("thing", .string(Sameness.thing(words))), ("hasAmount", JSON(flag: amount != nil)),
    ])
}

private func said(_ amount: Amount) -> [JSON.Member] {
    [("number", .string(amount.said.number)), ("unit", JSON(words: amount.said.unit))]
}

extension JSON {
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
        if row.wishes.count > 1 { (draft.unit, draft.origin) = (counted?.unit, nil) }
        self.init(
            draft: draft,
            and: [
                ("id", JSON(row.id.hex)), ("wishes", .array(row.wishes.map { JSON($0.id.hex) })),
                ("amounts", .array(row.amounts.map { JSON(members: said($0)) })),
                ("resting", JSON(flag: row.state == .resting)),
            ])
    }

    fileprivate init(edits: [EntryEdit]) {
        self = .array(
            edits.map { edit in
                let changes = edit.changes.map { JSON.array($0.map(JSON.init(change:))) }
                let members: [Member] = [("id", JSON(edit.id.hex)), ("changes", changes ?? .null)]
                return .object(members)
            })
    }

    private init(change: FieldChange) {
        let (field, member): (Field, Member) =
            switch change {
            case .set(let field, .bool(let truth)): (field, ("set", .bool(truth)))
            case .set(let field, .bytes(let id)): (field, ("hex", JSON(UserID(bytes: id)?.hex)))
            case .set(let field, let value): (field, ("set", JSON(value.text)))
            case .setTarget(let field, let target): (field, ("target", JSON(number: target)))
            case .add(let field, let amount): (field, ("amount", JSON(number: amount)))
            }
        let number: Member = ("field", JSON(number: Int64(field.rawValue)))
        self = .object([number, member])
    }

    fileprivate init(adding: Adding) {
        let fresh = adding.fresh.map {
            JSON(members: [
                ("draft", JSON(draft: $0.draft)), ("inPlaceOf", JSON($0.inPlaceOf?.hex)),
            ])
        }
        let results = adding.results.map { result in
            let word: Text =
                switch result.outcome {
                case .added: "added"
                case .joined: "joined"
                case .reopened: "reopened"
                case .there: "there"
                }
            let place: Member =
                switch result.place {
                case .entry(let id): ("id", JSON(id.hex))
                case .fresh(let index): ("fresh", JSON(number: Int64(index)))
                }
            let outcome: Member = ("outcome", .string(word))
            return JSON.object([outcome, place])
        }
        self.init(members: [
            ("fresh", .array(fresh)), ("edits", JSON(edits: adding.edits)),
            ("results", .array(results)),
        ])
    }
}
