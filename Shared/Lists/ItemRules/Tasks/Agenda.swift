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

    /// The item as it is due on a day. Tonight's tablets are due even if nobody has ticked last night's.
    package static func occurrences(of item: ItemDraft, on day: CivilDate) -> [ItemDraft] {
        guard let due = date(of: item), due <= day else { return [] }
        let open = due == day ? [item] : []
        guard item.repetition?.followsCompletion == false, item.occurrence ?? day < day,
            var later = item.resuming(on: day), later.due == day
        else { return open }
        if later.turns != nil { later.assignee = nil }
        let isApart = due < day || item.time?.minutes ?? .max < later.time?.minutes ?? 0
        return isApart ? open + [later] : open
    }

    /// What no member has taken on is for everybody.
    ///
    /// - Parameter today: with it, a missed occurrence also concerns the member whose turn has come since.
    package static func concerns(
        _ item: ItemDraft, _ reader: UserID?, members: [UserID], on today: CivilDate? = nil
    ) -> Bool {
        let responsible = today.map(item.responsible(on:)) ?? item.responsible
        let present = responsible.filter(members.contains)
        return present.isEmpty || present.contains { $0 == reader }
    }
}
