internal import GRDB
package import ListCRDT
internal import ReplicaCore
internal import Synchronization

/// Tells what has changed in a list on this device, and who did it.
///
/// Live updates, syncs and other processes all write to the store, in any order. So a change's
/// author follows from the operations that are new, and never from the occasion for looking.
package final class ListWatch: Sendable {
    /// Returns the server's latest changes of the list, the newest first.
    package typealias History = @Sendable () async -> [HistoryAnswer.Change]

    package struct Line: Encodable, Sendable {
        package var at: UInt64
        /// Nil if only the server knows, and has not told.
        package var by: String?
        package var item: String?
        package var what: String
    }

    private struct News: Sendable {
        var changes: [ListChange] = []
        /// Whether all new operations were made on this device.
        var isOwn = true
        /// The entries with new edits that have not left this device.
        var unsent: Set<EntryID> = []
        /// All other new operations.
        var saved = Context()
    }

    private let store: ReplicaStore
    private let list: DocumentID
    private let history: History
    private let seen: Mutex<(view: ListView, context: Context)>

    package init(_ store: ReplicaStore, _ list: DocumentID, history: @escaping History)
        async throws
    {
        let document = try await store.document(list) ?? Document(kind: .list)
        self.store = store
        self.list = list
        self.history = history
        seen = Mutex((view: document.list, context: document.context))
    }

    /// The list at the last look.
    package var view: ListView { seen.withLock { $0.view } }

    /// Returns the changes since the last look, the oldest first.
    ///
    /// - Parameter live: an update that was just stored. It may spare asking the server.
    package func look(after live: LiveMessage.Change? = nil) async throws -> [Line] {
        // The database runs one read at a time, so no look goes back behind an earlier one.
        let news = try await store.read { db in try self.advance(db) }
        let isLive = live?.delta.map { news.saved.isSubset(of: $0.context) } ?? false
        let now = store.wallClock()
        var told: [HistoryAnswer.Change]?
        var lines: [Line] = []
        for change in news.changes {
            let origin: (by: String?, at: UInt64?)
            if news.isOwn || news.unsent.contains(change.id ?? EntryKey.head.id) {
                origin = (store.username, nil)
            } else if isLive {
                origin = (live?.by, live?.atMilliseconds)
            } else {
                if told == nil { told = await history() }
                let latest = told?.first { each in
                    each.wishes?.contains { $0 == change.id?.hex }
                        ?? (each.item?.id == change.id?.hex)
                }
                origin = (latest?.by, latest?.at?.milliseconds)
            }
            lines.append(
                Line(
                    at: origin.at ?? now, by: change.by ?? origin.by, item: change.item,
                    what: change.what))
        }
        return lines.sorted { $0.at < $1.at }
    }

    private func advance(_ db: Database) throws -> News {
        guard let row = try DocumentRow.load(db, list) else { return News() }
        let view = try db.view(of: row).list
        let before = seen.withLock { $0 }
        let fresh = row.context.subtracting(before.context)
        let writer = try ReplicaWriter(db, wallClock: 0)
        let unsent = try writer.pending(of: list).filter { fresh.contains($0.dot) }
        let listed = Set(view.items.map(\.id))
        let replaced = try before.view.items.map(\.id).filter { id in
            guard !listed.contains(id) else { return false }
            let entry = try EntryRow.load(db, list, EntryKey(.items, id))
            return entry?.isWanted == false && entry?.shown.wasReplaced == true
        }
        let news = News(
            changes: ListChange.between(before.view, view, replaced: replaced),
            isOwn: fresh == fresh.dots(of: writer.device.replica),
            unsent: try db.departing(from: list).union(unsent.map(\.key.id)),
            saved: fresh.subtracting(Context(unsent.map(\.dot))))
        seen.withLock { $0 = (view, row.context) }
        return news
    }
}
