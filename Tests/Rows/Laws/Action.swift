/// All that a person can do. Things are added to the first list.
package enum Action: Int, CaseIterable, Sendable {
    case addPlain, addSix, paste, useTemplate, clear, undo, redo, nextDay, forget, merge
    case startAgain, changeKind, revert, editProduct
    case plus, minus, typeFour, typeTwenty, take, putBack, tick, untick
    case rename, note, repeatDaily, remove, move, copy, photo
    /// `resolve` ends a conflict of the amount with 4. `takeOff` takes off one of the row's recipes.
    case resolve, takeOff

    package static let pasted = Measure(3, spoons: 2)
    package static let template = Measure(5)

    /// Without those about products and photos. Seeds that were noted with these draw the same steps.
    package static let basic = [
        Action.addPlain, .addSix, .paste, .useTemplate, .clear, .undo, .redo, .nextDay, .plus,
        .minus, .typeFour, .typeTwenty, .take, .putBack, .tick, .untick, .rename, .note,
        .repeatDaily, .remove, .move, .copy,
    ]

    /// Without the three that came last, for comparing with earlier counts of violations.
    package static let common = allCases.filter {
        ![.editProduct, .resolve, .takeOff].contains($0)
    }

    package var needsRow: Bool { rawValue >= Action.plus.rawValue }
    package var typed: Int? {
        self == .typeFour || self == .resolve ? 4 : self == .typeTwenty ? 20 : nil
    }
    var adds: Bool { rawValue <= Action.useTemplate.rawValue }
    var amends: Bool { typed != nil || self == .plus || self == .minus }
    var turnsBack: Bool { self == .undo || self == .redo }

    /// Whether a line is read for an amount.
    package var readsAmount: Bool { typed != nil || self == .addSix || self == .paste }
    var ticks: Bool { self == .tick || self == .take }
    var takesBackProgress: Bool { self == .untick || self == .putBack }
    var bringsWishes: Bool { adds || self == .move || self == .copy }

    /// Whether a screen offers it for this row.
    package func applies(to row: SeenRow) -> Bool {
        let lacksAmountField = !row.kind.hasAmounts && row.line.amount.isPlain
        if self == .takeOff, !row.wishes.contains(where: { $0.recipe != nil }) { return false }
        return applies(to: row.line) && !(amends && lacksAmountField)
    }

    private func applies(to row: Line) -> Bool {
        let counts = row.state == .open && !row.amount.isMixed
        return switch self {
        case .plus: counts
        case .minus: counts && !row.amount.isPlain
        case .take: counts && row.taken < row.amount.count
        case .putBack: counts && 1..<max(1, row.amount.count) ~= row.taken
        case .typeFour, .typeTwenty, .tick, .takeOff: row.state == .open
        case .resolve: counts && !row.amount.isPlain
        case .repeatDaily: row.state == .open && !row.repeats
        case .untick: row.state != .open
        default: true
        }
    }
}
