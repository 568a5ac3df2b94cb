internal import Accounts
internal import GatewayHTTP
package import ListCRDT
internal import Ring
internal import Synchronization

/// Limits what one account stores in all lists together.
///
/// A list counts with what the account has written to it, but with no more than it weighs now. Like
/// its history, the entries of items that have left it do not count. The account's ledger on the ring
/// has these numbers. Gateways add to it in steps, and weigh the lists only at the limit.
package final class StorageQuota: Sendable {
    package enum Room: Sendable {
        case plenty
        /// The limit is reached. `spareBytes` more are kept for ticks and other small changes.
        case spare
        case usedUp
    }

    private struct Account {
        var bytes: [DocumentID: Int] = [:]
        /// The sum of `bytes`.
        var sum = 0
        /// What the ledger lacks, and by how much that has raised `total`.
        var unsaved: [DocumentID: Int] = [:]
        var unsavedTotal = 0
        /// How many operations the ledger has, unless another gateway has written to it since.
        var ledgerDots: UInt64?
        var isSaving = false
        var restsUntil = ContinuousClock.now

        var total: Int { sum + max(0, bytes.count - usualEntriesMax) * furtherEntryBytes }

        init(bytes: [DocumentID: Int] = [:]) {
            self.bytes = bytes
            sum = bytes.values.reduce(0, +)
        }

        mutating func add(_ more: Int, to list: DocumentID) {
            let before = total
            bytes[list, default: 0] += more
            unsaved[list, default: 0] += more
            sum += more
            unsavedTotal += total - before
        }

        mutating func subtract(_ freed: Int, from list: DocumentID) {
            let before = bytes[list] ?? 0
            let left = max(0, before - freed)
            bytes[list] = left == 0 ? nil : left
            sum -= before - left
        }

        /// The ledger has got what an earlier state had not saved.
        mutating func noteSaved(_ earlier: Account) {
            unsaved = unsaved.merging(earlier.unsaved, uniquingKeysWith: -).filter { $0.value > 0 }
            unsavedTotal -= earlier.unsavedTotal
        }
    }

    /// A ledger has an entry for each list and each album. Beyond as many as a person can use, each
    /// counts with `furtherEntryBytes` more, so that the ledger is bounded however little the lists hold.
    private static let usualEntriesMax = 2 * ListLimits.items
    private static let furtherEntryBytes = 64 << 10
    /// A ledger is written after this part of the quota. A restart forgets no more.
    private static let steps = 256
    private static let entriesAtOnceMax = 500
    /// Beyond this many lists, weighing them is followed by a rest for each. During the rest only those
    /// are weighed that have changed.
    private static let listsWithoutRest = 32
    private static let rest = Duration.milliseconds(20)

    package let bytesMax: Int
    private let library: Library
    private let documents: UnloggedStore
    private let turns = KeyedLock()
    private let accounts = Mutex<[UserID: Account]>([:])

    package init(bytesMax: Int, library: Library) {
        (self.bytesMax, self.library) = (bytesMax, library)
        documents = UnloggedStore(library: library)
    }

    /// The push that crosses the limit is taken whole, and must not use all of this up.
    private var spareBytes: Int { max(bytesMax / 4, 8 * GatewayLimits.bodyBytesMax) }

    /// Whether that is known without a read.
    package func hasPlenty(_ user: UserID) -> Bool {
        accounts.withLock { $0[user]?.total ?? .max < bytesMax }
    }

    package func room(of user: UserID) async -> Room {
        if hasPlenty(user) { return .plenty }
        let used = await usage(of: user, isExact: false)
        return used < bytesMax ? .plenty : used < bytesMax + spareBytes ? .spare : .usedUp
    }

    /// - Parameter isExact: whether to weigh the lists also below the limit.
    package func usage(of user: UserID, isExact: Bool) async -> Int {
        // With too many waiting, the last count has to do.
        try? await turns.withLock(.init(document: user, entry: .head)) {
            guard isExact || !hasPlenty(user) else { return }
            if isResting(user), await saveChanged(of: user, weighing: true) { return }
            await count(user, isExact: isExact)
        }
        return accounts.withLock { $0[user]?.total ?? 0 }
    }

    /// Gives the account the room of a list that was deleted, and of its photos. If that fails, they count
    /// until all lists are weighed again.
    func weighAgain(_ list: DocumentID, for user: UserID) async {
        try? await turns.withLock(.init(document: user, entry: .head)) {
            accounts.withLock { accounts in
                for id in [list, .album(of: list)] { accounts[user]?.unsaved[id, default: 0] += 0 }
            }
            if await !saveChanged(of: user, weighing: true) {
                await count(user, isExact: false, weighing: [list, .album(of: list)])
            }
        }
    }

    private func isResting(_ user: UserID) -> Bool {
        accounts.withLock { $0[user].map { $0.restsUntil > .now } ?? false }
    }

    package func wrote(_ delta: Delta, to list: DocumentID, by user: UserID) {
        guard delta.kind == .list else { return }
        // A removal still counts a few bytes, which has its list weighed again.
        let weight = delta.entries.reduce(0) { sum, entry in
            let versions = entry.value.isUnlisted(at: entry.key) ? [] : entry.value.versions
            return sum + Entry(versions: versions, replaced: entry.value.replaced).weight
        }
        wrote(weight, to: list, by: user)
    }

    /// - Parameter list: or the `Album` of one.
    package func wrote(_ weight: Int, to list: DocumentID, by user: UserID) {
        guard weight > 0 else { return }
        accounts.withLock { $0[user]?.add(weight, to: list) }
        saveIfDue(user)
    }

    private func saveIfDue(_ user: UserID) {
        let isDue = accounts.withLock { accounts in
            guard accounts[user]?.isSaving == false,
                accounts[user]?.unsavedTotal ?? 0 >= bytesMax / Self.steps
            else { return false }
            accounts[user]?.isSaving = true
            return true
        }
        guard isDue else { return }
        Task {
            let isSaved = try? await turns.withLock(.init(document: user, entry: .head)) {
                let isResting = isResting(user)
                let isDone =
                    isResting || hasPlenty(user)
                    ? await saveChanged(of: user, weighing: isResting) : false
                if !isDone { await count(user, isExact: false) }
                return accounts.withLock { $0[user]?.ledgerDots != nil }
            }
            accounts.withLock { $0[user]?.isSaving = false }
            // More may have been written meanwhile.
            if isSaved == true { saveIfDue(user) }
        }
    }

    /// Saves without reading the whole ledger. Returns false if memory may not have all of that.
    private func saveChanged(of user: UserID, weighing: Bool) async -> Bool {
        guard let account = accounts.withLock({ $0[user] }), let dots = account.ledgerDots,
            account.unsaved.count <= ReadPayload.entriesMax
        else { return false }
        let id = DocumentID.storageDocument(of: user)
        let keys = account.unsaved.keys.sorted().map { EntryKey(.items, $0) }
        let what: ReadPayload.What = keys.isEmpty ? .context : .entries(keys)
        guard let part = try? await library.read(id, .account, what, trace: 0),
            part.context.dotCount == dots
        else { return false }
        let changed = account.bytes.filter { account.unsaved[$0.key] != nil }
        let left = weighing ? await weighed(changed, of: user) : changed
        let saved = await save(left, over: changed.filter { left[$0.key] == nil }, part, id)
        accounts.withLock { accounts in
            accounts[user]?.ledgerDots = saved
            guard saved != nil else { return }
            accounts[user]?.noteSaved(account)
            for (list, bytes) in changed {
                accounts[user]?.subtract(bytes - (left[list] ?? 0), from: list)
            }
        }
        return true
    }

    /// Brings the ledger and the memory up to date. While the ledger cannot be read, memory decides.
    ///
    /// - Parameter weighing: lists that are weighed in any case.
    private func count(_ user: UserID, isExact: Bool, weighing: Set<DocumentID> = []) async {
        let id = DocumentID.storageDocument(of: user)
        let unsaved = accounts.withLock { accounts in
            if accounts[user] == nil, accounts.count >= GatewayLimits.ratedPeopleMax {
                accounts = [:]
            }
            return accounts[user]?.unsaved ?? [:]
        }
        guard let ledger = try? await library.whole(id, .account, trace: 0) else {
            return accounts.withLock { $0[user, default: Account()].ledgerDots = nil }
        }
        let stored = ledger.document.entries.reduce(into: [DocumentID: Int]()) { stored, entry in
            let told = entry.value.versions.compactMap { $0.fields[.storedBytes]?.integer }
            stored[entry.key.id] = Int(told.max() ?? 0)
        }
        let bytes = stored.merging(unsaved, uniquingKeysWith: +).filter { $0.value > 0 }
        let isNeeded = isExact || Account(bytes: bytes).total >= bytesMax
        let isResting = isResting(user)
        let weighsAll = isNeeded && !isResting
        let doubtful = bytes.filter { list, _ in
            weighsAll || isResting && unsaved[list] != nil || weighing.contains(list)
        }
        let left = await weighed(doubtful, of: user)
        var account = Account(
            bytes: bytes.filter { doubtful[$0.key] == nil }.merging(left, uniquingKeysWith: +))
        account.restsUntil = accounts.withLock { $0[user]?.restsUntil } ?? .now
        if weighsAll, bytes.count > Self.listsWithoutRest {
            account.restsUntil = .now + Self.rest * bytes.count
        }
        account.ledgerDots = await save(account.bytes, over: stored, ledger, id)
        accounts.withLock { accounts in
            account.isSaving = accounts[user]?.isSaving ?? false
            if account.ledgerDots == nil { account.unsaved = unsaved }
            for (list, bytes) in accounts[user]?.unsaved ?? [:] where bytes > unsaved[list] ?? 0 {
                account.add(bytes - (unsaved[list] ?? 0), to: list)
            }
            accounts[user] = account
        }
    }

    /// Without the lists that were purged. One that cannot be read counts as before.
    private func weighed(_ bytes: [DocumentID: Int], of user: UserID) async -> [DocumentID: Int] {
        let lists = Array(bytes.keys)
        let weights = await lists.concurrentMap(atOnce: GatewayLimits.readsAtOnceMax) {
            list -> Int? in
            guard list.isDerived else {
                let question = ReadPayload(.list, .listedWeight)
                let result = await self.library.ring.read(list, question, trace: 0)
                return result.status == .found ? result.weight : nil
            }
            return await self.documents.read(list, entries: nil).map { album in
                Album.photos(in: album).reduce(0) { $0 + ($1.payer == user ? $1.bytes : 0) }
            }
        }
        return zip(lists, weights).reduce(into: [:]) { left, each in
            if each.1 != 0 { left[each.0] = min(bytes[each.0] ?? 0, each.1 ?? .max) }
        }
    }

    /// Returns how many operations the ledger has then, or nil if it is not confirmed.
    private func save(
        _ bytes: [DocumentID: Int], over stored: [DocumentID: Int], _ ledger: DocumentReading,
        _ id: DocumentID
    ) async -> UInt64? {
        let changed = Set(bytes.keys).union(stored.keys).filter { bytes[$0] != stored[$0] }.sorted()
        for start in stride(from: 0, to: changed.count, by: Self.entriesAtOnceMax) {
            let contents = changed[start...].prefix(Self.entriesAtOnceMax).map {
                list -> EntryContent in
                (
                    EntryKey(.items, list),
                    bytes[list].map { [(.storedBytes, .int(Int64($0)))] } ?? []
                )
            }
            guard await documents.replace(contents, over: ledger.document, in: id) else {
                return nil
            }
        }
        return ledger.context.dotCount + UInt64(changed.count)
    }
}

extension StorageQuota.Room {
    /// By how much an entry may grow beyond the limit.
    private static let changeBytesMax = 1 << 10

    /// - Parameter reading: has the entries that the delta names.
    package func fits(_ delta: Delta, in reading: DocumentReading) -> Bool {
        if self == .plenty { return true }
        // A device that cannot found its list would lose sight of it.
        let changes = delta.entries.count {
            $0.key.collection != .items || reading.document.entries[$0.key] != nil
        }
        let growth = reading.document.listedGrowth(by: delta, seen: reading.context)
        if self == .spare { return growth <= changes * Self.changeBytesMax }
        // The way to more room leads through the trash.
        let isTrashed = delta[.head]?.versions.contains { $0.fields[.trashed]?.truth == true }
        let entersTrash = isTrashed == true && reading.document.trashed == nil
        return growth <= (entersTrash && reading.exists ? Self.changeBytesMax : 0)
    }
}
