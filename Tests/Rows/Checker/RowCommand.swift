import ListCommands

/// The commands that change rows. A test fails unless the checker's histories run each of them.
package enum RowCommand: CaseIterable, Sendable {
    case add, addTemplate, tick, skip, untick, startAgain, take, step, edit, resolveConflict
    case remove, takeOffRecipe, clearTicked, transfer, changeSettings, convertItems
    case editProduct, renameProduct, forgetProduct

    /// Nil if it changes no row. A new command does not compile without an answer.
    init?(_ command: ListCommand) {
        switch command {
        case .add: self = .add
        case .addTemplate: self = .addTemplate
        case .tick: self = .tick
        case .skip: self = .skip
        case .untick: self = .untick
        case .startAgain: self = .startAgain
        case .take: self = .take
        case .step: self = .step
        case .edit: self = .edit
        case .resolveConflict: self = .resolveConflict
        case .remove: self = .remove
        case .takeOffRecipe: self = .takeOffRecipe
        case .clearTicked: self = .clearTicked
        case .transfer: self = .transfer
        case .changeSettings: self = .changeSettings
        case .convertItems: self = .convertItems
        case .editProduct: self = .editProduct
        case .renameProduct: self = .renameProduct
        case .forgetProduct: self = .forgetProduct
        case .reorder, .createList, .renameList, .addShop, .renameShop, .hideProduct,
            .importProducts, .write:
            return nil
        }
    }
}
