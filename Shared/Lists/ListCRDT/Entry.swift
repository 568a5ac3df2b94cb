/// One entry of a document: an item, a member, or the head with the document's own fields. It
/// normally has one version. After concurrent edits it has several, and after its removal none.
package struct Entry: Hashable, Sendable {
    /// The current versions, sorted by dot, each dot once.
    package internal(set) var versions: [Version]
    /// Versions that were replaced before they arrived here. They are ignored when they arrive.
    /// Empty unless the document lacks an operation.
    package internal(set) var replaced: Context

    package init(versions: [Version] = [], replaced: Context = Context()) {
        self.versions = versions.count > 1 ? versions.sorted { $0.dot < $1.dot } : versions
        self.replaced = replaced
    }

    package var isVisible: Bool { !versions.isEmpty }

    /// Whether there is nothing to keep.
    package var isEmpty: Bool { versions.isEmpty && replaced.isEmpty }

    /// What a person sees: all versions joined.
    package var shown: Fields {
        versions.count == 1 ? versions[0].fields : Fields(joining: versions.map { $0.fields })
    }

    /// The version with the latest stamp. Its dot tells who changed the entry last. Stamps do not
    /// tell it reliably: a device can write any stamp into a version that it pushes, but the dot
    /// has to be its own.
    package var latest: Version? {
        let stamp = shown.latestStamp
        return versions.last { $0.fields.latestStamp == stamp }
    }

    /// About how much memory it takes.
    package var memoryBytes: Int {
        versions.reduce(64 + replaced.runs.count * 24) { $0 + 64 + $1.fields.memoryBytes }
    }

    /// Merges what operations did to this entry. The cost depends on the entry, not on the
    /// document.
    ///
    /// - Parameter seen: the context of the whole document before the merge. Versions that it
    ///   contains but this entry lacks were replaced or removed here, and do not come back.
    /// - Returns: how often equal stamps had different values, which is a sign of cloned replicas.
    @discardableResult
    package mutating func merge(_ delta: EntryDelta, seen: Context) -> Int {
        let awaited = replaced
        let collisions = versions.join(
            delta.versions, knows: { seen.contains($0) || awaited.contains($0) },
            othersKnow: { delta.knows($0) })
        replaced.formUnion(delta.replaced)
        replaced.subtract(seen)
        replaced.subtract(delta.covered)
        return collisions
    }

    /// Drops the versions with these dots, and stops waiting for those that have not arrived.
    mutating func end(_ ended: Context) {
        versions.end(ended)
        replaced.subtract(ended)
    }
}
