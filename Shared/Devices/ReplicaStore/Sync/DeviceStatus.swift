internal import GRDB
package import ListCRDT
package import ReplicaCore
package import SyncProtocol

/// The state of an account on this device: what has reached the server, what waits, and what was
/// refused.
package struct DeviceStatus: Sendable {
    package struct Waiting: Sendable {
        package let list: DocumentID
        package let name: String
        package let operations: Int
        package let sinceMilliseconds: UInt64
    }

    /// An operation that the server refused.
    package struct Refused: Sendable {
        package let list: DocumentID
        package let listName: String
        /// Nil if the operation concerns the list itself.
        package let item: String?
        package let intent: Intent
        package let atMilliseconds: UInt64
        package let status: SyncStatus
        /// Whether it is sent again once its list and the account have room.
        package let waitsForRoom: Bool
    }

    /// A list that the server refuses, or of which it has lost a part. This device keeps its copy.
    package struct Trouble: Sendable {
        package let list: DocumentID
        package let name: String
        package let status: SyncStatus

        /// What the person can do about it, in whole sentences.
        package var advice: String {
            let accepting = "accept your copy: in the app under Sync, or with larder copies."
            if status == .forbidden {
                return "If the server was restored, ask an owner of the list to \(accepting)"
            }
            let who = status == .gone ? "whoever made the list" : "an owner of the list"
            return """
                If the server was restored, ask \(who) to \(accepting) \
                If none is listed there, have the server's administrator run larder doctor.
                """
        }
    }

    package let username: String
    package let server: String
    package let replica: ReplicaID
    package let loggedIn: Bool
    package let syncedAtMilliseconds: UInt64?
    /// How many operations of this device are durable on two of three shards.
    package let acknowledged: Int
    package let waiting: [Waiting]
    package let refused: [Refused]
    package let troubles: [Trouble]
}

extension ReplicaStore {
    package func status() async throws -> DeviceStatus {
        try await read { db in
            guard let row = try db.row("SELECT * FROM device") else {
                throw DecodingFailure.malformed(.shape)
            }
            return DeviceStatus(
                username: try row.decode(forColumn: "username"),
                server: try row.decode(forColumn: "server"),
                replica: try row.replica("replica"),
                loggedIn: try row.decode(String?.self, forColumn: "accessToken") != nil,
                syncedAtMilliseconds: try row.decode(Int64?.self, forColumn: "syncedAt").map(
                    UInt64.init(bitPattern:)),
                acknowledged: try row.decode(forColumn: "acknowledged"),
                waiting: try db.waiting(), refused: try db.refused(), troubles: try db.troubles())
        }
    }

    /// When the oldest copy among these lists was last synced, or nil if that is not known.
    ///
    /// - Parameter lists: nil for all.
    package func syncedAt(_ lists: Set<DocumentID>?) async throws -> UInt64? {
        let times = try await read { db in
            try db.rows("SELECT * FROM document WHERE \(Database.shownLists)").map(DocumentRow.init)
                .filter { lists?.contains($0.id) != false && !$0.acknowledged.isEmpty }
                .map(\.syncedAtMilliseconds)
        }
        return times.contains(nil) ? nil : times.compactMap(\.self).min()
    }

    /// Forgets the refused operations, after their author has seen them.
    package func forgetRefused() async throws {
        try await edit { writer in try writer.db.run("DELETE FROM setAside") }
    }

    /// This device's edits of a list that are not acknowledged yet, oldest first.
    package func pendingChanges(of list: DocumentID) async throws -> [(
        item: String?, intent: Intent, at: UInt64
    )] {
        try await read { db in
            try ReplicaWriter(db, wallClock: 0).pending(of: list).filter {
                !$0.key.collection.isBookkeeping && !$0.intent.isBookkeeping
                    && $0.intent != .change([.replacement])
            }.map { operation in
                let name = try EntryRow.load(db, list, operation.key)?.shown[.name]?.text
                return (
                    operation.key.collection == .items ? name : nil, operation.intent,
                    operation.atMilliseconds
                )
            }
        }
    }
}

extension Database {
    fileprivate func waiting() throws -> [DeviceStatus.Waiting] {
        try rows(
            """
            SELECT document.id, coalesce(document.name, 'your shelf') AS name, count(*) AS operations, min(at) AS since
            FROM operation JOIN document ON document.id = operation.document
            GROUP BY document.id ORDER BY since, name
            """
        ).map { row in
            DeviceStatus.Waiting(
                list: try row.identifier("id"), name: try row.decode(forColumn: "name"),
                operations: try row.decode(forColumn: "operations"),
                sinceMilliseconds: try row.number("since"))
        }
    }

    fileprivate func troubles() throws -> [DeviceStatus.Trouble] {
        try rows(
            "SELECT * FROM document WHERE \(Self.shownLists) AND trouble IS NOT NULL ORDER BY name, id"
        )
        .map(DocumentRow.init)
        .compactMap { row in
            row.trouble.map {
                .init(list: row.id, name: row.name ?? row.id.hex, status: $0)
            }
        }
    }

    fileprivate func refused() throws -> [DeviceStatus.Refused] {
        try rows(
            """
            SELECT setAside.*, document.name AS listName
            FROM setAside JOIN document ON document.id = setAside.document ORDER BY sequence
            """
        ).map { row in
            DeviceStatus.Refused(
                list: try row.identifier("document"),
                listName: try row.decode(String?.self, forColumn: "listName") ?? "",
                item: try row.decode(forColumn: "name"),
                intent: try Intent(decoding: try row.bytes("intent")),
                atMilliseconds: try row.number("at"),
                status: SyncStatus(rawValue: try row.decode(forColumn: "status")) ?? .invalid,
                waitsForRoom: try row.decode(forColumn: "waitsForRoom"))
        }.filter(\.intent.isToldIfRefused)
    }
}
