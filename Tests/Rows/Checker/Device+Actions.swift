import MemoryStorage
import ListCommands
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
        case .remove: .remove
        }
    }
}

extension Device {
    private static let typed = ["eggs", "6 eggs", "- 3 Eggs\n- 2 tbsp egg"].map {
        ItemDraft.all(typed: $0, today: dates[0])
    }

    mutating func perform(_ action: Action, on row: (list: Int, row: ItemRow)?) throws(CommandError)
        -> UndoStep
    {
        let editor = editor()
        editor.store.action = action
        switch action {
        case .addPlain, .addSix, .paste:
            let added = try editor.add(Self.typed[action.rawValue], to: id(0))
            if fault == .addsOnce, added[0].outcome == .there { return UndoStep() }
        case .useTemplate: try editor.addTemplate(CheckedStore.templateID, to: id(0))
        case .nextDay: day += 1
        case .clear:
            for list in 0..<2 {
                editor.clearTicked(
                    among: rows.filter { $0.list == list }.flatMap(\.row.ids), in: id(list))
            }
        case .forget: editor.forgetProduct("eggs", in: id(0))
        case .merge: editor.changeProducts(in: id(0)) { $0.rename("eggs", to: "pepper") }
        default:
            guard let (list, row) = row else { break }
            switch rule(for: action, row) {
            case nil:
                try editor.transfer(
                    row.ids, from: id(list), to: id(1 - list), isCopy: action == .copy)
            case .change(let name, let amount, let details) where action != .typeTwenty:
                editor.edit(
                    [row.ids], RowEdit(name: name, amount: amount, details: details), in: id(list))
            case let rule?: editor.perform(rule, on: [row.ids], in: id(list))
            }
        }
        commit(editor)
        return editor.undoStep
    }

    private func rule(for action: Action, _ row: ItemRow) -> RowAction? {
        switch action {
        case .plus, .minus: .step(up: action == .plus)
        case .typeFour: .change(amount: .typed(Amount(4, nil)))
        case .typeTwenty: row.reading("20")
        case .take: .pick(1)
        case .putBack: .take(-1)
        case .tick: .tick
        case .untick: .untick(anew: true)
        case .rename: .change(name: Text(Thing(row.name.string).renamed.rawValue))
        case .note: .change(details: [.set(.note, .string("\(person)"))])
        case .repeatDaily:
            .change(details: [
                .set(.repetition, .string("P1D")), .set(.due, .string(today.text)),
            ])
        case .photo:
            .change(details: [.set(.photo, .string(Identifier(high: 0, low: UInt64(person)).hex))])
        case .remove: .remove
        case .addPlain, .addSix, .paste, .useTemplate, .clear, .undo, .redo, .nextDay, .move, .copy,
            .forget, .merge:
            nil
        }
    }

}
