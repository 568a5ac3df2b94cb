internal import Accounts
package import GatewayDocuments
internal import GatewayHTTP
package import ListCRDT
internal import ListCommands
internal import ReplicaCore
internal import Ring

/// Deletes the entries of items that have left a list: after 90 days, or sooner if the list is full.
///
/// Its author is `Caller.upkeep`, whose operations on items are not announced, and which the history and
/// reverts leave out.
package struct ListCompactor: Sendable {
    private typealias Step = (key: EntryKey, intent: Intent)

    /// Its edits of one list wait for one another, and for no request.
    private static let lock = EntryKey(.items, EntryID(high: 0, low: 1))
    /// A full list frees so many bytes more than it needs, so that its next edits find room.
    private static let slackBytes = 256 << 10

    private let library: Library
    private let photos: PhotoStore

    package init(library: Library) {
        var unlimited = library
        unlimited.storage = nil
        unlimited.rates = RequestRates(perSecond: 0)
        self.library = unlimited
        photos = PhotoStore(library: unlimited)
    }

    /// Entries that were unlisted before this time are due, in milliseconds since 1970.
    package var dueMilliseconds: UInt64 {
        let now = library.now()
        return now - min(now, Compaction.keptDays * 86_400_000)
    }

    /// Carries the late edits of a list, and compacts it. Returns how many entries it has deleted.
    @discardableResult
    package func compact(_ id: DocumentID) async throws -> Int {
        let list = try await carryLateEdits(of: id)
        let steps = Compaction(of: list, at: library.now()).steps
        let count = try await delete(steps.filter(\.intent.removes), from: id)
        let stranded = steps.filter { !$0.intent.removes }
        if !stranded.isEmpty {
            // The list may have changed, so this is planned anew. A full one has to wait.
            try await unlessRefused {
                try await edit(id) { edit in
                    for step in Compaction(of: edit.document, at: edit.now).steps
                    where !step.intent.removes {
                        edit.perform(step)
                    }
                }
            }
        }
        return count
    }

    /// See `Library.MakeRoom`. Late edits that wait to be carried stay.
    @Sendable package func makeRoom(in id: DocumentID, for bytes: Int) async throws -> Bool {
        let reading = try await library.whole(id, trace: 0)
        var excess = reading.weight + bytes - ListLimits.weight
        if excess <= 0 { return true }
        excess += Self.slackBytes
        var steps: [Step] = []
        for step in Compaction(of: reading.document, unchangedSince: .max).steps
        where excess > 0 && step.intent.removes {
            steps.append(step)
            excess -= reading.document.entry(step.key)?.weight ?? 0
        }
        _ = try await delete(steps, from: id)
        return !steps.isEmpty
    }

    /// What has been listed again or changed since the steps were planned stays.
    private func delete(_ steps: [Step], from id: DocumentID) async throws -> Int {
        guard !steps.isEmpty else { return 0 }
        var count = 0
        try await edit(id) { edit in
            for step in steps
            where step.key.collection != .items || edit.document.entries[step.key] == nil {
                edit.perform(step)
            }
            count = edit.delta.entries.count
        }
        return count
    }

    // MARK: Carrying

    /// Returns the list as it is afterwards.
    private func carryLateEdits(of id: DocumentID) async throws -> Document {
        var list = try await library.whole(id, trace: 0).document
        let waiting = list.hidden.filter { $0.key.collection == .items && $0.value.needsCarrying }
        let byTarget = Dictionary(grouping: waiting) { $0.value.shown.movedTo ?? id }
        for target in byTarget.keys.sorted() where target != id {
            let members = try await library.read(target, .list, .access, trace: 0).document
            guard let member = list.member(whoAlsoEdits: members) else { continue }
            let items = byTarget[target, default: []].map(\.key.id)
            try await unlessRefused {
                list = try await carry(items, from: id, list, to: target, for: member)
            }
        }
        return list
    }

    /// Returns the source as it is afterwards.
    private func carry(
        _ items: [EntryID], from source: DocumentID, _ list: Document, to target: DocumentID,
        for member: UserID
    ) async throws -> Document {
        var written: Set<EntryID> = []
        let there = try await edit(target) { edit in
            try edit.run(by: .upkeep) {
                $0.store.others = [source: list]
                $0.carry(items, from: source, to: $1)
            }
            written = Set(edit.delta.entries.map(\.key.id))
        }
        let carried = items.filter { item in
            let copy = item.moved(from: source, to: target)
            return written.contains(copy) || there.hasAll(of: item, on: source, list, as: target)
        }
        let lacking = written.compactMap { there.item($0)?.photo }
        try await unlessRefused {
            let payer = Caller(user: member, username: Caller.upkeep.username)
            try await photos.copy(lacking, from: source, to: target, by: payer)
        }
        guard !carried.isEmpty else { return list }
        return try await edit(source) { edit in
            try edit.run(by: .upkeep) {
                $0.store.others = [target: there]
                $0.finishCommittedMove(of: carried, from: $1, to: target)
            }
        }
    }

    // MARK: Writing

    @discardableResult
    private func edit(_ id: DocumentID, _ change: (inout DocumentEdit) throws -> Void) async throws
        -> Document
    {
        try await library.edit(id, at: Self.lock, reading: .whole, by: .upkeep, change).document
    }

    /// What a limit of a list refuses is tried again the next day.
    private func unlessRefused(_ work: () async throws -> Void) async throws {
        do { try await work() } catch let error as APIError where error.code == .limitExceeded {}
    }
}

extension DocumentEdit {
    fileprivate mutating func perform(_ step: (key: EntryKey, intent: Intent)) {
        operate(step.key) { $0.perform(step.intent, on: step.key, dot: $1, stamp: $2) }
    }
}

extension Document {
    /// Somebody whose own device would carry late edits between the two lists.
    fileprivate func member(whoAlsoEdits other: Document) -> UserID? {
        guard trashed == nil, other.trashed == nil else { return nil }
        return list.accounts.map(\.user).first {
            role(of: $0)?.canEdit == true && other.role(of: $0)?.canEdit == true
        }
    }

    /// Whether this list got the item from `source`, and lacks nothing that was done to it there.
    /// An entry that merely names this list must learn nothing of it.
    fileprivate func hasAll(
        of item: EntryID, on source: DocumentID, _ list: Document, as target: DocumentID
    ) -> Bool {
        guard let left = list.entry(EntryKey(.items, item)),
            let copy = entry(EntryKey(.items, item.moved(from: source, to: target)))
        else { return false }
        let visited = copy.shown.visitedLists
        return (visited.isEmpty ? copy.hasMoved : visited.contains(source))
            && !left.translated(from: source, to: target).hasNews(for: copy)
    }
}
