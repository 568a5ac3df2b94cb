package import ListCRDT

/// What a row becomes when it is moved or copied to another list. The web app has the same rules in
/// `transferCommands.ts`.
package struct Transfer: Sendable {
    private let source, target: ListView

    package init(from source: ListView, to target: ListView) {
        (self.source, self.target) = (source, target)
    }

    /// The new entries, at least one. They are made even if the list has the thing already: a device
    /// cannot know that it is still there, and the list shows both as one row.
    package func drafts(of row: ItemRow) -> [ItemDraft] {
        row.summed.map { wish in
            var draft = wish.draft
            // With its origin, a second copy would not add to the first.
            draft.origin = nil
            if target.name(of: draft.assignee) == nil { draft.assignee = nil }
            draft.shops = draft.shops?.carried(from: source, to: target)
            return draft
        }
    }
}
