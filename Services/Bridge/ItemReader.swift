import ListCRDT
import Ring
import Synchronization

/// Reads from the shards which items of a list have changed, and how they are now. Few reads are under
/// way at once, since each may bring a whole list.
final class ItemReader: Sendable {
    struct News {
        /// The list's context.
        let version: Context
        let keys: [EntryKey]
        /// Whether these are all listed items, because the shards cannot tell what has changed.
        let isWhole: Bool
    }

    private static let readsAtOnceMax = 8

    private let read: LiveAccess.Read
    private let turns = Mutex<(taken: Int, waiting: [CheckedContinuation<Void, Never>])>((0, []))

    init(read: @escaping LiveAccess.Read) { self.read = read }

    /// Nil if too few shards answer, like the next.
    func news(of list: DocumentID, since: Context) async -> News? {
        guard let result = await ask(list, .missing(since: since)) else { return nil }
        // Loose dots do not say what they have removed, and restored servers have gone back.
        let isExact = result.delta?.loose.isEmpty != false && since.isSubset(of: result.context)
        guard isExact || since.isEmpty else { return await news(of: list, since: Context()) }
        let entries = (result.delta?.entries).map(Array.init) ?? []
        // A new copy has nothing to delete, and a guest must not learn of items that have left.
        var keys = entries.filter { key, change in
            key.collection == .items
                && (!since.isEmpty || Entry(versions: change.versions).isListed)
        }.map(\.key)
        let head = entries.first { $0.key == .head }.flatMap { EntryNews($0.value) }
        // A guessed category depends on the kind of list, without an edit of its item.
        if !since.isEmpty, head?.registers.contains(where: { $0.field == .kind }) == true {
            guard let all = await news(of: list, since: Context()) else { return nil }
            keys = Set(keys + all.keys).sorted()
        }
        return News(version: result.context, keys: keys, isWhole: since.isEmpty)
    }

    /// These items, with the list's head and members.
    func items(_ keys: [EntryKey], of list: DocumentID) async -> AccessLookup? {
        await ask(list, .entries(keys)).map { AccessLookup($0, .list, askedAt: 0) }
    }

    private func ask(_ list: DocumentID, _ what: ReadPayload.What) async -> ReadResult? {
        await withCheckedContinuation { continuation in
            let isFree = turns.withLock { turns in
                turns.taken += 1
                if turns.taken > Self.readsAtOnceMax { turns.waiting.append(continuation) }
                return turns.taken <= Self.readsAtOnceMax
            }
            if isFree { continuation.resume() }
        }
        defer {
            turns.withLock { turns -> CheckedContinuation<Void, Never>? in
                turns.taken -= 1
                return turns.waiting.isEmpty ? nil : turns.waiting.removeFirst()
            }?.resume()
        }
        if Task.isCancelled { return nil }
        let result = await read(list, ReadPayload(.list, what))
        return result.status == .found ? result : nil
    }
}
