internal import Accounts
internal import Foundation
package import GatewayHTTP
package import JobQueue
package import ListCRDT
internal import Ring
internal import Synchronization

/// Deletes lists for good: when a person asks for it, after 30 days in the trash, or when the last
/// member has left.
///
/// Whoever reads such a list notes it here, as `Upkeep` does daily, and a job waits for that time. So
/// the days count from when the servers first saw the list in the trash. A device may have put it
/// there long before, offline or with a wrong clock.
///
/// The job first closes the list, so that nobody has a role in it any more. Only when no edit can be
/// under way does it remove everything, by ordinary operations. An owner who takes the list out of
/// the trash at the same moment keeps it as it was. `deleteForGood` does not wait, and its job removes
/// what was still under way.
///
/// What remains is the document's context, with `Context.deletionMark`. It keeps out whatever a device,
/// or a shard that was away, still has of the list. The hourly upkeep removes the list's log
/// (`LogEraser`), and what has passed through Redis (`RedisPruner`).
package final class TrashKeeper: Sendable {
    /// Removes what these people were offered of a list after a restore.
    package typealias ForgetCopies = @Sendable (DocumentID, [UserID]) async throws -> Void

    package static let queue = "trash"
    /// So long after a deletion, neither Postgres nor Redis has anything that the list said.
    package static let goneMilliseconds = 3 * dayMilliseconds
    private static let dayMilliseconds: UInt64 = 24 * 3_600 * 1_000
    private static let keptMilliseconds = 30 * dayMilliseconds
    /// Much longer than a gateway believes in a role, and than a write can be under way.
    private static let closedMilliseconds: UInt64 = 10 * 60 * 1_000
    private static let removalsMax = 500
    private static let notedMax = 100_000
    /// Finished jobs are not kept, because a list may be noted again under the same id.
    private static let options = JobOptions(
        attempts: 1_000, backoff: Backoff(.exponential, milliseconds: 60_000, jitter: 0.5),
        removeOnComplete: .none, removeOnFail: .none)

    private struct Deletion: Codable, Hashable {
        /// The list, and the stamp with which it was put into the trash.
        var list: String, trashed: UInt64
        /// An owner of the list, who counts as the author.
        var user, username: String

        /// Nil if the list is not in the trash.
        init?(_ id: DocumentID, _ document: Document) {
            guard let stamp = document.trashed else { return nil }
            let owner = document.list.members.first { $0.role == .owner }
            (list, trashed) = (id.hex, stamp.time)
            user = (owner?.user ?? Caller.upkeep.user).hex
            username = owner?.name ?? Caller.upkeep.username
        }

        /// For a list that has the deletion mark, whose job needs no stamp.
        init(marked id: DocumentID, by caller: Caller) {
            list = id.hex
            trashed = 0
            user = caller.user.hex
            username = caller.username
        }

        /// - Parameter mark: tells the job from others for the same deletion.
        func job(after milliseconds: UInt64, mark: String = "") throws -> NewJob {
            var options = TrashKeeper.options
            options.delayMilliseconds = milliseconds
            return NewJob(
                name: "delete",
                data: String(decoding: try JSONEncoder().encode(self), as: UTF8.self),
                options: options, id: "\(list)-\(trashed)\(mark)")
        }
    }

    private let library: Library
    private let shelves: ShelfKeeper
    private let add: ShelfKeeper.Add
    private let forgetCopies: ForgetCopies
    private let storage: StorageQuota?
    private let dates: TrashDates
    private let photos: PhotoStore
    /// What was noted today. It is noted again tomorrow, in case Redis has lost the job.
    private let noted = Mutex<(day: UInt64, deletions: Set<Deletion>)>((0, []))

    package init(
        library: Library, shelves: ShelfKeeper, add: @escaping ShelfKeeper.Add,
        forgetCopies: @escaping ForgetCopies = { _, _ in }
    ) {
        // Closing a list adds a field, which a full account must be able to do.
        var withoutQuota = library
        withoutQuota.storage = nil
        self.library = withoutQuota
        storage = library.storage
        self.forgetCopies = forgetCopies
        self.shelves = shelves
        self.add = add
        dates = TrashDates(library: library)
        photos = PhotoStore(library: library)
    }

    /// Plans the deletion of a list if it is in the trash.
    ///
    /// - Parameter document: at least the list's head and members.
    package func note(_ list: DocumentID, _ document: Document) async {
        // If this fails, the list stays in the trash until it is noted again.
        try? await plan(list, document)
    }

    /// The daily look at a list. It needs nothing that Redis has.
    package func look(at list: DocumentID) async throws {
        let reading = try await library.read(list, .list, .access, trace: 0)
        let document = reading.document
        let upkeep = Caller.upkeep
        if reading.context.hasDeletionMark { return try await erase(list, by: upkeep) }
        if document.isAbandoned(now: library.now()) {
            if try await !takesReturns(of: list, upkeep) {
                try await deleteAtOnce(list, of: upkeep)
            }
            return
        }
        guard let deletion = Deletion(list, document) else { return }
        let since = try await dates.firstSeen(list, trashed: deletion.trashed)
        if document.closed != nil || library.now() >= since + Self.keptMilliseconds {
            try await add(deletion.job(after: 0, mark: "-due"))
        } else {
            try await plan(list, document)
        }
    }

    /// Whether devices may have yet to return who has the list, or that it has left the trash.
    package func takesReturns(of list: DocumentID, _ caller: Caller) async throws -> Bool {
        guard let isTaken = await library.ring.takesReturns(of: list, .list, from: caller) else {
            throw APIError.notConfirmed
        }
        return isTaken
    }

    private func plan(_ list: DocumentID, _ document: Document) async throws {
        guard let deletion = Deletion(list, document) else { return }
        let today = library.now() / Self.dayMilliseconds
        let isNew = noted.withLock { noted in
            if noted.day != today || noted.deletions.count >= Self.notedMax { noted = (today, []) }
            return noted.deletions.insert(deletion).inserted
        }
        guard isNew else { return }
        do { try await add(deletion.job(after: Self.keptMilliseconds)) } catch {
            noted.withLock { _ = $0.deletions.remove(deletion) }
            throw error
        }
    }

    /// Carries out a job from the queue.
    package func work(_ job: Job) async -> JobOutcome {
        guard let deletion = try? JSONDecoder().decode(Deletion.self, from: Data(job.data.utf8)),
            let list = DocumentID(hex: deletion.list), let user = UserID(hex: deletion.user)
        else { return .failed(reason: "the job's data is not {list, trashed, user, username}") }
        let owner = Caller(user: user, username: deletion.username, trace: 0)
        do { return try await delete(list, trashed: deletion.trashed, by: owner) } catch {
            return .retry(reason: APIError(error).code.rawValue)
        }
    }

    /// Deletes a list for good now: also while restored shards take returns, and also if the servers do
    /// not have it, so that no device can return it. It can be repeated.
    ///
    /// - Parameter check: gets the list's head and members, and throws if it has to stay.
    package func deleteForGood(
        _ list: DocumentID, by caller: Caller, if check: (DocumentReading) throws -> Void = { _ in }
    ) async throws {
        _ = try await close(list, by: caller, if: check)
        try await add(Deletion(marked: list, by: caller).job(after: Self.closedMilliseconds))
        try await mark(list, by: caller)
        try await erase(list, by: caller)
    }

    /// Deletes a list for good that only this person has, without the time in the trash.
    package func deleteAtOnce(_ list: DocumentID, of owner: Caller) async throws {
        try await deleteForGood(list, by: owner) { reading in
            guard reading.document.list.accounts.allSatisfy({ $0.user == owner.user }) else {
                throw APIError(.busy, "Somebody has just joined this list.")
            }
        }
    }

    private func delete(_ list: DocumentID, trashed: UInt64, by owner: Caller) async throws
        -> JobOutcome
    {
        let reading = try await library.read(list, .list, .access, trace: 0)
        if reading.context.hasDeletionMark {
            try await erase(list, by: owner)
            return .completed
        }
        let document = reading.document
        guard document.trashed?.time == trashed else {
            // If it was closed before, it has to get back onto the shelves.
            try await keepShelves(list, document, by: owner)
            return .completed
        }
        if document.closed == nil {
            if try await takesReturns(of: list, owner) { return .completed }
            let closed = try await library.edit(list, at: .head, reading: .access, by: owner) {
                guard $0.document.trashed?.time == trashed else { return }
                $0.change(.head, [.set(.closed, .int(Int64(bitPattern: trashed)))])
            }
            try await keepShelves(list, closed.document, by: owner)
        }
        let since = document.closed?.milliseconds ?? library.now()
        let now = library.now()
        guard now >= since + Self.closedMilliseconds else {
            return .retry(
                reason: "closed", afterMilliseconds: since + Self.closedMilliseconds - now)
        }
        try await mark(list, by: owner)
        try await erase(list, by: owner)
        return .completed
    }

    /// Returns the list's head and members.
    private func close(
        _ list: DocumentID, by caller: Caller, if check: (DocumentReading) throws -> Void = { _ in }
    ) async throws -> Document {
        try await library.edit(list, at: .head, reading: .access, by: caller) { edit in
            try check(edit.reading)
            guard edit.document.entries[.head] != nil, edit.document.closed == nil else { return }
            edit.change(.head, [.set(.trashed, .bool(true))])
            guard let trashed = edit.document.trashed else { return }
            edit.change(.head, [.set(.closed, .int(Int64(bitPattern: trashed.time)))])
        }.document
    }

    /// From here on nothing brings the list back.
    private func mark(_ list: DocumentID, by caller: Caller) async throws {
        let delta = Delta(kind: .list, entries: [], loose: .deletionMark)
        let submission = Submission(
            author: caller.user, username: caller.username, replica: ReplicaID(rawValue: 0),
            trace: caller.trace, writes: [.init(document: list, delta: delta, isLogged: false)])
        guard await library.ring.write(submission).first?.status == .committed else {
            throw APIError.notConfirmed
        }
    }

    /// Removes all that a marked list has, and gives its members the room. What only the members lead to
    /// goes before them.
    private func erase(_ list: DocumentID, by caller: Caller) async throws {
        // An edit that was under way may have opened it again.
        let document = try await close(list, by: caller)
        let members = document.list.accounts.map(\.user)
        let former = document.entries.filter {
            $0.key.collection == .members && $0.value.shown.isDeparture
        }
        try await keepShelves(list, document, by: caller)
        try await forgetCopies(list, members + former.map(\.key.id))
        try await photos.removeAll(of: list)
        while try await removeSome(of: list, by: caller) {}
        for member in members { await storage?.weighAgain(list, for: member) }
    }

    private func keepShelves(_ list: DocumentID, _ document: Document, by owner: Caller)
        async throws
    {
        for member in document.list.accounts {
            try await shelves.keep(member.user, list, username: member.name, by: owner)
        }
    }

    /// Removes a part of a marked list: items first, the head last. Returns whether there was
    /// anything to remove.
    private func removeSome(of list: DocumentID, by owner: Caller) async throws -> Bool {
        var keys: ArraySlice<EntryKey> = []
        _ = try await library.edit(
            list, at: .head, reading: .whole, by: owner
        ) { edit in
            keys = edit.document.stored.filter(\.value.isVisible).map(\.key)
                .sorted { $0.removalRank > $1.removalRank }.prefix(Self.removalsMax)
            for key in keys { edit.remove(key) }
        }
        return !keys.isEmpty
    }
}

extension Caller {
    /// The author of what the servers do to a list by themselves.
    package static let upkeep = Caller(user: .operators, username: "upkeep")
}

extension Document {
    /// Whether nobody has the list, and nobody can join it.
    fileprivate func isAbandoned(now: UInt64) -> Bool {
        let view = list
        return entries[.head] != nil && view.accounts.isEmpty
            && !view.invitations.contains { now < $0.expiresMilliseconds ?? 0 }
    }
}

extension EntryKey {
    fileprivate var removalRank: Int {
        switch collection {
        case .head: 0
        case .members: 1
        default: 2
        }
    }
}
