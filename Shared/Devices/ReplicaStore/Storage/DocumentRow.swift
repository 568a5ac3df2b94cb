internal import Foundation
internal import GRDB
internal import ListCRDT
internal import ReplicaCore
internal import SyncProtocol

/// A row of the table `document`: what this device knows of a document, apart from its entries.
@dynamicMemberLookup
struct DocumentRow {
    var standing: Standing
    var name: String?
    var trashed = false
    /// This person's role in the list, or nil if it is not known on this device yet.
    var role: Role?
    /// Whether the person's shelf (their list of lists) names this list.
    var shelved = false
    /// When the server last told all that it has of the document, by this device's clock.
    var syncedAtMilliseconds: UInt64?

    var id: DocumentID { standing.id }
    var kind: DocumentKind { standing.kind }

    subscript<Value>(dynamicMember path: WritableKeyPath<Standing, Value>) -> Value {
        get { standing[keyPath: path] }
        set { standing[keyPath: path] = newValue }
    }

    /// Without its outbox.
    var stored: StoredDocument {
        StoredDocument(standing, isEditor: role?.canEdit == true, isTrashed: trashed)
    }

    init(id: DocumentID, kind: DocumentKind) { standing = Standing(id: id, kind: kind) }

    init(_ row: Row) throws {
        guard let kind = DocumentKind(rawValue: try row.decode(forColumn: "kind")) else {
            throw DecodingFailure.malformed(.tag)
        }
        standing = Standing(id: try row.identifier("id"), kind: kind)
        standing.context = try row.context("context")
        standing.acknowledged = try row.context("acknowledged")
        standing.counter = try row.number("counter")
        let reason: UInt8 = try row.decode(forColumn: "replay")
        standing.replay = reason == 0 ? nil : Replay.Reason(rawValue: reason) ?? .findingOut
        standing.trouble = try row.decode(UInt8?.self, forColumn: "trouble").flatMap(
            SyncStatus.init)
        standing.held = try row.decode(Data?.self, forColumn: "held").map {
            try Context(decoding: [UInt8]($0))
        }
        standing.wasRefused = try row.decode(forColumn: "wasRefused")
        name = try row.decode(forColumn: "name")
        trashed = try row.decode(forColumn: "trashed")
        role = try row.decode(Int64?.self, forColumn: "role").flatMap(Role.init)
        shelved = try row.decode(forColumn: "shelved")
        syncedAtMilliseconds = try row.decode(Int64?.self, forColumn: "syncedAt").map(
            UInt64.init(bitPattern:))
    }

    static func load(_ db: Database, _ id: DocumentID) throws -> DocumentRow? {
        try db.rows("SELECT * FROM document WHERE id = ?", [id.blob], as: DocumentRow.init).first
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
                id.blob, kind.rawValue, standing.context.blob, standing.acknowledged.blob,
                standing.counter.column, standing.replay?.rawValue ?? 0, standing.trouble?.rawValue,
                standing.held?.blob, standing.wasRefused, name, trashed, role?.rawValue, shelved,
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
