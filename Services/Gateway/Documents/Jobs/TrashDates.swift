internal import Accounts
internal import GatewayHTTP
internal import ListCRDT

/// Since when the daily upkeep has seen each list in the trash. A job's delay begins anew whenever Redis
/// loses it.
struct TrashDates: Sendable {
    /// Longer than restored servers hold up a purge.
    private static let keptMilliseconds: UInt64 = 180 * 24 * 3_600_000

    private let documents: UnloggedStore

    init(library: Library) { documents = UnloggedStore(library: library) }

    /// Notes the present time if the list was not seen with this stamp before.
    func firstSeen(_ list: DocumentID, trashed: UInt64) async throws -> UInt64 {
        let (id, key) = (DocumentID.trashDates(of: list), EntryKey(.items, list))
        let (now, stamp) = (documents.library.now(), Value.int(Int64(bitPattern: trashed)))
        guard let known = await documents.read(id, entries: [key]) else {
            throw APIError.notConfirmed
        }
        if let entry = known.entries[key], entry.shown[.trashed] == stamp {
            return Self.time(entry)
        }
        guard let all = await documents.read(id, entries: nil) else { throw APIError.notConfirmed }
        let old = all.entries.filter {
            $0.key != key && Self.time($0.value) + Self.keptMilliseconds < now
        }
        let new: EntryContent = (
            key, [(.trashed, stamp), (.seenMilliseconds, .int(Int64(clamping: now)))]
        )
        guard await documents.replace(old.map { ($0.key, []) } + [new], over: all, in: id) else {
            throw APIError.notConfirmed
        }
        return now
    }

    private static func time(_ entry: Entry) -> UInt64 {
        UInt64(clamping: entry.shown[.seenMilliseconds]?.integer ?? 0)
    }
}
