/// What one or several operations did to one entry: the dots of the operations, their current
/// versions, and the dots of earlier versions that they replaced. A removal has no version.
///
/// `covered` and `replaced` have to be two sets. Say that b replaced a, and c replaced b. A copy
/// that has a and receives only c still needs b, since only b tells that a was replaced. With one
/// set the copy would believe that it has b, and show a for ever.
package struct EntryDelta: Hashable, Sendable {
    /// The operations that this delta contains in full, among them those of all `versions`. A dot
    /// belongs to one entry only.
    package internal(set) var covered: Context
    /// Earlier versions that the operations replaced. Disjoint from `covered`.
    package internal(set) var replaced: Context
    /// The current versions, sorted by dot, each dot once.
    package internal(set) var versions: [Version]

    /// Adds the dots of `versions` to `covered`, and takes what is covered out of `replaced`.
    package init(covered: Context, replaced: Context = Context(), versions: [Version] = []) {
        self.covered = covered
        self.versions = versions.count > 1 ? versions.sorted { $0.dot < $1.dot } : versions
        for version in versions where !covered.contains(version.dot) {
            self.covered.insert(version.dot)
        }
        self.replaced = replaced
        self.replaced.subtract(self.covered)
    }

    package var isEmpty: Bool { covered.isEmpty && replaced.isEmpty }

    /// Merges another delta of the same entry. Returns how often equal stamps had different values,
    /// which is a sign of cloned replicas.
    @discardableResult
    package mutating func merge(_ other: EntryDelta) -> Int {
        let (covered, replaced) = (self.covered, self.replaced)
        let collisions = versions.join(
            other.versions, knows: { covered.contains($0) || replaced.contains($0) },
            othersKnow: { other.knows($0) })
        self.covered.formUnion(other.covered)
        self.replaced.formUnion(other.replaced)
        self.replaced.subtract(self.covered)
        return collisions
    }

    func knows(_ dot: Dot) -> Bool {
        covered.contains(dot) || replaced.contains(dot)
    }

    package var latestStamp: Stamp? {
        versions.compactMap { $0.fields.latestStamp }.max()
    }
}
