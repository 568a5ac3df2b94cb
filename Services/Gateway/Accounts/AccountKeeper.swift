package import Accounts
internal import Foundation
package import GatewayDocuments
package import GatewayHTTP
package import JobQueue
internal import ListCRDT
internal import Observability
internal import Ring

/// Gives accounts another name, and deletes them.
///
/// Either concerns all lists of the person, and no single write can change those. So the account's
/// document decides, and a job makes the lists agree with it. The job is queued first: it looks at
/// what the document says by then, and may run more than once.
package struct AccountKeeper: Sendable {
    package static let jobName = "account"
    /// It begins later than the access tokens of ended sessions are refused everywhere, and than most
    /// writes that were under way.
    private static let options = JobOptions(
        attempts: 100, backoff: Backoff(.exponential, milliseconds: 500, jitter: 0.5),
        delayMilliseconds: Duties.delayMilliseconds, removeOnComplete: .none,
        removeOnFail: .newest(1_000))
    /// For lists of restored servers, see `leave`.
    private static let dayMilliseconds: UInt64 = 24 * 3_600 * 1_000
    /// Those take returns for 90 days. The job tries daily, and a deleted list is gone after three more.
    private static let daysAfterRestoreMax = 94
    /// The job of a list in the trash names an owner for 30 days, and Redis has it for three more.
    private static let daysMin = 33
    private static let removalsMax = 500

    private struct AccountJob: Codable {
        /// The name under which the account is, or was when it was deleted.
        var user, username, trace: String
        /// The name that it had before. Nil if it was deleted.
        var former: String?
        /// The document of the person at the identity provider who could use a deleted account.
        var identity: String?
    }

    package let accounts: AccountHandler
    package let shelves: ShelfKeeper
    package let trash: TrashKeeper
    package let add: ShelfKeeper.Add
    /// How many days the shards keep the history of lists.
    package let historyDays: Int
    private var library: Library { accounts.library }

    package init(
        accounts: AccountHandler, shelves: ShelfKeeper, trash: TrashKeeper,
        add: @escaping ShelfKeeper.Add, historyDays: Int
    ) {
        self.accounts = accounts
        self.shelves = shelves
        self.trash = trash
        self.add = add
        self.historyDays = historyDays
    }

    // MARK: Requests

    /// Gives an account another name. The old one stays reserved for this person: whoever took it
    /// would be mistaken for them.
    func rename(_ account: AccountRecord, to name: String, by caller: Caller) async throws
        -> Username
    {
        let (old, new) = (try Username(account.username), try Username(name))
        guard old != new else { return new }
        let person = Caller(user: account.user, username: new.text, trace: caller.trace)
        let use = [(rule: RateRule.renamesPerPerson, key: account.user.hex)]
        try await accounts.limiter.admit(use, now: accounts.now())
        do { try await rename(account, from: old, to: new, by: person) } catch {
            if APIError(error).code == .usernameTaken {
                try? await accounts.limiter.forgive(use, now: accounts.now())
            }
            throw error
        }
        return new
    }

    private func rename(
        _ account: AccountRecord, from old: Username, to new: Username, by person: Caller
    ) async throws {
        try await promise(person, former: old)
        try await accounts.inTurn([old, new]) {
            guard try await accounts.record(old, trace: person.trace) == account else {
                throw APIError(.busy, "This account is being changed elsewhere. Try again.")
            }
            let renamed = AccountRecord(
                username: new, user: account.user, verifier: account.verifier,
                createdMilliseconds: account.createdMilliseconds, identity: account.identity)
            _ = try await library.edit(
                .accountDocument(new), .account, at: .head, reading: .access, by: person
            ) { edit in
                let owner = edit.document.entries[.head]?.shown[.userID]
                guard !edit.reading.exists || owner == .bytes(account.user.bytes) else {
                    throw APIError.usernameTaken(new)
                }
                edit.change(.head, renamed.changes)
            }
            // The job does it if this fails.
            try? await leaveName(old, person)
        }
    }

    /// Deletes an account for good, and returns when the last trace of it is gone from the shards.
    package func remove(_ account: AccountRecord, by caller: Caller) async throws -> UInt64 {
        try await requireAnotherAdministrator(beside: account.user, trace: caller.trace)
        let username = try Username(account.username)
        let person = Caller(user: account.user, username: username.text, trace: caller.trace)
        try await promise(person, former: nil, identity: account.identity)
        try await accounts.inTurn([username]) {
            _ = try await library.edit(
                .accountDocument(username), .account, at: .head, reading: .access, by: person
            ) { edit in
                if AccountRecord(edit.document)?.user == account.user { edit.remove(.head) }
            }
        }
        // The job does it if this fails.
        try? await forget(person, account.identity)
        let id = DocumentID.accountDocument(username)
        let mayWait = await library.ring.takesReturns(of: id, .account, from: person) != false
        let days = max(
            min(historyDays, 36_500) + 1, mayWait ? Self.daysAfterRestoreMax : Self.daysMin)
        // The shards prune once an hour.
        return library.now() + UInt64(days) * Self.dayMilliseconds + 3_600_000
    }

    /// So there is always somebody who can administrate, as long as others have accounts.
    private func requireAnotherAdministrator(beside user: UserID, trace: UInt64) async throws {
        let directory = accounts.directory
        guard try await directory.listed(user, trace: trace)?.isAdministrator == true,
            try await !directory.hasAdministrator(beside: user, trace: trace)
        else { return }
        let first = try await directory.accounts(after: "", count: 2, trace: trace)
        if first.contains(where: { $0.user != user }) {
            throw APIError(
                .lastAdministrator,
                "This is the only administrator. Make somebody else one first.")
        }
    }

    private func promise(_ person: Caller, former: Username?, identity: DocumentID? = nil)
        async throws
    {
        let job = AccountJob(
            user: person.user.hex, username: person.username,
            trace: TraceID(rawValue: person.trace).hex, former: former?.text,
            identity: identity?.hex)
        let data = String(decoding: try JSONEncoder().encode(job), as: UTF8.self)
        let new = NewJob(name: Self.jobName, data: data, options: Self.options)
        try await shelves.duties.keep(new)
        try await add(new)
    }

    // MARK: Jobs

    /// Carries out a job from the queue.
    package func work(_ queued: Job) async -> JobOutcome {
        guard let job = try? JSONDecoder().decode(AccountJob.self, from: Data(queued.data.utf8)),
            let user = UserID(hex: job.user)
        else { return .failed(reason: "the job's data is not {user, username, trace, …}") }
        let trace = TraceID(hex: job.trace)?.rawValue ?? 0
        let person = Caller(user: user, username: job.username, trace: trace)
        do {
            let outcome =
                if let former = job.former {
                    try await followName(person, former: try Username(former))
                } else {
                    try await leaveLists(
                        person, job.identity.flatMap { DocumentID(hex: $0) },
                        askedAt: queued.timestampMilliseconds)
                }
            if outcome == .completed { try await shelves.duties.end(queued) }
            return outcome
        } catch { return .retry(reason: APIError(error).code.rawValue) }
    }

    private func followName(_ person: Caller, former: Username) async throws -> JobOutcome {
        // Otherwise it was never renamed, or has another name again.
        let account = try await accounts.record(try Username(person.username), trace: person.trace)
        guard account?.user == person.user else { return .completed }
        try await leaveName(former, person)
        let key = EntryKey(.members, person.user)
        for list in try await lists(of: person) {
            _ = try await library.edit(list, at: key, reading: .access, by: person) { edit in
                guard let name = edit.document.entries[key]?.shown[.memberName]?.text,
                    name != person.username
                else { return }
                edit.change(key, [.set(.memberName, .string(person.username))])
            }
        }
        return .completed
    }

    /// Enters the new name in the directory. Nobody can log in with the old one any more, and only
    /// this person can take it again: of the account, it keeps the user id.
    private func leaveName(_ former: Username, _ person: Caller) async throws {
        let account = try await accounts.record(try Username(person.username), trace: person.trace)
        if let account { try await accounts.directory.enter(account, trace: person.trace) }
        _ = try await library.edit(
            .accountDocument(former), .account, at: .head, reading: .access, by: person
        ) { edit in
            guard AccountRecord(edit.document)?.user == person.user else { return }
            edit.remove(.head)
            edit.change(.head, [.set(.userID, .bytes(person.user.bytes))])
        }
    }

    private func leaveLists(_ person: Caller, _ identity: DocumentID?, askedAt: UInt64)
        async throws -> JobOutcome
    {
        let account = try await library.read(
            .accountDocument(try Username(person.username)), .account, .access, trace: person.trace)
        guard account.exists, account.document.entries[.head] == nil else {
            // Then the request has failed, and its sender was told.
            let isOver = askedAt > 0 && library.now() > askedAt + Self.dayMilliseconds
            return isOver ? .completed : .retry(reason: "the account is still there")
        }
        try await forget(person, identity)
        var mustWait = false
        for list in try await lists(of: person) where try await !leave(list, person) {
            mustWait = true
        }
        if mustWait {
            return .retry(reason: "restored servers", afterMilliseconds: Self.dayMilliseconds)
        }
        try await clear(.shelfDocument(person.user), .shelf, by: person)
        try await clear(.returnedAccount(of: person.user), .account, by: person)
        try await clear(.requestsDocument(of: person.user), .account, by: person)
        try await clear(.storageDocument(of: person.user), .account, by: person)
        try await clear(.offeredCopies(to: person.user), .account, by: person)
        return .completed
    }

    /// Ends the sessions of somebody who has no account any more, and takes them off the directory.
    ///
    /// - Parameter identity: the document that led to the account from the identity provider.
    private func forget(_ person: Caller, _ identity: DocumentID?) async throws {
        try await accounts.endAccess(of: person.user)
        if let identity { try await accounts.unlink(identity, from: person) }
        try await accounts.directory.remove(person.user, by: person)
    }

    private func lists(of person: Caller) async throws -> [DocumentID] {
        let shelf = try await library.whole(
            .shelfDocument(person.user), .shelf, trace: person.trace)
        return shelf.document.entries.keys.filter { $0.collection == .items }.map(\.id)
    }

    /// Takes the person out of a list, and deletes it if nobody else has it. Returns false if it has
    /// to stay for now, because restored servers may have yet to learn who else has it.
    private func leave(_ list: DocumentID, _ person: Caller) async throws -> Bool {
        let members = try await library.read(list, .list, .access, trace: person.trace)
            .document.list.accounts
        guard members.contains(where: { $0.user == person.user }) else { return true }
        if members.count == 1 {
            if try await trash.takesReturns(of: list, person) { return false }
            try await trash.deleteAtOnce(list, of: person)
            return true
        }
        let key = EntryKey(.members, person.user)
        var heir: UserID?
        let left = try await accounts.editOwners(of: list, at: key, by: person) { edit in
            heir = edit.document.heir(of: person.user)
            if let heir {
                edit.change(EntryKey(.members, heir), [.set(.role, .int(Role.owner.rawValue))])
            }
            if edit.document.role(of: person.user)?.canManage == true {
                edit.endInvitations()
                edit.closeLinks(above: nil)
            }
            edit.removeFormerGuests(of: person.user)
            edit.remove(key)
        }
        for member in left.document.list.members where member.user == heir {
            try await shelves.keep(member.user, list, username: member.name, by: person)
        }
        return true
    }

    /// Removes all entries of a document.
    private func clear(_ id: DocumentID, _ kind: DocumentKind, by person: Caller) async throws {
        var isMore = true
        while isMore {
            _ = try await library.edit(
                id, kind, at: .head, reading: .whole, by: person
            ) { edit in
                let keys = edit.document.stored.filter(\.value.isVisible).map(\.key)
                    .prefix(Self.removalsMax)
                for key in keys { edit.remove(key) }
                isMore = !keys.isEmpty
            }
        }
    }
}

extension Document {
    /// Who becomes the owner of this list when `user` leaves it: nobody if there is another owner,
    /// otherwise whoever has been in it the longest, editors first.
    fileprivate func heir(of user: UserID) -> UserID? {
        let others = list.accounts.filter { $0.user != user }
        guard !others.contains(where: { $0.role == .owner }) else { return nil }
        return others.min { left, right in
            if left.role != right.role { return left.role.canEdit && !right.role.canEdit }
            return (joined(left.user), left.user) < (joined(right.user), right.user)
        }?.user
    }
}
