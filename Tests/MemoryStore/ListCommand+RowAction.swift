package import ItemRules
package import ListCommands

extension ListCommand {
    /// The command that runs a rule, for tests that are written in terms of rules.
    package init(_ action: RowAction, on rows: [ItemRow]) {
        let shown = rows.map(ShownRow.init)
        self =
            switch action {
            case .tick: .tick(shown)
            case .skip: .skip(shown)
            case .untick: .untick(shown)
            case .startAgain: .startAgain(shown)
            case .take(let count): .take(shown, count: count)
            case .step(let up): .step(shown, up: up)
            case .change(let name, let amount, let details):
                .edit(shown, RowEdit(name: name, amount: amount, details: details))
            case .remove: .remove(shown)
            }
    }
}
