internal import ItemRules
package import ListCRDT
internal import PlainText

extension ListEditor {
    /// Runs a command. This is the only way in which clients change what a list shows.
    @discardableResult
    package func run(_ command: ListCommand, on list: DocumentID) throws(CommandError)
        -> ListCommandResult
    {
        switch command {
        case .add(let items): return try add(items, to: list)
        case .addTemplate(let template): return try addTemplate(template, to: list)
        case .tick(let rows): return tick(rows, in: list)
        case .skip(let rows): return skip(rows, in: list)
        case .untick(let rows): untick(rows, in: list)
        case .startAgain(let rows): perform(.startAgain, on: rows, in: list)
        case .take(let rows, let count): return take(count, of: rows, in: list)
        case .step(let rows, let up): step(rows, up: up, in: list)
        case .edit(let rows, let entered): edit(rows, entered, in: list)
        case .resolveConflict(let row, let disputed, let choice):
            resolveConflict(of: disputed, in: row, as: choice, in: list)
        case .remove(let rows): remove(rows, from: list)
        case .takeOffRecipe(let rows): return takeOffRecipe(rows, from: list)
        case .clearTicked(let rows): clearTicked(among: rows, in: list)
        case .reorder(let rows, let placement, let details):
            reorder(rows, to: placement, setting: details, in: list)
        case .transfer(let rows, let target, let isCopy):
            return try transfer(rows, from: list, to: target, isCopy: isCopy)

        case .createList(let new): createList(list, as: new)
        case .renameList(let name, let shelf): renameList(list, to: name, shelf: shelf)
        case .changeSettings(let changes): changeSettings(of: list, changes)
        case .convertItems(let kind): convertItems(of: list, to: kind)

        case .addShop(let name, let model):
            return ListCommandResult(created: [try addShop(named: name, like: model, to: list)])
        case .renameShop(let shop, let name): try renameShop(shop, to: name, in: list)
        case .editProduct(let name, let draft, let isHidden):
            editProduct(name, to: draft, isHidden: isHidden, in: list)
        case .renameProduct(let name, let new): renameProduct(name, to: new, in: list)
        case .hideProduct(let name, let isHidden):
            changeProducts(in: list) { $0.change(name) { $0.isHidden = isHidden } }
        case .forgetProduct(let name): changeProducts(in: list) { $0.forget(name) }
        case .importProducts(let products): importProducts(products, into: list)

        case .write(let intent, let key): write(intent, to: key, in: list)
        }
        return ListCommandResult()
    }
}
