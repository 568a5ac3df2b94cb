import ItemRules
import ListCRDT
import PlainText

/// The calls that answer with edits. `src/core/edits.ts` describes them.
func editAnswer(to request: JSON, by hand: Hand) -> JSON? {
    let wishes = request["wishes"].wishes
    let transfer = Transfer(from: request["from"].side, to: request["to"].side)
    switch request["call"].text ?? "" {
    case "add":
        let drafts = request["drafts"].all.map({ $0.draft })
        return JSON(adding: Adding(drafts, to: wishes, knowing: request.products, by: hand))
    case "act":
        return request["action"].action.map {
            JSON(edits: ItemRow(seen: wishes)?.edits($0, by: hand) ?? [])
        } ?? .null
    case "reopen":
        return JSON(
            edits: ItemRow(seen: wishes)?.reopening(beyond: request["before"].wishes, by: hand)
                ?? [])
    case "undo":
        let items = request["items"].all.map {
            Undo.Item(before: $0["before"].wish, after: $0["after"].wish, now: $0["now"].wish)
        }
        return JSON(edits: Undo.edits(items, isRedo: request["isRedo"].isTrue))
    case "copies":
        return .array(
            ItemRow.all(wishes, today: hand.today).flatMap(transfer.copies).map { JSON(draft: $0) })
    case "template":
        return .array(transfer.lines(ofTemplate: wishes, today: hand.today).map { JSON(draft: $0) })
    case "room":
        return JSON(
            edits: transfer.makingRoom(
                for: wishes, among: request["there"].wishes, isCopy: request["isCopy"].isTrue,
                by: hand))
    case "move":
        return JSON(edits: wishes.map { transfer.moving($0, backTo: request["earlier"].wish) })
    case "follow": return JSON(edits: wishes.map(transfer.following))
    case "note":
        guard let id = request["id"].identifier, let list = request["list"].identifier else {
            return nil
        }
        return JSON(
            edits: Transfer.noting(
                id, named: request["name"].string, movedTo: list,
                isTaken: request["isTaken"].isTrue,
                follows: request["follows"].isTrue))
    case "shopID": return JSON(request.shops.id(forNew: request["name"].text ?? "").hex)
    case "forget":
        return JSON(
            edits: Mending.forgetting(
                request["retired"].all.compactMap { $0.identifier }, in: .retired)
                + Mending.forgetting(request["moved"].all.compactMap { $0.identifier }, in: .moved))
    case "mend":
        return switch Mending(request["trail"].all.map { $0.trace }) {
        case nil: .object([])
        case .look(let list, let id):
            JSON(members: [("look", .array([JSON(list.hex), JSON(id.hex)]))])
        case .edit(let edits): JSON(members: [("edits", JSON(edits: edits))])
        case .rewrite(let edit):
            JSON(members: [("edits", JSON(edits: [edit])), ("waits", .bool(true))])
        case .follow(let list): JSON(members: [("follow", JSON(list.hex))])
        }
    default: return productAnswer(to: request, by: hand)
    }
}

extension JSON {
    /// Nil if its amount is none.
    fileprivate var action: RowAction? {
        if case .bool(let isTick) = self["checked"] { return isTick ? .tick : .untick(anew: true) }
        if let count = self["pick"].integer { return .pick(count) }
        if let by = self["step"].integer { return .step(up: by > 0) }
        if self["remove"].isTrue { return .remove }
        let (name, given) = (self["name"].text, self["amount"])
        guard let text = given["text"].text?.trimmed else { return .change(name: name) }
        let amount =
            text.isEmpty
            ? Amount(given["target"].integer ?? 0, given["unit"].string)
            : Amount(field: text, unit: given["unit"].text ?? "")
        return amount.map { .change(name: name, amount: .typed($0)) }
    }

    fileprivate var shops: [ShopView] {
        self["shops"].all.map {
            ShopView(id: $0["id"].identifier ?? .zero, name: $0["name"].string, aisles: [])
        }
    }

    fileprivate var side: Transfer.Side {
        Transfer.Side(
            self["id"].identifier ?? .zero, shops: shops,
            members: self["members"].all.compactMap { $0.identifier })
    }

    fileprivate var trace: Mending.Trace {
        var trace = Mending.Trace(on: self["list"].identifier ?? .zero)
        (trace.wish, trace.retired) = (self["wish"].wish, self["retired"].wish)
        (trace.movedTo, trace.moved) = (self["movedTo"].identifier, self["moved"].time)
        return trace
    }

    private static func members(_ key: EntryKey) -> [Member] {
        [("collection", JSON(number: Int64(key.collection.rawValue))), ("id", JSON(key.id.hex))]
    }

    init(edits: [EntryEdit]) {
        self = .array(
            edits.map { edit in
                let changes = edit.changes.map { JSON.array($0.map(JSON.init(change:))) }
                let members: [Member] = [
                    ("changes", changes ?? .null),
                    ("source", edit.source.map { .object(Self.members($0)) } ?? .null),
                    ("translated", .array(edit.translated.map(JSON.init(change:)))),
                ]
                return .object(Self.members(edit.key) + members)
            })
    }

    private init(change: FieldChange) {
        let (field, member): (Field, Member) =
            switch change {
            case .set(let field, .bool(let truth)): (field, ("set", .bool(truth)))
            case .set(let field, .bytes(let id)): (field, ("hex", JSON(UserID(bytes: id)?.hex)))
            case .set(let field, .int(let number)): (field, ("set", JSON(number: number)))
            case .moveTarget(let target): (.quantity, ("moved", JSON(number: target)))
            // The rules name the entry as an edit's `source` instead.
            case .adopt: (.adopted, ("set", .null))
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
