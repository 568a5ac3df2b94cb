package import ListCRDT

extension Dot {
    /// A logged removal also covers this dot if its own does not tell who has made it.
    package static let ofUnknownMaker = Dot(ReplicaID(rawValue: 1 << 63), 2)
}

extension WritePayload.Return {
    /// What a returned state does to a document, as operations for its history.
    package func operations(joining state: Delta, into document: Document) -> [LoggedOperation] {
        let versions = state.entries.flatMap { key, entry in
            // Shards keep a replaced version in their logs until they prune what names it.
            let known = entry.isUnlisted(at: key) ? document.entry(key)?.versions ?? [] : []
            let replaced = Context(known.map(\.dot).filter(state.loose.contains))
            return entry.versions.filter { !document.context.contains($0.dot) }.map {
                let delta = EntryDelta(covered: Context($0.dot), replaced: replaced, versions: [$0])
                return operation($0.dot, key, delta)
            }
        }
        return versions + removals(by: state, from: document)
    }

    /// A deletion leaves nothing but its dot among the loose ones, and nobody can tell which that is.
    /// So each is logged under any of those that are new. That of an unlisted entry is no news.
    private func removals(by state: Delta, from document: Document) -> [LoggedOperation] {
        let new = state.loose.subtracting(document.context).ranges
        guard let first = new.first else { return [] }
        let isOnePersons = new.allSatisfy { $0.replica.hasOwner(of: first.replica) }
        let dots = new.lazy.flatMap { replica, range in range.lazy.map { Dot(replica, $0) } }
        let removed = document.entries.filter { key, entry in
            [.items, .shops, .products].contains(key.collection)
                && state[key]?.versions.isEmpty != false
                && entry.versions.allSatisfy { state.loose.contains($0.dot) }
        }
        return zip(removed, dots).map { entry, dot in
            let covered = Context(isOnePersons ? [dot] : [dot, .ofUnknownMaker])
            let replaced = Context(entry.value.versions.map(\.dot))
            return operation(dot, entry.key, EntryDelta(covered: covered, replaced: replaced))
        }
    }

    private func operation(_ dot: Dot, _ key: EntryKey, _ delta: EntryDelta) -> LoggedOperation {
        var operation = LoggedOperation(
            dot: dot, key: key, author: by, atMilliseconds: atMilliseconds, delta: delta)
        operation.isReturned = true
        return operation
    }
}
