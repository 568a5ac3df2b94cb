package import ListCRDT

/// What a row becomes when it is moved or copied to another list.
package struct Transfer: Sendable {
    private let members: [UserID]

    /// - Parameter members: those of the list that it goes to.
    package init(members: [UserID]) { self.members = members }

    package init(to list: ListView) { self.init(members: list.members.map({ $0.user })) }

    /// The new entries, at least one. They are made even if the list has the thing already: a device
    /// cannot know that it is still there, and the list shows both as one row.
    package func drafts(of row: ItemRow) -> [ItemDraft] {
        row.summed.map { wish in
            var draft = wish.draft
            // With its origin, a second copy would not add to the first.
            draft.origin = nil
            if let assignee = draft.assignee, !members.contains(assignee) { draft.assignee = nil }
            return draft
        }
    }
}
