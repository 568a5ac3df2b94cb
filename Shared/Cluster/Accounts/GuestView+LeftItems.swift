package import ListCRDT

/// What a guest gets of the entries of items that have left the list.
///
/// An item that had left before the link was made is deleted on their device. Of one that has left
/// since, they get what a late edit has to be merged with, such as its tick. A first sync has that too,
/// because a device cannot be given a version later whose dot it already has.
///
/// Stamps cannot always tell the two apart: a device that was offline may remove an item a second time,
/// and an entry learns of each further move. So a removed or moved item comes without the texts that are
/// older than the link. A late edit has these itself.
extension GuestView {
    private static let texts: [Field] =
        [
            .name, .note, .category, .photo, .recipe, .section, .aisle, .laterGuess, .shareAmounts,
            .calendarResource, .calendarProperties, .calendarState,
        ] + Field.calendarText

    /// Reads only the stamps of removals, moves and withdrawals, because carrying makes others newer.
    package func hasLeftSinceLink(_ entry: Entry) -> Bool {
        let stamps = entry.versions.map(\.fields).flatMap { fields in
            [
                fields[.removed] == .null ? nil : fields.register(.removed),
                fields.movedTo == nil ? nil : fields.register(.list),
                fields.isWithdrawn ? fields.register(.withdrawn) : nil,
            ].compactMap { $0?.stamp }
        }
        return stamps.min() ?? .zero > linkStamp
    }

    func versions(ofLeftItem change: EntryDelta) -> [Version] {
        let getsOthers = hasLeftSinceLink(Entry(versions: change.versions))
        return change.versions.compactMap { version in
            if version.dot.replica.belongs(to: user) { return version }
            guard getsOthers else { return nil }
            return version.isRemovedOrMoved ? withoutOldTexts(version) : version
        }
    }

    /// Only the whole entry tells whether a guest may get a version with old texts, such as a
    /// withdrawal. Then they get only what it has replaced, and not its dot. So the item leaves their
    /// screen at once, and their next sync brings the version.
    func live(ofLeftItem change: EntryDelta) -> EntryDelta {
        let versions = versions(ofLeftItem: change)
        let hasOldTexts = versions.contains {
            !$0.dot.replica.belongs(to: user) && withoutOldTexts($0) != $0
        }
        return hasOldTexts
            ? EntryDelta(covered: Context(), replaced: change.replaced)
            : EntryDelta(covered: change.covered, replaced: change.replaced, versions: versions)
    }

    private func withoutOldTexts(_ version: Version) -> Version {
        var fields = version.fields
        let isNew = fields.register(.name)?.stamp ?? .zero > linkStamp
        for field in Self.texts {
            // This one is written along with a withdrawal, and may repeat the name.
            let isOld =
                field == .shareAmounts ? !isNew : fields.register(field)?.stamp ?? .zero < linkStamp
            if isOld { fields.overwrite(field, with: nil) }
        }
        return Version(dot: version.dot, fields: fields)
    }
}

extension EntryDelta {
    func isOfLeftItem(at key: EntryKey) -> Bool {
        key.collection == .items && !versions.isEmpty && !Entry(versions: versions).isListed
    }
}

extension Version {
    /// Any other version may be listed again together with one of these, so it needs its name.
    fileprivate var isRemovedOrMoved: Bool {
        fields.movedTo != nil
            || Entry(versions: [self]).edits.shares.allSatisfy { $0.added <= $0.taken }
    }
}
