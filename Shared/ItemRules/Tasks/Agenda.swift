package import ListCRDT

/// What is due, for the app, the command line and reminders.
package enum Agenda {
    /// Whether the dates of a list count for a person.
    package static func includes(trashed: Bool, archived: Bool, template: Bool) -> Bool {
        !trashed && !archived && !template
    }

    /// - Parameter place: what the person's shelf says about the list.
    package static func includes(_ list: ListView, place: Fields?) -> Bool {
        includes(
            trashed: list.trashed, archived: place?[.archived]?.truth == true,
            template: place?[.template]?.truth == true)
    }

    /// Nil if it is done for good. What rests is due again.
    package static func date(of item: ItemDraft) -> CivilDate? { item.checked ? nil : item.due }

    /// What no member has taken on is for everybody.
    package static func concerns(_ item: ItemDraft, _ reader: UserID?, members: [UserID]) -> Bool {
        item.responsible == reader || !members.contains { $0 == item.responsible }
    }
}
