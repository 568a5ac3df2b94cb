package import Accounts
package import GatewayHTTP
package import ListCRDT
internal import Ring

/// Finds accounts by their ids and in the order of their names, and says who is an administrator and
/// who is locked. `DirectoryLayout` says where its entries are.
package struct Directory: Sendable {
    /// What is stored of one account.
    private struct Entries {
        let user: UserID
        let root: DocumentReading
        let inRoot, beyond: Entry?

        var listed: Listed? { Listed(user, entries: inRoot, beyond) }
        var nameInTrie: NameTrie.Name? { Listed(user, entries: beyond)?.name }
        var documents: [DocumentID] {
            (inRoot == nil ? [] : [.directory])
                + (beyond == nil ? [] : [.directoryEntries(of: user)])
        }
    }

    package let library: Library
    private var trie: NameTrie { NameTrie(library: library) }

    package init(library: Library) { self.library = library }

    // MARK: Reading

    /// The root's own fields, which are the server's settings.
    package func head(trace: UInt64) async throws -> Fields {
        let root = try await library.read(.directory, .account, .access, trace: trace)
        return root.document.entries[.head]?.shown ?? Fields()
    }

    /// Returns nil if the account has not been entered yet.
    package func listed(_ user: UserID, trace: UInt64) async throws -> Listed? {
        try await entries(of: user, trace: trace).listed
    }

    /// - Parameter root: the whole root, if it has been read already.
    private func entries(of user: UserID, root: DocumentReading? = nil, trace: UInt64) async throws
        -> Entries
    {
        let key = DirectoryLayout.key(of: user)
        async let beyond = library.read(
            .directoryEntries(of: user), .account, .entries([key]), trace: trace)
        let root =
            if let root { root } else {
                try await library.read(.directory, .account, .entries([key]), trace: trace)
            }
        return Entries(
            user: user, root: root, inRoot: root.document.entries[key],
            beyond: try await beyond.document.entries[key])
    }

    /// The first accounts whose names come after `name`, sorted by name.
    package func accounts(after name: String, count: Int, trace: UInt64) async throws -> [Listed] {
        let root = try await library.whole(.directory, .account, trace: trace)
        var cursor = NameTrie.Cursor(
            trie, after: name, among: Listed.all(in: root.document).map(\.name))
        var (found, seen) = ([Listed](), Set<NameTrie.Name>())
        while found.count < count {
            var names: [NameTrie.Name] = []
            while found.count + names.count < count, let next = try await cursor.next(trace: trace)
            {
                if seen.insert(next).inserted { names.append(next) }
            }
            if names.isEmpty { break }
            let accounts = try await names.concurrentTryMap(atOnce: GatewayLimits.readsAtOnceMax) {
                try await entries(of: $0.user, root: root, trace: trace).listed
            }
            // The trie may have a name that was never entered in full, or is about to go.
            found += zip(names, accounts).compactMap { $1?.name == $0 ? $1 : nil }
        }
        return found
    }

    /// Whether somebody other than `user` is an administrator and not locked.
    package func hasAdministrator(beside user: UserID? = nil, trace: UInt64) async throws -> Bool {
        let root = try await library.whole(.directory, .account, trace: trace)
        let later = try await library.whole(.directoryAdministrators, .account, trace: trace)
        let candidates =
            Listed.all(in: root.document).filter(\.isAdministrator).map(\.user)
            + later.document.entries.keys.map(\.id)
        for other in candidates where other != user {
            let listed = try await entries(of: other, root: root, trace: trace).listed
            if listed?.isAdministrator == true, listed?.isLocked == false { return true }
        }
        return false
    }

    // MARK: Writing

    /// Enters an account, or its new name. The entry is written last, so that a log-in finds it
    /// lacking and repeats all if something has failed.
    package func enter(_ account: AccountRecord, trace: UInt64) async throws {
        let caller = Caller(user: account.user, username: account.username, trace: trace)
        let known = try await entries(of: account.user, trace: trace)
        let hasRoom =
            known.root.weight < DirectoryLayout.rootWeightMax
            && known.root.context.rangeCount < DirectoryLayout.rootRangesMax
        let first: DocumentID = hasRoom ? .directory : .directoryEntries(of: account.user)
        let documents = known.documents.isEmpty ? [first] : known.documents
        if documents != [.directory] {
            let name = NameTrie.Name(text: account.username, user: account.user)
            try await trie.add(name, by: caller)
            if let old = known.nameInTrie, old != name { try await trie.remove(old, by: caller) }
        }
        for id in documents { try await set(account.listing, of: account.user, in: id, by: caller) }
    }

    /// Changes what is not nil. Returns nil if the account has not been entered.
    package func change(_ user: UserID, isLocked: Bool?, isAdministrator: Bool?, by caller: Caller)
        async throws -> Listed?
    {
        let known = try await entries(of: user, trace: caller.trace)
        let changes = [(Field.locked, isLocked), (.administrator, isAdministrator)]
            .compactMap { field, value in value.map { FieldChange.set(field, .bool($0)) } }
        if changes.isEmpty { return known.listed }
        if isAdministrator == true, known.beyond != nil {
            try await set(
                [.set(.administrator, .bool(true))], of: user, in: .directoryAdministrators,
                by: caller)
        }
        for id in known.documents { try await set(changes, of: user, in: id, by: caller) }
        return try await listed(user, trace: caller.trace)
    }

    package func setSuspended(_ isSuspended: Bool, of account: Listed, trace: UInt64) async throws {
        let caller = Caller(user: account.user, username: account.username, trace: trace)
        for id in try await entries(of: account.user, trace: trace).documents {
            try await set(
                [.set(.suspended, .bool(isSuspended))], of: account.user, in: id, by: caller)
        }
    }

    /// The entry goes last, because it leads to the rest if this has to be repeated.
    package func remove(_ user: UserID, by caller: Caller) async throws {
        let known = try await entries(of: user, trace: caller.trace)
        if let name = known.nameInTrie { try await trie.remove(name, by: caller) }
        let key = DirectoryLayout.key(of: user)
        for id in [DocumentID.directoryAdministrators] + known.documents {
            try await edit(key, in: id, by: caller) {
                if $0.document.entries[key] != nil { $0.remove(key) }
            }
        }
    }

    private func set(
        _ changes: [FieldChange], of user: UserID, in id: DocumentID, by caller: Caller
    )
        async throws
    {
        let key = DirectoryLayout.key(of: user)
        try await edit(key, in: id, by: caller) { $0.change(key, changes) }
    }

    private func edit(
        _ key: EntryKey, in id: DocumentID, by caller: Caller,
        _ change: (inout DocumentEdit) -> Void
    ) async throws {
        _ = try await library.edit(
            id, .account, at: key, reading: .entries([key]), by: caller, change)
    }
}
