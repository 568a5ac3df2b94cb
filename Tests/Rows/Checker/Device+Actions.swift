package import ItemRules
import ListCRDT
import PlainText
package import RowLaws

extension RowAction {
    /// An action of the checker that runs its code. A new case does not compile without one.
    package var checkedBy: Action {
        switch self {
        case .tick: .tick
        case .untick: .untick
        case .take: .putBack
        case .pick: .take
        case .step: .plus
        case .change: .typeFour
        case .retype: .typeTwenty
        case .remove: .remove
        }
    }
}

extension Device {
    private static let templateLines = Device(0, milliseconds: 0).transfer(
        from: DocumentID(high: 13, low: 3), to: 0
    ).lines(
        ofTemplate: [
            Wish(
                id: EntryID(high: 9, low: 9),
                ItemDraft(name: "eggs", target: Int64(Action.template.pieces)))
        ], today: dates[0])
    private static let typed = ["eggs", "6 eggs", "- 3 Eggs\n- 2 tbsp egg"].map {
        ItemDraft.all(typed: $0, today: dates[0])
    }

    mutating func perform(_ action: Action, on row: (list: Int, row: ItemRow)?) {
        switch action {
        case .addPlain, .addSix, .paste: add(Self.typed[action.rawValue])
        case .useTemplate: add(Self.templateLines)
        case .nextDay: day += 1
        case .clear:
            let done = rows.filter { $0.row.state == .checked }
            for (list, row) in done { apply(row.edits(.remove, by: hand), to: list) }
            for list in lists.indices {
                let wishes = done.filter { $0.list == list }.flatMap { $0.row.wishes }
                remember(on: list) { [hand] in $0.learn(from: wishes, today: hand.today) }
            }
        case .forget: remember(on: 0) { $0.forget("eggs") }
        case .merge: remember(on: 0) { $0.rename("eggs", to: "pepper") }
        case .move, .copy: if let row { transfer(row.row, from: row.list, isCopy: action == .copy) }
        default:
            guard let (list, row) = row, let rule = rule(for: action, row) else { return }
            // As an editor does, it writes only what is different.
            var edits = row.edits(rule, by: hand)
            for index in edits.indices where [.note, .repeatDaily, .photo].contains(action) {
                let has = row.wishes.first { $0.id == edits[index].id }?.draft.changes ?? []
                edits[index].changes?.removeAll(where: has.contains)
            }
            apply(edits.filter { $0.changes?.isEmpty != true || $0.source != nil }, to: list)
            if Products.follow(rule, on: row) {
                remember(on: list) { [hand] in $0.note(rule, on: row, today: hand.today) }
            }
        }
    }

    private mutating func remember(on list: Int, _ change: (inout Products) -> Void) {
        var products = Products(of: lists[list])
        change(&products)
        apply(products.edits, to: list)
    }

    private func rule(for action: Action, _ row: ItemRow) -> RowAction? {
        switch action {
        case .plus, .minus: .step(up: action == .plus)
        case .typeFour: .change(amount: .typed(Amount(4, nil)))
        case .typeTwenty: .retype("20")
        case .take: .pick(1)
        case .putBack: .take(-1)
        case .tick: .tick
        case .untick: .untick(anew: true)
        case .rename: .change(name: Text(Thing(row.name.string).renamed.rawValue))
        case .note: .change(details: [.set(.note, .string("\(person)"))])
        case .repeatDaily:
            .change(details: [
                .set(.repetition, .string("P1D")), .set(.due, .string(hand.today.text)),
            ])
        case .photo:
            .change(details: [.set(.photo, .string(Identifier(high: 0, low: UInt64(person)).hex))])
        case .remove: .remove
        case .addPlain, .addSix, .paste, .useTemplate, .clear, .undo, .redo, .nextDay, .move, .copy,
            .forget, .merge:
            nil
        }
    }

    private mutating func add(_ drafts: [ItemDraft]) {
        let wishes = wishes(0)
        let adding = Adding(drafts, to: wishes, knowing: Products(of: lists[0]), by: hand)
        if fault == .addsOnce, adding.results[0].outcome == .there { return }
        for (draft, old) in adding.fresh { create(draft, on: 0, inPlaceOf: old) }
        apply(adding.edits, to: 0)
        remember(on: 0) { [hand] in $0.learn(from: adding.edits, to: wishes, today: hand.today) }
    }

    private mutating func transfer(_ row: ItemRow, from list: Int, isCopy: Bool) {
        let transfer = transfer(from: ids[list], to: 1 - list)
        if fault != .keepsTickedCopies {
            let there = wishes(1 - list)
            let room = transfer.makingRoom(for: row.wishes, among: there, isCopy: isCopy, by: hand)
            apply(room, to: 1 - list)
            remember(on: 1 - list) { [hand] in $0.learn(from: room, to: there, today: hand.today) }
        }
        if isCopy {
            for draft in transfer.copies(of: row) { create(draft, on: 1 - list) }
        } else {
            for wish in row.wishes { send(wish, from: list) }
        }
    }

    mutating func takeBack(_ made: [Write], _ moved: [Departure], isRedo: Bool) {
        for move in moved {
            let id = transfer(from: ids[move.list], to: 1 - move.list).id(
                of: move.wish.id)
            if let wish = wish(1 - move.list, id) { send(wish, from: 1 - move.list) }
        }
        for list in lists.indices {
            let here = made.filter { $0.list == list }
            let items = here.filter { $0.key.collection == .items }.map { write in
                func read(_ entry: Entry?) -> Wish? {
                    entry.map { Wish(ItemView(write.key.id, $0)) }
                }
                let now = fault == .undoesBlindly ? read(write.after) : wish(list, write.key.id)
                return Undo.Item(before: read(write.before), after: read(write.after), now: now)
            }
            for edit in Undo.edits(items, isRedo: isRedo) {
                write(list, edit.key, edit.changes { key in here.first { $0.key == key }?.before })
            }
            for made in here where made.key.collection == .products {
                let (id, now) = (made.key.id, lists[list].entries[made.key])
                apply(
                    Product.undoing(
                        before: Product(id, made.before), after: Product(id, made.after),
                        now: Product(id, now)), to: list)
            }
        }
    }
}
