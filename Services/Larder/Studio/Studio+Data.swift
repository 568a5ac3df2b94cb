import Accounts
import Bus
import ListCRDT
import ReplicaStore
import Ring
import ShardStore

/// A list that a search has found.
struct FoundList: Encodable {
    let id: String
    let name, role: String?
}

extension Studio {
    private static let repairSeconds = 30
    /// Entries that are read of one shelf.
    private static let shelvedMax = 20_000

    func schema(_ query: StudioQuery) async throws -> [ShardInspector.Table] {
        try await ask(query) { try await $0.tables() }
    }

    func rows(_ query: StudioQuery) async throws -> TablePage {
        let table = try query.value("table", "named") { $0 }
        return try await ask(query) { try await TablePage(table, $0, query) }
    }

    private func ask<Answer>(
        _ query: StudioQuery, _ question: (ShardInspector) async throws -> Answer
    )
        async throws -> Answer
    {
        let shards = try await placement().shards
        let shard = try query.value("shard", "one of \(shards.map(\.id.name).listed)") { name in
            shards.first { $0.id.name == name }
        }
        return try await question(ShardInspector(try OpenShard(shard, zones).connection))
    }

    func copies(_ query: StudioQuery) async throws -> DocumentCopies {
        let id = try query.value("document", "an id: 32 of 0–9 and a–f") {
            DocumentID(hex: $0.lowercased())
        }
        return try await DocumentCopies(id, offset: query.offset, try await placement(), zones)
    }

    func verify() async throws -> ShardCensus {
        try await ShardCensus.take(try await placement(), zones)
    }

    func repair() async throws -> RingCopies {
        guard try await !Instances(redis: redis).live(role: "ring-router").isEmpty else {
            throw DeviceError.tryAgain("no_router", "Repairs need a ring-router, and none runs.")
        }
        return try await SurveyBoard(redis: redis).repair(wait: Self.repairSeconds) { _, _ in }
    }

    /// The lists of the person with this user name, or the document whose id the text contains, as
    /// the address of a list does.
    func lists(_ query: StudioQuery) async throws -> [FoundList] {
        let text = try query.value("search", "a user name or the id of a list") { $0.lowercased() }
        let table = try await placement()
        if let name = try? Username(text),
            let user = try await entries(of: .accountDocument(name), table)[.head]?[.userID]?.user
        {
            return try await entries(of: .shelfDocument(user), table)
                .filter { $0.key.collection == .items }
                .map { key, fields in
                    let role = fields[.role]?.integer.flatMap(Role.init(rawValue:))
                    return FoundList(
                        id: key.id.hex, name: fields[.name]?.text, role: role.map { "\($0)" })
                }.sorted { ($0.name ?? "", $0.id) < ($1.name ?? "", $1.id) }
        }
        guard
            let id = text.firstMatch(of: /[0-9a-f]{32}/).flatMap({ DocumentID(hex: "\($0.output)") }
            )
        else {
            throw DeviceError.refused(
                "not_found", "Nobody has the user name \(text), and it is not the id of a list.")
        }
        let head = try await entries(of: id, table, limit: 1)[.head]
        return [FoundList(id: id.hex, name: head?[.name]?.text, role: nil)]
    }

    /// What any copy of a document shows, so that one that is behind hides nothing.
    private func entries(of id: DocumentID, _ table: PlacementTable, limit: Int = shelvedMax)
        async throws -> [EntryKey: Fields]
    {
        let (copies, silent) = await OpenShard.ask(table.shards(holding: id), zones) { open in
            try await ShardInspector(open.connection).entries(in: id...id, after: nil, limit: limit)
                .map { (key: $0.key, entry: try Entry(decoding: $0.state)) }
        }
        if copies.isEmpty, let first = silent.first {
            throw DeviceError.tryAgain(
                "silent", "No copy can be read. \(first.shard): \(first.reason)")
        }
        return Dictionary(
            copies.joined().filter(\.entry.isVisible).map { ($0.key, $0.entry.shown) }
        ) {
            ($0.latestStamp ?? .zero) < ($1.latestStamp ?? .zero) ? $1 : $0
        }
    }
}
