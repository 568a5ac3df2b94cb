internal import Accounts
internal import GatewayHTTP
package import ListCRDT

/// The document that lists the photos of one list. An entry is written before its photo and removed
/// after it, so that no photo is out of reach.
package struct Album: Sendable {
    package struct Photo: Sendable {
        package let id: Identifier
        package let bytes: Int
        /// Whose quota it uses.
        package let payer: UserID
        let uploaded: UInt64
        /// When the upkeep first saw that nothing refers to it.
        var unused: UInt64?
    }

    package let list: DocumentID
    package let photos: [Photo]
    private let document: Document

    package init(of list: DocumentID, in documents: UnloggedStore) async throws {
        guard let document = await documents.read(.album(of: list), entries: nil) else {
            throw APIError.notConfirmed
        }
        (self.list, self.document, photos) = (list, document, Self.photos(in: document))
    }

    static func photos(in document: Document) -> [Photo] {
        document.entries.map { key, entry in
            let fields = entry.shown
            let marks = entry.versions.compactMap { $0.fields[.seenMilliseconds]?.integer }
            return Photo(
                id: key.id, bytes: Int(clamping: fields[.storedBytes]?.integer ?? 0),
                payer: fields[.userID]?.user ?? .zero,
                uploaded: UInt64(clamping: fields[.createdMilliseconds]?.integer ?? 0),
                unused: marks.count < entry.versions.count
                    ? nil : marks.max().map(UInt64.init(clamping:)))
        }
    }

    func hasRoom(for bytes: Int) -> Bool {
        photos.count < ListLimits.photos
            && photos.reduce(bytes) { $0 + $1.bytes } <= ListLimits.albumBytes
    }

    package func write(
        _ changed: [Photo], removing gone: [Identifier] = [], in documents: UnloggedStore
    )
        async throws
    {
        let contents = changed.map { photo -> EntryContent in
            var values: [(field: Field, value: Value)] = [
                (.storedBytes, .int(Int64(photo.bytes))), (.userID, .bytes(photo.payer.bytes)),
                (.createdMilliseconds, .int(Int64(clamping: photo.uploaded))),
            ]
            if let since = photo.unused {
                values.append((.seenMilliseconds, .int(Int64(clamping: since))))
            }
            return (EntryKey(.items, photo.id), values)
        }
        let all = contents + gone.map { (EntryKey(.items, $0), []) }
        guard await documents.replace(all, over: document, in: .album(of: list)) else {
            throw APIError.notConfirmed
        }
    }
}
