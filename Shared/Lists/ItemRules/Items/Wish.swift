package import ListCRDT
internal import PlainText

/// An entry among the items of a list: what one person added.
package struct Wish: Sendable {
    package var id: EntryID
    package var draft: ItemDraft
    package var updatedMilliseconds: UInt64 = 0
    /// These are as in `ItemView`.
    package var scheduleMark = ScheduleMark()
    package var (wasMoved, isWithdrawn, isKept) = (false, false, false)
    /// As `Field.recipeAmount`.
    package var recipeAmount: String?

    package init(id: EntryID = .zero, _ draft: ItemDraft) { (self.id, self.draft) = (id, draft) }

    package init(_ item: ItemView) {
        var draft = ItemDraft(
            name: item.name, target: item.quantity?.target, unit: item.unit, note: item.note,
            category: item.category)
        (draft.acquired, draft.checked) = (item.quantity?.acquired ?? 0, item.checked)
        draft.take(item.dates)
        draft.assignee = item.assignee
        draft.shops = item.shops
        draft.amendedBy = item.amendedBy
        draft.photo = item.photo
        draft.recipe = item.recipe
        draft.recipeID = item.recipeID
        (draft.isCategoryGuessed, draft.isPasted) = (item.isCategoryGuessed, item.isPasted)
        draft.language = item.language
        draft.section = item.section
        draft.aisle = item.aisle
        draft.calendarProperties = item.calendarProperties
        draft.origin = item.origin.flatMap { EntryID(hex: $0) }
        draft.within = item.within.flatMap { EntryID(hex: $0) }
        draft.author = item.author.flatMap { ReplicaID(hex: $0) }
        self.init(id: item.id, draft)
        updatedMilliseconds = item.updated.milliseconds
        scheduleMark = item.scheduleMark
        recipeAmount = item.recipeAmount
        (wasMoved, isWithdrawn, isKept) = (item.wasMoved, item.isWithdrawn, item.isKept)
    }

    /// The device or gateway that added it.
    private var replica: ReplicaID { ReplicaID(rawValue: id.high) }

    package var author: ReplicaID { draft.author ?? replica }

    /// The same for twins.
    var identity: EntryID { draft.origin ?? id }

    /// The same also for a wish that only asks for another again.
    var task: EntryID { draft.within == .zero ? identity : draft.within ?? identity }
}

/// Who acts, and the date where they are.
package struct Author: Sendable {
    /// Any replica of the person.
    package let person: ReplicaID
    package let today: CivilDate

    package init(_ person: ReplicaID, on today: CivilDate) {
        (self.person, self.today) = (person, today)
    }

    package init(_ user: UserID, on today: CivilDate) {
        self.init(ReplicaID(of: user, random: 0), on: today)
    }

    func owns(_ wish: Wish) -> Bool { person.hasOwner(of: wish.author) }
}
