package import ListCRDT

/// Which photos of one list to send and to fetch, each in the order of `referenced`.
package struct PhotoPlan: Sendable {
    package private(set) var uploads: [Identifier] = []
    package private(set) var downloads: [Identifier] = []
    /// Neither side has these. They may have come with an item from another list, which has them.
    package private(set) var missing: [Identifier] = []

    /// - Parameters:
    ///   - referenced: by the list's items and products.
    ///   - remote: those that the server lists.
    ///   - unconfirmed: those whose upload from here has not ended. The server lists a photo before it
    ///     has all of it.
    package init(
        referenced: [Identifier], local: [Identifier], remote: [Identifier],
        unconfirmed: [Identifier] = [], mayEdit: Bool = true
    ) {
        let (local, remote) = (Set(local), Set(remote))
        var seen: Set<Identifier> = []
        for photo in referenced where seen.insert(photo).inserted {
            switch (local.contains(photo), remote.contains(photo)) {
            case (false, true): downloads.append(photo)
            case (false, false): if mayEdit { missing.append(photo) }
            case (true, let isListed):
                if mayEdit, !isListed || unconfirmed.contains(photo) { uploads.append(photo) }
            }
        }
    }
}
