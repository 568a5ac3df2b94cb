package import ListCRDT

/// What copying, the JSON export and putting a list back do with a field of an item. A test fails
/// for a field that is missing here, or that is treated differently.
package struct FieldPolicy: Sendable {
    /// Whether a copy of the item, and a duplicate of its list, has it.
    package let isCopied: Bool
    /// Whether an export has it, and an import reads it.
    package let isExported: Bool
    /// Whether it gets its earlier value when the list is put back.
    package let isReverted: Bool

    /// Nil for a field that no item has.
    package init?(_ field: Field) {
        switch field {
        case .name, .note, .category, .checked, .quantity, .unit, .assignee, .due, .repetition,
            .weekdays, .rule, .progress, .time, .turns, .shops, .photo, .recipe, .pasted,
            .language, .recipeID,
            .guessedCategory, .section, .aisle, .calendarProperties:
            self.init(isCopied: true, isExported: true, isReverted: true)
        // A new item has its own place, is tied to no other wish, and has its guess as `category`.
        case .position, .origin, .within, .laterGuess:
            self.init(isCopied: false, isExported: false, isReverted: true)
        // A copy asks for what is left.
        case .withdrawn, .kept:
            self.init(isCopied: false, isExported: false, isReverted: true)
        // A copy has all of it in `progress`.
        case .series:
            self.init(isCopied: false, isExported: false, isReverted: true)
        // A copy is another task, and has only `calendarProperties`.
        case _ where field.isOfSentTask:
            self.init(isCopied: false, isExported: false, isReverted: true)
        // These belong to one entry for good.
        case .author, .calendarResource:
            self.init(isCopied: false, isExported: false, isReverted: false)
        // These record how the entry was edited, for merging.
        case .amendedBy, .amendments, .countedSince, .formerUnit, .scale, .tickedTarget,
            .tickUndone, .amountUndone, .unticked, .amendedBefore, .adopted, .list, .edits,
            .removed, .visited, .carried, .writtenFor, .scheduleMark, .concurrentTicks,
            .recipeAmount, .shareAmounts, .takenOff:
            self.init(isCopied: false, isExported: false, isReverted: false)
        default: return nil
        }
    }

    private init(isCopied: Bool, isExported: Bool, isReverted: Bool) {
        self.isCopied = isCopied
        self.isExported = isExported
        self.isReverted = isReverted
    }
}
