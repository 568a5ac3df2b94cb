package import ItemRules
package import ListCRDT
package import PlainText
package import TextReading

/// What somebody adds to a list.
package struct NewItems: Sendable {
    package enum Source: Sendable {
        /// Typed or pasted texts, with bullets, headings and recipes.
        case texts([TypedText])
        /// One line that is an item, whatever it begins with.
        case line(Text)
        /// Items that a preview has shown. An empty category means that there is to be none.
        ///
        /// - Parameter recipe: the servings and the method that came with them.
        case drafts([ItemDraft], recipe: ListSettings? = nil)
        /// The ingredients of a list that is a recipe, for its own servings or for so many.
        case ingredients(of: DocumentID, servings: Int64?)
    }

    /// The list from which a task app has copied an item, which is all that such an app can do to move it.
    package struct FormerList: Sendable {
        let kind: ListKind
        let name: Text

        package init(_ document: Document) {
            kind = document.listKind
            name = Text(document.entries[.head]?.shown[.name]?.text ?? "")
        }
    }

    package var source: Source
    package var formerList: FormerList?
    package var details = GivenDetails()
    package var placement = ItemPlacement.end
    /// The time on the person's clock. See `LineReader.now`.
    package var now: TimeOfDay?
    package var clockChange: ClockChange?
    /// See `LineReader.isMonthFirst`.
    package var isMonthFirst: Bool?
    /// The rows of a recipe whose text is read again. They give way, and so does its method.
    package var replacedRows: [ShownRow]?
    /// Each becomes an item as it is: it gets no aisle, joins no row, and replaces nothing.
    package var isLiteral = false
    /// Whether a list that is a recipe may take a pasted recipe's servings and method, and a link as its
    /// source. Guests may not.
    package var mayDescribeList = true

    package init(_ source: Source) { self.source = source }

    package init(text: Text) { source = .texts([TypedText(text)]) }

    package init(literal drafts: [ItemDraft]) {
        source = .drafts(drafts)
        isLiteral = true
    }
}

/// Fields that are given beside the lines, such as options of the command line. They go before what a
/// line says.
package struct GivenDetails: Sendable {
    package var target, acquired: Int64?
    package var unit, note, category, recipe, calendarProperties: String?
    package var isChecked: Bool?
    package var shops: ShopSet?
    package var assignee: UserID?
    package var turns: Turns?
    package var due: CivilDate?
    package var time: TimeOfDay?
    package var repetition: Repetition?
    /// How far a chore that is copied has come.
    package var series: Series?
    /// For a line without a date.
    package var defaultDue: CivilDate?
    /// For a line without a heading.
    package var defaultCategory: String?

    package init() {}

    func applied(to line: ItemDraft, isTyped: Bool, today: CivilDate) throws(CommandError)
        -> ItemDraft
    {
        var draft = line
        if isTyped, target != nil || !unit.isNil, let typed = line.said.amount {
            guard let amount = typed.replacing(number: target, unit: unit) else {
                throw .invalidAmount
            }
            draft.say(line.said.name, amount)
        } else {
            draft.target = target ?? line.target
            draft.unit = unit ?? line.unit
        }
        draft.acquired = acquired ?? line.acquired
        draft.checked = isChecked ?? line.checked
        draft.note = note ?? line.note
        draft.category = category ?? line.category ?? defaultCategory
        if !category.isNil { draft.isCategoryGuessed = false }
        draft.recipe = recipe ?? line.recipe
        draft.calendarProperties = calendarProperties ?? line.calendarProperties
        draft.shops = shops ?? line.shops
        draft.assignee = assignee ?? line.assignee
        draft.turns = turns ?? line.turns
        draft.time = time ?? line.time
        draft.repetition = repetition ?? line.repetition
        draft.due = date(for: line, today: today)
        if draft.repetition != line.repetition || time != nil || series != nil {
            draft.series = series
        }
        return draft
    }

    private func date(for line: ItemDraft, today: CivilDate) -> CivilDate? {
        if let due { return due }
        if let fitting = repetition?.date(inPlaceOf: line.due, today: today) { return fitting }
        return line.due ?? defaultDue ?? (time == nil ? nil : today)
    }
}
