internal import Bus
internal import ListCommands
internal import Crypto
internal import ItemRules
internal import ListCRDT
package import ListFiles
internal import PlainText
package import ReplicaStore

/// Creates the lists of a file, in transactions of many lists each. Its progress is stored in the
/// same transactions, so an interrupted import continues where it stopped, and a finished one is
/// not repeated.
package struct ListImport: Sendable {
    /// Number of lists in one transaction.
    static let chunk = 500

    private let lists: [FileList]
    private let prefix: String
    private let source: String
    private let username: String

    /// - Parameter prefix: lists without a name are named with this prefix and the number of their
    ///   line.
    package init(_ lists: [FileList], prefix: String, username: String) {
        self.lists = lists
        self.prefix = prefix
        self.username = username
        var hash = SHA256()
        hash.update(data: Array("\(prefix)\n".utf8))
        for list in lists { hash.update(data: Array("\(Self.content(list))\n".utf8)) }
        source = hash.finalize().map { byte in (byte < 16 ? "0" : "") + String(byte, radix: 16) }
            .joined()
    }

    package struct Progress: Sendable {
        package var done: Int
        package var total: Int
    }

    /// Returns how many lists it created, which is 0 if the file was imported before. Creates
    /// none if any is beyond a limit.
    ///
    /// - Parameter again: whether to repeat an import that has finished.
    package func run(into store: ReplicaStore, again: Bool = false, progress: (Progress) -> Void)
        async throws -> Int
    {
        let made = try await store.listsMade(of: source)
        let first = again && made == lists.count ? 0 : made
        try checkLimits(from: first)
        var done = first
        while done < lists.count {
            let next = min(done + Self.chunk, lists.count)
            let range = done..<next
            try await store.edit { writer in
                for list in lists[range] { try make(list, &writer) }
                try writer.note(listsMade: next, of: source)
            }
            done = next
            progress(Progress(done: done, total: lists.count))
        }
        return lists.count - first
    }

    /// What has become of the lists of an earlier import, as far as their names tell. Nil if all are in use.
    func whereabouts(in store: ReplicaStore) async throws -> (words: String, areTrashed: Bool)? {
        let known = Dictionary(grouping: try await store.lists(), by: \.name)
        let names = lists.filter { !$0.trashed }.map(name)
        let trashed = names.filter { known[$0]?.contains(where: \.trashed) == true }
        guard trashed.isEmpty else {
            let isLacking = trashed.contains { known[$0]?.allSatisfy(\.trashed) == true }
            return (
                "In the trash: \(trashed.listed). Use larder restore, or import with --again.",
                isLacking
            )
        }
        let gone = names.filter { known[$0] == nil }
        return gone.isEmpty
            ? nil : ("Renamed or deleted since: \(gone.listed). --again makes new lists.", false)
    }

    func checkLimits(from first: Int = 0) throws {
        for list in lists.dropFirst(first) { try list.checkLimits(named: name(of: list)) }
    }

    func name(of list: FileList) -> String { list.name ?? "\(prefix) \(list.line?.number ?? 0)" }

    /// Stored hashes are made of this, so it must stay as it is.
    private static func content(_ list: FileList) -> String {
        if let line = list.line { return "\(line.number):\(line.texts)" }
        var hashed = list
        hashed.settings.original = nil
        return FileWriter(.app, today: CivilDate(daysSince1970: 0)).json(hashed).written().string
    }

    private func make(_ list: FileList, _ writer: inout ReplicaWriter) throws {
        let id = try writer.newList(
            named: name(of: list), username: username, settings: list.settings)
        let items = NewItems(literal: try list.drafts.map(ReplicaWriter.checked))
        try writer.run(.add(items), on: id)
        if !list.products.isEmpty { try writer.run(.importProducts(list.products), on: id) }
        for shop in list.shops {
            let name = shop.name.map { FieldChange.set(.name, .string($0)) }
            let aisles = FieldChange.set(
                .aisles, .string(shop.aisles.joined(separator: "\n")))
            try writer.edit(id, EntryKey(.shops, shop.id), [aisles] + (name.map { [$0] } ?? []))
        }
        let shelved = [
            (Field.template, list.template), (.archived, list.archived), (.pinned, list.pinned),
        ]
        .filter(\.1).map { FieldChange.set($0.0, .bool(true)) }
        if !shelved.isEmpty {
            try writer.edit(Shelf.document(of: writer.user), EntryKey(.items, id), shelved)
        }
        if list.trashed { try writer.setTrashed(id, true) }
    }
}
