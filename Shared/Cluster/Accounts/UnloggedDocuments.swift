package import ListCRDT

/// Documents that change often and need no history. A write replaces rows and leaves nothing behind.
package protocol UnloggedDocuments: Sendable {
    /// Reads the head and these entries, or all. Returns nil if too few shards answer.
    func read(_ id: DocumentID, entries keys: [EntryKey]?) async -> Document?

    /// Returns dots that have not been used in this document.
    func dots(_ count: Int, in id: DocumentID) -> [Dot]

    /// Has the shards merge a delta without logging it. Returns false if that is not confirmed.
    func write(_ delta: Delta, to id: DocumentID) async -> Bool
}

/// What an entry is to hold. Without values it is removed.
package typealias EntryContent = (key: EntryKey, values: [(field: Field, value: Value)])

extension UnloggedDocuments {
    /// - Parameter family: the one session that is needed; nil for all.
    func read(_ id: DocumentID, _ family: Identifier?) async -> Document? {
        await read(id, entries: family.map { [EntryKey(.items, $0)] })
    }

    /// Those of the person's sessions that have neither ended nor run out. Returns nil if too few
    /// shards answer.
    package func liveSessions(among families: [Identifier], of user: UserID, now: UInt64) async
        -> [Identifier]?
    {
        let keys = families.map { EntryKey(.items, $0) }
        return await read(.sessionsDocument(of: user), entries: keys).map {
            SessionBook($0, now: now).listed.map(\.family)
        }
    }

    /// Replaces the versions that were read. Concurrent ones stay and have no stamps, so readers join
    /// them by what they say. Returns false if the write is not confirmed.
    package func replace(_ contents: [EntryContent], over read: Document, in id: DocumentID) async
        -> Bool
    {
        if contents.isEmpty { return true }
        let entries = zip(contents, dots(contents.count, in: id)).map { content, dot in
            var fields = Fields()
            for (field, value) in content.values { fields.apply(.set(field, value), stamp: .zero) }
            let change = EntryDelta(
                covered: Context(dot),
                replaced: Context((read.entries[content.key]?.versions ?? []).map(\.dot)),
                versions: fields.isEmpty ? [] : [Version(dot: dot, fields: fields)])
            return (content.key, change)
        }
        return await write(Delta(kind: .account, entries: entries), to: id)
    }
}
