import Bus
import ItemRules
import ListCRDT
package import Ring
package import WebPush

/// An item that a change has added or assigned.
package struct ItemNews: Sendable {
    /// An assignment or a move is news for so long, since it may have been made offline.
    static let lifetimeMilliseconds: UInt64 = 7 * 24 * 3_600_000

    package let deed: Deed
    /// The Redis key by which it is told once, if later edits of the item may bring it again.
    package let onceKey: String?

    /// Runs for every change, so it only looks at the delta.
    package static func all(in change: LiveChange) -> [ItemNews] {
        // Only what a device returns after a restore has loose dots, or those of several replicas.
        guard change.delta.kind == .list, change.delta.loose.isEmpty else { return [] }
        var news: [ItemNews] = []
        var sender: ReplicaID?
        for (key, entry) in change.delta.entries {
            guard let version = entry.versions.last else { continue }
            guard sender == nil || sender == version.dot.replica else { return [] }
            sender = version.dot.replica
            if key.collection == .items { news += all(of: key.id, entry, version, in: change) }
        }
        return news
    }

    /// Whether it has changed a listed item with a time of day, which may need a reminder.
    package static func hasTimedItem(_ change: LiveChange) -> Bool {
        change.delta.entries.contains { key, entry in
            key.collection == .items
                && entry.versions.last.flatMap { ItemDates($0.fields).time } != nil
                && Entry(versions: entry.versions).isListed
        }
    }

    private static func all(
        of item: EntryID, _ entry: EntryDelta, _ version: Version, in change: LiveChange
    ) -> [ItemNews] {
        let (fields, result) = (version.fields, Entry(versions: [version]))
        guard result.isListed else { return [] }
        var news: [ItemNews] = []
        func note(assignee: UserID? = nil, onceKey: String? = nil) {
            let deed = Deed(
                by: change.author, username: change.username, item: item, assignee: assignee)
            news.append(ItemNews(deed: deed, onceKey: onceKey))
        }
        func isRecent(_ stamp: Stamp) -> Bool {
            stamp.milliseconds + lifetimeMilliseconds > change.atMilliseconds
        }
        var isSeconding: Bool { Wish(ItemView(item, result)).draft.isSeconding }

        if entry.replaced.isEmpty {
            // Carrying a late edit makes the entry anew if it was compacted, with an earlier move.
            let isCarried = fields[.list] != nil && !entry.maySet(.list, in: fields)
            if !isCarried, !isSeconding { note() }
        } else if let stamp = moveBack(in: entry, fields), isRecent(stamp), !isSeconding {
            note(onceKey: Keys.move(of: item.hex, at: stamp.time))
        }
        // Of several joined operations, any may have assigned it.
        if let register = fields.register(.assignee), let user = register.value.user,
            register.stamp.replica == version.dot.replica,
            entry.covered.dotCount > 1 || register.stamp == fields.latestStamp,
            isRecent(register.stamp)
        {
            note(assignee: user, onceKey: Keys.assignment(of: item.hex, at: register.stamp.time))
        }
        return news
    }

    /// The stamp of a move to a list that still has the item's entry. Only an entry whose item has
    /// left has `Field.carried`, and only a move sets the list while it adopts.
    private static func moveBack(in entry: EntryDelta, _ fields: Fields) -> Stamp? {
        guard fields[.carried] != nil, fields.moveStamp == fields.register(.adopted)?.stamp,
            entry.maySet(.list, in: fields)
        else { return nil }
        return fields.moveStamp
    }
}
