internal import Accounts
package import ListCRDT
internal import Ring

/// Deletes photos. An offline device may still refer to one that looks unused, and sends it again then.
extension PhotoStore {
    private static let restFactor = 8

    /// Goes through all lists that have photos, and returns how many it has deleted. A list that fails
    /// keeps no other from its turn.
    package func sweepAll(keepingUnused milliseconds: UInt64) async throws -> Int {
        var (count, failure): (Int, (any Error)?) = (0, nil)
        for first in UInt8.min ... .max {
            for key in try await read(.albums(first)).entries.keys {
                let start = ContinuousClock.now
                do { count += try await sweep(key.id, keepingUnused: milliseconds) } catch {
                    failure = error
                }
                try await Task.sleep(for: (.now - start) * Self.restFactor)
            }
        }
        if let failure { throw failure }
        return count
    }

    /// - Parameter milliseconds: nil if room is needed now.
    @discardableResult
    package func sweep(_ list: DocumentID, keepingUnused milliseconds: UInt64?) async throws -> Int
    {
        let album = try await Album(of: list, in: documents)
        let reading = try DocumentReading(
            await library.ring.read(list, ReadPayload(.list, .whole), trace: 0), .list)
        if reading.exists, reading.document.entries.isEmpty { return try await removeAll(of: list) }
        let used = reading.document.usedPhotos
        let now = library.now()
        var (changed, gone): ([Album.Photo], [Identifier]) = ([], [])
        for var photo in album.photos where photo.uploaded + Self.youngMilliseconds < now {
            let since = used.contains(photo.id) ? nil : photo.unused ?? now
            if let since, since + (milliseconds ?? 0) <= now {
                gone.append(photo.id)
            } else if since != photo.unused {
                photo.unused = since
                changed.append(photo)
            }
        }
        try await remove(gone, from: album, changing: changed)
        return gone.count
    }

    /// Deletes those of these photos to which nothing refers, after the edit that needed them was refused.
    package func discard(_ photos: [Identifier], of list: DocumentID) async throws {
        guard !photos.isEmpty else { return }
        let used = try await library.whole(list, trace: 0).document.usedPhotos
        let album = try await Album(of: list, in: documents)
        try await remove(
            album.photos.map(\.id).filter { photos.contains($0) && !used.contains($0) }, from: album
        )
    }

    @discardableResult
    func removeAll(of list: DocumentID) async throws -> Int {
        let album = try await Album(of: list, in: documents)
        try await remove(album.photos.map(\.id), from: album)
        return album.photos.count
    }

    func remove(
        _ gone: [Identifier], from album: Album, changing changed: [Album.Photo] = []
    )
        async throws
    {
        for photo in gone {
            let parts = try await parts(of: photo, in: album.list)
            try await replace(
                parts.entries.keys.map { ($0, []) }, over: parts,
                in: .photoDocument(photo, of: album.list))
        }
        try await album.write(changed, removing: gone, in: documents)
        if gone.count == album.photos.count { try await set(album.list, hasPhotos: false) }
    }

    package func set(_ list: DocumentID, hasPhotos: Bool) async throws {
        let (id, key) = (DocumentID.albums(list.bytes[0]), EntryKey(.items, list))
        let known = try await read(id, entries: [key])
        guard hasPhotos != (known.entries[key] != nil) else { return }
        try await replace([(key, hasPhotos ? [(.photo, .bool(true))] : [])], over: known, in: id)
    }
}

extension Document {
    /// Unlisted items do not count. The device whose late edit brings one back has its photo.
    package var usedPhotos: Set<Identifier> {
        Set(
            entries.compactMap {
                $0.collection == .retired ? nil : Identifier(hex: $1.shown[.photo]?.text ?? "")
            })
    }
}
