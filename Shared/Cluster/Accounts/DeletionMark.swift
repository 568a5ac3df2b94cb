package import ListCRDT

extension Context {
    /// The dot that says that a list was deleted for good. No replica makes it: `TrashKeeper` adds it to
    /// the list's context, which is all that remains of a list.
    ///
    /// Without it, restored servers could not tell a deleted list from a lost one, since neither has
    /// members, and would take it back from a device. Unlike a field of the head, no concurrent edit can
    /// undo it.
    package static let deletionMark = Context(Dot(ReplicaID(rawValue: 1 << 63), 1))

    package var hasDeletionMark: Bool { Self.deletionMark.isSubset(of: self) }
}
