internal import Foundation
internal import GRDB
internal import ListCRDT
internal import ReplicaCore
internal import SyncProtocol

/// A row of the table `document`: what this device knows of a document, apart from its entries.
struct DocumentRow {
    let id: DocumentID
    let kind: DocumentKind
    /// All operations that the stored document contains, this device's own included.
    var context = Context()
    /// All operations that the server ever reported as durable on two of three shards.
    var acknowledged = Context()
    /// The highest counter that this device's current replica id has used in this document.
    var counter: UInt64 = 0
    /// If set, the next sync fetches the whole document before anything else, for this reason.
    var replay: Replay.Reason?
    /// Why the server refuses the document. `notConfirmed` is different: the server takes changes,
    /// but has lost operations that were durable.
    var trouble: SyncStatus?
    /// Whether the next refusal of a push counts; see `SentPart.wasRefused`.
    var wasRefused = false
    /// What the server still has of the document, if it has lost some and takes it back.
    var held: Context?
    var name: String?
    var trashed = false
    /// This person's role in the list, or nil if it is not known on this device yet.
    var role: Role?
    /// Whether the person's shelf (their list of lists) names this list.
    var shelved = false
    /// When the server last told all that it has of the document, by this device's clock.
    var syncedAtMilliseconds: UInt64?

    /// Whether the server takes no changes of the document for now. The device then only asks for
    /// it.
    var isRefused: Bool {
        trouble != nil && (replay == nil ? trouble != .notConfirmed : replay == .findingOut)
    }

    /// Whether the device offers the server what it has lost. Who has to find out about a clone
    /// first needs the whole document, so only a server that has nothing of it gets the offer.
    var isOffered: Bool {
        trouble != nil && (replay == nil || replay == .findingOut && trouble == .gone)
    }

    init(id: DocumentID, kind: DocumentKind) {
        self.id = id
        self.kind = kind
    }

    init(_ row: Row) throws {
        id = try row.identifier("id")
        guard let kind = DocumentKind(rawValue: try row.decode(forColumn: "kind")) else {
            throw DecodingFailure.malformed(.tag)
        }
        self.kind = kind
        context = try row.context("context")
        acknowledged = try row.context("acknowledged")
        counter = try row.number("counter")
        let reason: UInt8 = try row.decode(forColumn: "replay")
        replay = reason == 0 ? nil : Replay.Reason(rawValue: reason) ?? .findingOut
        trouble = try row.decode(UInt8?.self, forColumn: "trouble").flatMap(SyncStatus.init)
        held = try row.decode(Data?.self, forColumn: "held").map {
            try Context(decoding: [UInt8]($0))
        }
        wasRefused = try row.decode(forColumn: "wasRefused")
        name = try row.decode(forColumn: "name")
        trashed = try row.decode(forColumn: "trashed")
        role = try row.decode(Int64?.self, forColumn: "role").flatMap(Role.init)
        shelved = try row.decode(forColumn: "shelved")
        syncedAtMilliseconds = try row.decode(Int64?.self, forColumn: "syncedAt").map(
            UInt64.init(bitPattern:))
    }

    static func load(_ db: Database, _ id: DocumentID) throws -> DocumentRow? {
        try db.row("SELECT * FROM document WHERE id = ?", [id.blob]).map(DocumentRow.init)
    }

    func save(_ db: Database) throws {
        try db.run(
            """
            INSERT OR REPLACE INTO document
                (id, kind, context, acknowledged, counter, replay, trouble, held, wasRefused, name, trashed,
                role, shelved, syncedAt)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """,
            [
                id.blob, kind.rawValue, context.blob, acknowledged.blob, counter.column,
                replay?.rawValue ?? 0,
                trouble?.rawValue, held?.blob, wasRefused, name, trashed, role?.rawValue, shelved,
                syncedAtMilliseconds?.column,
            ])
    }

    /// Updates name, trash state or role from an entry that changed. `shown` is nil if the entry is
    /// gone.
    mutating func reflect(_ key: EntryKey, _ shown: Fields?, for user: UserID) {
        if key == .head {
            name = shown?[.name]?.text ?? name
            trashed = shown?[.trashed]?.truth ?? false
        } else if key.collection == .members, key.id == user {
            role = shown?[.role]?.integer.flatMap(Role.init)
        }
    }
}
