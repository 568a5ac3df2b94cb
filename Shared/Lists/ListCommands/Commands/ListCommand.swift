package import ItemRules
package import ListCRDT
package import PlainText
package import ReplicaCore

/// What a person did to a list, and what they saw. The editor's `Author` says who, and on which day.
/// Every client translates its input into these, and `ListEditor.run` decides what they mean.
package enum ListCommand: Sendable {
    // MARK: Items

    case add(NewItems)
    /// Adds what the list lacks of a template's items.
    case addTemplate(DocumentID)
    case tick([ShownRow])
    /// Passes over the open occurrence of rows that repeat, and leaves others.
    case skip([ShownRow])
    /// A row of which all was taken is wanted in whole again.
    case untick([ShownRow])
    /// Unticks the rows, and nothing of them counts as taken any more.
    case startAgain([ShownRow])
    /// The count stays between 0 and the amount, and taking the last ticks the row. A negative count puts back.
    case take([ShownRow], count: Int64)
    /// A press of plus or minus.
    case step([ShownRow], up: Bool)
    case edit([ShownRow], RowEdit)
    /// Ends a conflict of some of the row's items. `choice` has either the amount of the whole row, or
    /// the field of the disputed items.
    case resolveConflict(ShownRow, disputed: [EntryID], choice: RowEdit)
    case remove([ShownRow])
    /// Takes a recipe's shares off these rows. What people have added to them stays.
    case takeOffRecipe([ShownRow])
    /// “Done shopping” and “delete completed”: puts away what is ticked of these rows, or of all for
    /// nil. Chores stay, and so does everything on a packing list or a recipe.
    case clearTicked([ShownRow]?)
    /// `details` has the category of the heading that the rows move under.
    case reorder([ShownRow], to: ItemPlacement, details: [FieldChange] = [])
    /// Moves or copies rows to the end of another list.
    case transfer([ShownRow], to: DocumentID, isCopy: Bool)

    // MARK: The list

    case createList(NewList)
    case renameList(String, shelf: DocumentID)
    /// Changes fields of the list's head. With another kind, its items are carried over to that.
    case changeSettings([FieldChange])
    /// Only carries the items over, ahead of that, for a host whose transactions do not hold all items of a list.
    case convertItems(to: ListKind)

    // MARK: Shops and products

    /// The new shop begins with the order of aisles that the shop `like` has.
    case addShop(name: String, like: EntryID = .zero)
    case renameShop(EntryID, to: String)
    /// Gives a product all its details. With the name of another product, the two are merged.
    case editProduct(Text, to: ItemDraft, isHidden: Bool)
    case renameProduct(Text, to: Text)
    case hideProduct(Text, isHidden: Bool)
    case forgetProduct(Text)
    case importProducts([(product: Product, aliases: [String])])

    /// Changes or removes an entry to which no rule applies, such as a shop or a list on a shelf.
    case write(Intent, to: EntryKey)
}

package enum ItemPlacement: Sendable {
    case end, top
    case after(EntryID)
}

package struct NewList: Sendable {
    let name: String
    let settings: ListSettings
    let owner: UserID
    let username: String
    /// The document that names the owner's lists.
    let shelf: DocumentID
    let createdMilliseconds: Int64

    package init(
        named name: String, settings: ListSettings, owner: UserID, username: String,
        shelf: DocumentID, createdMilliseconds: Int64
    ) {
        self.name = name
        self.settings = settings
        self.owner = owner
        self.username = username
        self.shelf = shelf
        self.createdMilliseconds = createdMilliseconds
    }
}

/// What there is to tell the person.
package struct ListCommandResult: Sendable {
    package struct AddedItem: Sendable {
        /// As it was read and completed.
        package let draft: ItemDraft
        /// An item of the row that has it now.
        package let item: EntryID
        package let outcome: Adding.Outcome
    }

    package var added: [AddedItem] = []
    /// The lines of a text that were not stored.
    package var leftOut: [String] = []
    /// The items or the shop that the command has made, and moved items by their new ids.
    package var created: [EntryID] = []
    /// For each row of a tick or a skip, the date on which it is due again, if it repeats.
    package var nextDates: [CivilDate?] = []
    /// Whether taking has ticked the row.
    package var hasTicked = false
    /// How many of a recipe's items have stayed, with what was added to their amounts.
    package var keptRaises = 0
}

/// Why a command is refused. Its host then discards the transaction.
package enum CommandError: Int64, Error {
    case tooManyItems, invalidAmount, shopExists, malformed
    /// The text has only headings.
    case noItems
    /// The list that was named is no recipe, or has nothing to add.
    case noRecipe
}
