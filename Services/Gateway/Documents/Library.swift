internal import Accounts
package import GatewayHTTP
package import ListCRDT
internal import Observability
package import Ring

/// Reads and edits single documents for the JSON API.
package struct Library: Sendable {
    /// Deletes the oldest unlisted entries of a list until so many bytes fit into it, or none is left.
    /// Returns whether the list has become lighter, or they fit already.
    package typealias MakeRoom = @Sendable (DocumentID, _ bytes: Int) async throws -> Bool

    private struct LacksRoom: Error {
        let bytes: Int
    }

    package let ring: any DocumentStore
    package let replica: GatewayReplica
    let entryLocks: KeyedLock
    package let room = DocumentLimiter()
    private let recent = RecentDocuments()
    package var rates: RequestRates
    /// Nil if accounts may store any amount.
    package var storage: StorageQuota?
    package var makeRoom: MakeRoom = { _, _ in false }
    package let now: @Sendable () -> UInt64

    package init(
        ring: any DocumentStore, rates: RequestRates, replica: GatewayReplica = GatewayReplica(),
        now: @escaping @Sendable () -> UInt64
    ) {
        self.ring = ring
        self.rates = rates
        self.now = now
        self.replica = replica
        entryLocks = KeyedLock()
    }

    /// Reads a document or a part of it. Of a list that was read as a whole lately, only the news
    /// is read, and the answer has all of it.
    package func read(
        _ id: DocumentID, _ kind: DocumentKind = .list, _ what: ReadPayload.What, trace: UInt64
    ) async throws -> DocumentReading {
        // What tells of accounts is not kept in memory for longer than it is needed.
        if kind == .list, what.isOfEntries, let known = recent.document(id) {
            let news = ReadPayload(kind, .missing(since: known.context))
            let result = await ring.read(id, news, trace: trace)
            await RequestExecutor.add(weight: result.weight)
            let reading = try DocumentReading(result, kind, after: known)
            if known.context.isSubset(of: reading.context) {
                recent.keep(reading.document, weight: reading.weight, id)
                return reading
            }
            // The shards have lost or deleted something that was known here.
            recent.forget(id)
        }
        let reading = try DocumentReading(
            await ring.read(id, ReadPayload(kind, what), trace: trace), kind)
        if kind == .list, what == .whole {
            recent.keep(reading.document, weight: reading.weight, id)
        }
        return reading
    }

    /// Reads the whole document.
    package func whole(_ id: DocumentID, _ kind: DocumentKind = .list, trace: UInt64) async throws
        -> DocumentReading
    {
        try await read(id, kind, .whole, trace: trace)
    }

    /// - Parameter list: all of it.
    package func outline(of list: Document, _ id: DocumentID) -> ListOutline {
        recent.outline(of: list, id)
    }

    /// Reads what an edit needs, lets `change` make the edit, and writes it. Returns the document
    /// as it is after two of its three shards have committed the edit.
    ///
    /// - Parameter key: the edited entry, like `others`. Edits of the same entry run one after the other.
    /// - Parameter change: called a second time if its edit needs an unusual `ReplicaScope`, or room.
    /// - Parameter beforeWriting: the last step that may refuse the edit.
    package func edit(
        _ id: DocumentID, _ kind: DocumentKind = .list, at key: EntryKey,
        and others: [EntryKey] = [],
        reading what: ReadPayload.What,
        by caller: Caller, _ change: (inout DocumentEdit) throws -> Void,
        beforeWriting: (DocumentEdit) async throws -> Void = { _ in }
    ) async throws -> DocumentReading {
        try await edit(
            id, kind, locking: [key] + others, isWhole: what == .whole, by: caller,
            read: { try await read(id, kind, what, trace: caller.trace) }, change: change,
            beforeWriting: beforeWriting)
    }

    /// The same for a caller who knows a better way to the document's present state.
    ///
    /// - Parameter read: called once the entries are locked.
    package func edit(
        _ id: DocumentID, _ kind: DocumentKind, locking keys: [EntryKey], isWhole: Bool,
        by caller: Caller, read: () async throws -> DocumentReading,
        change: (inout DocumentEdit) throws -> Void,
        beforeWriting: (DocumentEdit) async throws -> Void = { _ in }
    ) async throws -> DocumentReading {
        var mayMakeRoom = kind == .list
        while true {
            do {
                return try await attempt(
                    id, kind, locking: keys, isWhole: isWhole, by: caller, read: read,
                    change: change, beforeWriting: beforeWriting)
            } catch let lack as LacksRoom {
                guard mayMakeRoom, try await makeRoom(id, lack.bytes) else {
                    throw APIError.listFull
                }
                mayMakeRoom = false
            }
        }
    }

    private func attempt(
        _ id: DocumentID, _ kind: DocumentKind, locking keys: [EntryKey], isWhole: Bool,
        by caller: Caller, read: () async throws -> DocumentReading,
        change: (inout DocumentEdit) throws -> Void,
        beforeWriting: (DocumentEdit) async throws -> Void
    ) async throws -> DocumentReading {
        try await entryLocks.withLocks(keys.map { KeyedLock.Key(document: id, entry: $0) }) {
            let (reading, left) =
                kind == .list ? try await withRoom(of: caller.payer, read) : (try await read(), nil)
            func begin(_ scope: ReplicaScope) -> DocumentEdit {
                var edit = DocumentEdit(id, reading, life: replica.current(scope), now: now())
                edit.hasProducts = isWhole
                edit.hiddenProducts = reading.document.hiddenProducts(from: caller)
                edit.hasRoom = left ?? .plenty == .plenty && !reading.isNearlyFull
                return edit
            }
            var edit = begin(ReplicaScope(usualFor: keys.first, in: kind))
            do {
                try change(&edit)
                let needed = ReplicaScope(needing: edit.delta, to: reading.document)
                if !edit.delta.isEmpty, needed != edit.life.scope {
                    await leaveNoGap(edit, by: caller)
                    edit = begin(needed)
                    try change(&edit)
                }
                if let storage, left?.fits(edit.delta, in: reading) == false {
                    throw APIError.storageFull(storage.bytesMax)
                }
                return try await submit(edit, of: reading, by: caller, beforeWriting)
            } catch {
                await leaveNoGap(edit, by: caller)
                throw error
            }
        }
    }

    /// If the account's room has to be looked up, that happens during the read.
    private func withRoom(of payer: UserID, _ read: () async throws -> DocumentReading) async throws
        -> (DocumentReading, StorageQuota.Room?)
    {
        guard let storage else { return (try await read(), nil) }
        if storage.hasPlenty(payer) { return (try await read(), .plenty) }
        async let left = storage.room(of: payer)
        return (try await read(), await left)
    }

    /// A refused edit's dots are used again. If later ones are in use, the document is told that these
    /// have done nothing. Every gap would lengthen its context for good, and so each sync.
    ///
    /// An edit that may still be written has ended its incarnation.
    private func leaveNoGap(_ edit: DocumentEdit, by caller: Caller) async {
        guard replica.isCurrent(edit.life) else { return }
        var unused = Context()
        for (replica, dots) in edit.minted.ranges.reversed()
        where !edit.life.takeBack(dots, on: edit.id) {
            unused.insert(replica, dots)
        }
        guard !unused.isEmpty, edit.reading.exists else { return }
        let nothing = Delta(kind: edit.delta.kind, entries: [], loose: unused)
        // If this fails, the gap stays, which costs some bytes.
        _ = await ring.write(
            Submission(
                author: caller.user, username: caller.username, replica: edit.life.replica,
                trace: caller.trace,
                writes: [.init(document: edit.id, delta: nothing, isLogged: false)]))
    }

    /// - Parameter reading: the document before the edit.
    private func submit(
        _ edit: DocumentEdit, of reading: DocumentReading, by caller: Caller,
        _ beforeWriting: (DocumentEdit) async throws -> Void
    ) async throws -> DocumentReading {
        guard !edit.delta.isEmpty else { return edit.reading }
        for push in edit.delta.pushes(of: edit.life.replica) {
            try push.checkPush(from: edit.life.replica)
        }
        let members = edit.document.memberCount
        guard members <= ListLimits.members || members <= reading.document.memberCount else {
            throw APIError.tooManyMembers
        }
        // Others can cause changes of someone's shelf. And whatever can be removed was counted when
        // it was written.
        let isCounted = edit.delta.kind == .list
        if isCounted, edit.delta.entries.contains(where: { !$1.isRemoval(at: $0) }) {
            let wait = rates.secondsToWrite(caller.rated, now: now())
            if wait > 0 { throw APIError.wroteTooMuch(waitSeconds: wait) }
        }
        guard room.take(edit.delta, in: edit.id, reading, isOwn: true) else {
            throw LacksRoom(bytes: edit.delta.weight)
        }
        defer { room.leave(edit.delta, edit.id) }
        try await beforeWriting(edit)
        let context: Context
        do {
            context = try await write(edit.delta, to: edit.id, as: edit.life.replica, by: caller)
        } catch {
            replica.end(edit.life)
            throw error
        }
        if isCounted {
            recent.merge(edit.delta, into: edit.id)
            rates.wrote(edit.delta, by: caller.rated, now: now())
            storage?.wrote(edit.delta, to: edit.id, by: caller.payer)
        }
        return DocumentReading(
            document: edit.reading.document, context: edit.reading.context.union(context))
    }

    /// Returns the document's context once the operations are committed.
    package func write(_ delta: Delta, to id: DocumentID, as replica: ReplicaID, by caller: Caller)
        async throws -> Context
    {
        var context = Context()
        for push in delta.pushes(of: replica) {
            let submission = Submission(
                author: caller.user, username: caller.username, replica: replica,
                trace: caller.trace, writes: [Submission.Write(document: id, delta: push)])
            guard let result = await ring.write(submission).first, result.status == .committed
            else { throw APIError.notConfirmed }
            context.formUnion(result.context)
        }
        return context
    }
}

extension DocumentReading {
    fileprivate var isNearlyFull: Bool {
        let limit = ListLimits.weight - GatewayLimits.optionalWeightMargin
        return weight >= limit && listedWeight >= limit
    }
}

extension ReadPayload.What {
    /// Whether the whole document answers the question too.
    fileprivate var isOfEntries: Bool {
        switch self {
        case .access, .entries: true
        case .missing, .operations, .history, .log, .context, .listedWeight: self == .whole
        }
    }
}

extension Document {
    /// Number of members, invitations and links. What a removal leaves behind does not count, so
    /// that a full list never refuses one.
    fileprivate var memberCount: Int {
        entries.values[entries.range(of: .members)].count {
            !$0.shown.isDeparture && $0.shown[.closedLink] == nil
        }
    }
}
