/// The weight of something is about how many bytes of memory it takes. Limits are set on the weight
/// and not on the bytes received, because few bytes can decode to much.
extension Entry {
    /// What the entry adds to the weight of its document. An empty entry is not kept and adds
    /// nothing.
    package var weight: Int { isEmpty ? 0 : memoryBytes }
}

extension Delta {
    /// The most that merging this delta can add to the weight of a document.
    package var weight: Int {
        entries.reduce(0) {
            $0 + Entry(versions: $1.value.versions, replaced: $1.value.replaced).weight
        }
    }
}

extension Document {
    /// How much heavier the document would become by merging `delta`; negative if lighter. Only
    /// looks at the entries that the delta names.
    ///
    /// - Parameter seen: the context of the whole document. This document may be a part of it, as
    ///   long as it has the entries that the delta names.
    package func growth(by delta: Delta, seen: Context) -> Int {
        delta.entries.reduce(0) { sum, change in
            let before = entries[change.key] ?? hidden[change.key] ?? Entry()
            var after = before
            after.merge(change.value, seen: seen)
            return sum + after.weight - before.weight
        }
    }
}
