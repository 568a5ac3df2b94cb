package import ListCRDT
package import PlainText

/// What an item's entry holds, apart from its position.
///
/// Its storage is copy-on-write. The rules pass drafts around all the time, and the code that copies
/// each field would be a large part of the WebAssembly module.
package struct ItemDraft: Hashable, Sendable {
    private struct Values: Hashable {
        var (name, acquired, checked) = ("", Int64(0), false)
        var unit, note, category, amendedBy, recipe, language: String?
        var section, aisle, calendarProperties: String?
        var (isCategoryGuessed, isPasted) = (false, false)
        var time: TimeOfDay?
        var turns: Turns?
        var assignee, photo, origin, within, recipeID: Identifier?
        var target: Int64?
        var due: CivilDate?
        var repetition: Repetition?
        var series: Series?
        var shops: ShopSet?
        var author: ReplicaID?
    }

    private final class Box: @unchecked Sendable {  // guard: only its sole owner writes to it
        var values: Values

        init(_ values: Values) { self.values = values }
    }

    private var box = Box(Values())

    package var name: String {
        get { box.values.name }
        set { unshared().values.name = newValue }
    }
    package var target: Int64? {
        get { box.values.target }
        set { unshared().values.target = newValue }
    }
    /// The unit in which `target` and `acquired` count.
    package var unit: String? {
        get { box.values.unit }
        set { unshared().values.unit = newValue }
    }
    package var acquired: Int64 {
        get { box.values.acquired }
        set { unshared().values.acquired = newValue }
    }
    package var checked: Bool {
        get { box.values.checked }
        set { unshared().values.checked = newValue }
    }
    package var note: String? {
        get { box.values.note }
        set { unshared().values.note = newValue }
    }
    package var category: String? {
        get { box.values.category }
        set { unshared().values.category = newValue }
    }
    package var assignee: UserID? {
        get { box.values.assignee }
        set { unshared().values.assignee = newValue }
    }
    package var due: CivilDate? {
        get { box.values.due }
        set { unshared().values.due = newValue }
    }
    package var repetition: Repetition? {
        get { box.values.repetition }
        set { unshared().values.repetition = newValue }
    }
    package var shops: ShopSet? {
        get { box.values.shops }
        set { unshared().values.shops = newValue }
    }
    package var photo: Identifier? {
        get { box.values.photo }
        set { unshared().values.photo = newValue }
    }
    /// That of the open occurrence.
    package var time: TimeOfDay? {
        get { box.values.time }
        set { unshared().values.time = newValue }
    }
    package var turns: Turns? {
        get { box.values.turns }
        set { unshared().values.turns = newValue }
    }
    /// The name of the recipe that it is for.
    package var recipe: String? {
        get { box.values.recipe }
        set { unshared().values.recipe = newValue }
    }
    /// That of the list which keeps the recipe, or one for a pasted text. Nil if only the name was given.
    package var recipeID: Identifier? {
        get { box.values.recipeID }
        set { unshared().values.recipeID = newValue }
    }
    /// Whether nobody has chosen its category, or that it has none.
    package var isCategoryGuessed: Bool {
        get { box.values.isCategoryGuessed }
        set { unshared().values.isCategoryGuessed = newValue }
    }
    /// Its amount may be that of a recipe.
    package var isPasted: Bool {
        get { box.values.isPasted }
        set { unshared().values.isPasted = newValue }
    }
    /// The language in which the catalogue is asked first about its name. Nil is English or unknown.
    package var language: String? {
        get { box.values.language }
        set { unshared().values.language = newValue }
    }
    /// As `Field.section`. `KindConversion` sets it, like the next one.
    package var section: String? {
        get { box.values.section }
        set { unshared().values.section = newValue }
    }
    /// As `Field.aisle`.
    package var aisle: String? {
        get { box.values.aisle }
        set { unshared().values.aisle = newValue }
    }
    /// The lines of iCalendar that have no field, such as alarms.
    package var calendarProperties: String? {
        get { box.values.calendarProperties }
        set { unshared().values.calendarProperties = newValue }
    }
    /// Nil while a schedule is at its start, as it is after another date was set.
    package var series: Series? {
        get { repetition != nil && box.values.series?.open.due == due ? box.values.series : nil }
        set { unshared().values.series = newValue }
    }
    /// The wish that this one asks for again. Wishes with one origin are *twins*, and count once.
    package var origin: EntryID? {
        get { box.values.origin }
        set { unshared().values.origin = newValue }
    }
    /// The wish whose amount and details stand for this one, while both are listed. Zero if it only
    /// says again what was listed, and equal to `origin` if its own were recalled.
    package var within: EntryID? {
        get { box.values.within }
        set { unshared().values.within = newValue }
    }
    /// A replica of the person for whom a gateway added it.
    package var author: ReplicaID? {
        get { box.values.author }
        set { unshared().values.author = newValue }
    }
    /// A word for each of the last changes that led to its amount, by which an undo finds its own.
    package var amendedBy: String? {
        get { box.values.amendedBy }
        set { unshared().values.amendedBy = newValue }
    }

    @inline(never) package init(
        name: String, target: Int64? = nil, unit: String? = nil, note: String? = nil,
        category: String? = nil
    ) {
        (self.name, self.target, self.unit) = (name, target, unit)
        (self.note, self.category) = (note, category)
    }

    @inline(never) private mutating func unshared() -> Box {
        if !isKnownUniquelyReferenced(&box) { box = Box(box.values) }
        return box
    }

    package static func == (left: Self, right: Self) -> Bool { left.box.values == right.box.values }

    package func hash(into hasher: inout Hasher) { hasher.combine(box.values) }
}

extension ItemDraft {
    package mutating func add(note more: Text) {
        if note == nil { note = "" } else { note?.append("\n") }
        note?.append(more.string)
    }
}
