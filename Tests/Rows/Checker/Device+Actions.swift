import ItemRules
import ListCRDT
import ListCommands
import MemoryStorage
import PlainText
import RowLaws

extension Action {
    /// What is typed for it.
    var text: Text? {
        switch self {
        case .addPlain: "eggs"
        case .addSix: "6 eggs"
        case .paste: "- 3 Eggs\n- 2 tbsp egg"
        default: nil
        }
    }
}

extension Device {
    /// - Parameter choice: for a change of kind, selects the list and the kind. See `Move.list(of:)`.
    mutating func perform(_ action: Action, on row: (list: Int, row: ItemRow)?, choice: Int)
        throws(CommandError) -> UndoStep
    {
        if action == .nextDay { day += 1 }
        let editor = editor()
        editor.store.action = action
        if let (list, row) = row, let command = command(for: action, on: row, of: list) {
            try run(command, on: list, with: editor)
        }
        for (list, command) in commands(for: action, choice: choice) {
            let result = try run(command, on: list, with: editor)
            if fault == .addsOnce, result.added.first?.outcome == .there { return UndoStep() }
        }
        commit(editor)
        return editor.undoStep
    }

    @discardableResult
    private mutating func run(
        _ command: ListCommand, on list: Int, with editor: ListEditor<CheckedStore>
    )
        throws(CommandError) -> ListCommandResult
    {
        let context = editor.store.document(id(list)).context
        let result = try editor.run(command, on: id(list))
        let hasWritten =
            editor.store.document(id(list)).context != context || !result.created.isEmpty
        if hasWritten, let kind = RowCommand(command) { commandsRun.insert(kind) }
        return result
    }

    private func commands(for action: Action, choice: Int) -> [(list: Int, ListCommand)] {
        if let text = action.text { return [(0, .add(NewItems(text: text)))] }
        let list = Move.list(of: choice)
        switch action {
        case .useTemplate: return [(0, .addTemplate(CheckedStore.templateID))]
        case .clear: return [(0, .clearTicked(nil)), (1, .clearTicked(nil))]
        case .forget: return [(0, .forgetProduct("eggs"))]
        case .merge: return [(0, .renameProduct("eggs", to: "pepper"))]
        case .startAgain:
            return [(list, .startAgain(rows.filter { $0.list == list }.map { ShownRow($0.row) }))]
        case .changeKind:
            let others = Kind.chosen.filter { $0 != kinds[list] }
            let name = others[choice / 2 % others.count].rawValue
            // The gateway converts a long list ahead of the change.
            let ahead =
                person == 2 ? [(list, ListCommand.convertItems(to: ListKind(named: name)))] : []
            return ahead + [(list, .changeSettings([.text(.kind, name)]))]
        case .editProduct:
            guard var details = Products(of: lists[0]).named("eggs")?.details else { return [] }
            details.photo = Identifier(high: 0, low: UInt64(person))
            return [(0, .editProduct(Text(details.name), to: details, isHidden: false))]
        default: return []
        }
    }

    private func command(for action: Action, on row: ItemRow, of list: Int) -> ListCommand? {
        let shown = [ShownRow(row)]
        switch action {
        case .plus, .minus: return .step(shown, up: action == .plus)
        case .take: return .take(shown, count: 1)
        case .putBack: return .take(shown, count: -1)
        case .tick:
            return person == 1 && row.details.repetition != nil && row.wishes.count == 1
                ? .skip(shown) : .tick(shown)
        case .untick: return .untick(shown)
        case .remove: return .remove(shown)
        case .resolve:
            let choice = RowEdit(amount: .typed(Amount(4, nil)))
            return .resolveConflict(shown[0], disputed: row.ids, choice: choice)
        case .takeOff:
            let recipe = row.wishes.compactMap(\.draft.recipeKey).first
            return .takeOffRecipe([
                ShownRow(row.wishes.filter { $0.draft.recipeKey == recipe }.map(\.id))
            ])
        case .move, .copy: return .transfer(shown, to: id(1 - list), isCopy: action == .copy)
        default: return edit(for: action, on: row).map { .edit(shown, $0) }
        }
    }

    private func edit(for action: Action, on row: ItemRow) -> RowEdit? {
        var edit = RowEdit()
        switch action {
        case .typeFour: edit.amount = .typed(Amount(4, nil))
        case .typeTwenty: edit.line = "20"
        case .rename: edit.name = Text(Thing(row.name.string).renamed.rawValue)
        case .note: edit.details = [.text(.note, "\(person)")]
        case .repeatDaily: edit.details = [.text(.repetition, "P1D"), .text(.due, today.text)]
        case .photo: edit.details = [.text(.photo, Identifier(high: 0, low: UInt64(person)).hex)]
        default: return nil
        }
        return edit
    }
}
