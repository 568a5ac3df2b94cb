import ItemRules
import ListCRDT
package import Ring
package import WebPush

/// An item that a change has added or assigned.
package struct ItemNews: Sendable {
    /// An assignment is news for so long, since it may have been made offline.
    static let assignmentMilliseconds: UInt64 = 7 * 24 * 3_600_000

    private let author: UserID
    private let username: String
    let item: EntryID
    /// Nil if it was added. Later edits of the item may bring the same assignment again.
    let assignment: (to: UserID, stamp: Stamp)?

    package var deed: Deed {
        Deed(by: author, username: username, item: item, assignee: assignment?.to)
    }

    /// Runs for every change, so it only looks at the delta.
    package static func all(in change: LiveChange) -> [ItemNews] {
        // Only what a device returns after a restore has loose dots, or those of several replicas.
        guard change.delta.kind == .list, change.delta.loose.isEmpty else { return [] }
        var news: [ItemNews] = []
        func note(_ item: EntryID, _ assignment: (to: UserID, stamp: Stamp)?) {
            news.append(
                ItemNews(
                    author: change.author, username: change.username, item: item,
                    assignment: assignment))
        }
        var sender: ReplicaID?
        for (key, entry) in change.delta.entries {
            guard let version = entry.versions.last else { continue }
            guard sender == nil || sender == version.dot.replica else { return [] }
            sender = version.dot.replica
            guard key.collection == .items else { continue }
            if entry.replaced.isEmpty,
                !Wish(ItemView(key.id, Entry(versions: [version]))).draft.isSeconding
            {
                note(key.id, nil)
            }
            // Of several joined operations, any may have assigned it.
            if let register = version.fields.register(.assignee), let user = register.value.user,
                register.stamp.replica == sender,
                entry.covered.dotCount > 1 || register.stamp == version.fields.latestStamp,
                register.stamp.milliseconds + assignmentMilliseconds > change.atMilliseconds
            {
                note(key.id, (user, register.stamp))
            }
        }
        return news
    }
}
