package import ItemRules
package import ListCRDT
package import PlainText

/// A row as the person saw it. Its items are read again, so the second of two quick taps finds what the
/// first has done, and an item that has arrived since is left alone.
///
/// A client that acts on an earlier reading of the list also gives what the row said. The command then
/// has the outcome that a merge with the missed edits would have.
package struct ShownRow: Sendable {
    package var items: [EntryID]
    /// A tick settles only these. If more is wanted by now, they count as taken.
    package var amounts: [Amount]?
    /// With `amounts`, what a rewritten line is compared with.
    package var name: Text?
    /// A tick that came meanwhile settles only the amount from before this person's edit, even if there was none.
    package var wasOpen = false
    /// Set if the client knows which occurrence of a repeating row it saw.
    package var occurrence: Occurrence?
    /// The day of a tick that arrives later.
    package var tickedOn: CivilDate?
    /// A program names one item, and knows no rows. Its tick then replaces no other item,
    /// and its removal changes no other item's amount.
    package var isSingleItem = false

    package struct Occurrence: Sendable {
        let due: CivilDate?

        package init(due: CivilDate?) { self.due = due }
    }

    package init(_ items: [EntryID]) { self.items = items }

    /// A row that was read in the same transaction.
    package init(_ row: ItemRow) { items = row.ids }
}

/// What somebody has entered for a row.
package struct RowEdit: Sendable {
    /// A fraction before the name stays. `Field.name` among the `details` replaces that too.
    package var name: Text?
    /// The whole line as it was rewritten, in place of `name` and `amount`.
    package var line: Text?
    package var amount: NewAmount?
    /// The items whose amounts `amount` replaces, or nil for all. So what others add meanwhile stays.
    package var amountItems: [EntryID]?
    package var details: [FieldChange]
    /// Whether the date and time among the `details` hold only for the open occurrence, if the row repeats.
    package var postpones = false
    /// So many more count as taken, as with `ListCommand.take`.
    package var taken: Int64?
    /// For a form that has the tick beside the other fields.
    package var tick: Tick?
    /// Set if the form has a date that `details` leave out, because it is unchanged.
    package var confirmsDate = false

    package enum Tick: Sendable { case ticked, unticked }

    package init(name: Text? = nil, amount: NewAmount? = nil, details: [FieldChange] = []) {
        self.name = name
        self.amount = amount
        self.details = details
    }

    /// Nil leaves the date or the time.
    package init(postponingTo due: CivilDate?, at time: TimeOfDay?) {
        details = []
        if let due { details.append(.text(.due, due.text)) }
        if let time { details.append(.text(.time, time.text)) }
        postpones = true
    }
}
