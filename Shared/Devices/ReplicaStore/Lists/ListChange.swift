internal import ItemRules
package import ListCRDT
internal import PlainText

/// One difference between two states of a list.
package struct ListChange: Hashable, Sendable {
    /// The id of the item or member, or nil if the list itself changed.
    package var id: Identifier?
    /// The item's name before the change, or nil if the change does not concern an item.
    package var item: String?
    /// The change in words: `added`, `removed`, `checked`, `renamed to …`.
    package var what: String
    /// Who made the change, if the change itself tells.
    package var by: String?

    /// Returns the differences in the order of the newer list, with removed items last.
    ///
    /// - Parameter replaced: the items that have left only because others took their places.
    package static func between(_ old: ListView, _ new: ListView, replaced: [EntryID] = [])
        -> [ListChange]
    {
        var changes = head(old, new)
        let before = Dictionary(old.items.map { ($0.id, $0) }) { first, _ in first }
        for item in new.items {
            if let earlier = before[item.id] {
                changes += words(earlier, item, in: new).map {
                    ListChange(id: item.id, item: earlier.name, what: $0)
                }
            } else {
                changes.append(ListChange(id: item.id, item: item.name, what: "added"))
            }
        }
        let kept = Set(new.items.map(\.id) + replaced)
        // A ticked thing that was put away and added again is on the list, so it is not told as removed.
        let added = Set(new.items.filter { before[$0.id] == nil }.map(thing))
        let gone = old.items.filter {
            !kept.contains($0.id) && !($0.checked && added.contains(thing($0)))
        }
        return changes + gone.map { ListChange(id: $0.id, item: $0.name, what: "removed") }
    }

    private static func thing(_ item: ItemView) -> Text { Sameness.thing(Text(item.name)) }

    private static func head(_ old: ListView, _ new: ListView) -> [ListChange] {
        var changes: [ListChange] = []
        if old.name != new.name { changes.append(ListChange(what: "renamed to “\(new.name)”")) }
        if old.kind != new.kind {
            changes.append(ListChange(what: "kind: \(new.kind.name ?? "none")"))
        }
        if old.servings != new.servings || old.note != new.note {
            changes.append(ListChange(what: "servings or method changed"))
        }
        if old.trashed != new.trashed {
            changes.append(
                ListChange(what: new.trashed ? "moved to the trash" : "restored from the trash"))
        }
        let before = Dictionary(old.members.map { ($0.user, $0) }) { first, _ in first }
        for member in new.members where before[member.user]?.role != member.role {
            let role = member.role.word
            // People become members only by accepting an invitation, so it was the new member's own
            // doing.
            changes.append(
                before[member.user] == nil
                    ? ListChange(id: member.user, what: "joined as \(role)", by: member.name)
                    : ListChange(id: member.user, what: "\(member.name) is now \(role)"))
        }
        let kept = Set(new.members.map(\.user))
        return changes
            + old.members.filter { !kept.contains($0.user) }.map {
                ListChange(id: $0.user, what: "\($0.name) is no longer a member")
            }
    }

    private static func words(_ old: ItemView, _ new: ItemView, in list: ListView) -> [String] {
        var words: [String] = []
        if old.name != new.name { words.append("renamed to “\(new.name)”") }
        if old.checked != new.checked { words.append(new.checked ? "checked" : "unchecked") }
        if old.quantity?.target != new.quantity?.target {
            words.append(new.quantity.map { "target: \($0.target)" } ?? "no quantity any more")
        }
        let had = Counter.converted(
            old.quantity?.acquired ?? 0, by: old.unit == new.unit ? 1 : new.scale)
        if let acquired = new.quantity?.acquired, acquired != had {
            // Counts come from other devices and may be any number, so the difference may overflow.
            let (difference, isTooMuch) = acquired.subtractingReportingOverflow(had)
            let taken = isTooMuch ? (acquired > 0 ? .max : .min) : difference
            words.append(
                "\(taken > 0 ? "took" : "put back") \(taken.magnitude), \(new.quantity?.remaining ?? 0) left"
            )
        }
        if old.unit != new.unit {
            words.append(new.unit.map { "unit: \($0)" } ?? "no unit any more")
        }
        if old.note != new.note {
            words.append(new.note.map { "note: \($0)" } ?? "no note any more")
        }
        if old.category != new.category {
            words.append(new.category.map { "category: \($0)" } ?? "no category any more")
        }
        if old.shops != new.shops { words.append("shops: \(list.names(of: new.shops) ?? "all")") }
        if old.photo != new.photo {
            words.append(new.photo == nil ? "no photo any more" : "new photo")
        }
        if old.assignee != new.assignee {
            words.append(
                new.assignee.map { "assignee: \(list.name(of: $0) ?? $0.hex)" }
                    ?? "no assignee any more")
        }
        words += dates(old, new, in: list)
        if old.position != new.position { words.append("moved") }
        return words
    }

    private static func dates(_ old: ItemView, _ new: ItemView, in list: ListView) -> [String] {
        var words: [String] = []
        if let action = new.dates.action(since: old.dates) { words.append(action.rawValue) }
        if old.due != new.due {
            words.append(new.due.map { "due: \($0.text)" } ?? "no date any more")
        }
        if old.time != new.time {
            words.append(new.time.map { "time: \($0.text)" } ?? "no time any more")
        }
        if old.turns != new.turns {
            words.append(
                list.name(of: new.turns?.members[0]).map { "turn: \($0)" } ?? "no turns any more")
        }
        if old.repetition != new.repetition {
            words.append(new.repetition.map { "repeat: \($0.words)" } ?? "no repeat any more")
        }
        return words
    }
}

extension Role {
    package var word: String {
        switch self {
        case .owner: "owner"
        case .editor: "editor"
        case .viewer: "viewer"
        }
    }
}
