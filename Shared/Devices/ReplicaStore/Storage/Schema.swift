internal import Foundation
internal import GRDB
internal import ListCRDT

/// The tables of an account's SQLite file. Never change a migration that was released: add a new
/// one.
enum Schema {
    static var migrator: DatabaseMigrator {
        var migrator = DatabaseMigrator()
        migrator.registerMigration("0001-device") { db in try db.execute(sql: device) }
        migrator.registerMigration("0002-restored-servers") { db in
            try db.execute(
                sql: """
                    ALTER TABLE document ADD COLUMN held BLOB;
                    ALTER TABLE document ADD COLUMN wasRefused INTEGER NOT NULL DEFAULT 0;
                    """)
        }
        migrator.registerMigration("0003-departures") { db in try db.execute(sql: departures) }
        migrator.registerMigration("0004-departed-entries") { db in
            try db.execute(
                sql: """
                    ALTER TABLE departure ADD COLUMN state BLOB;
                    ALTER TABLE departure ADD COLUMN follows INTEGER NOT NULL DEFAULT 0;
                    """)
        }
        migrator.registerMigration("0005-age-of-copies") { db in
            try db.execute(sql: "ALTER TABLE document ADD COLUMN syncedAt INTEGER")
        }
        migrator.registerMigration("0006-waiting-for-room") { db in
            try db.execute(
                sql: "ALTER TABLE setAside ADD COLUMN waitsForRoom INTEGER NOT NULL DEFAULT 0")
        }
        migrator.registerMigration("0007-entries-to-repair") { db in
            try db.execute(
                sql: "CREATE INDEX entryToRepair ON entry (document) WHERE \(mayNeedRepair)")
        }
        migrator.registerMigration("0008-unlisted-entries") { db in
            try db.execute(sql: unlistedEntries)
            try markUnlistedEntries(db)
        }
        return migrator
    }

    /// Items with concurrent versions, and retired and moved ones. The second byte of an encoded entry
    /// counts its versions twice.
    private static let mayNeedRepair =
        "(collection = 1 AND substr(state, 2, 1) > x'03' OR collection IN (4, 5))"

    /// `EntryRow` explains the columns, and Candidates.swift the table.
    private static let unlistedEntries = """
        ALTER TABLE entry ADD COLUMN isListed INTEGER NOT NULL DEFAULT 1;
        ALTER TABLE entry ADD COLUMN needsCarrying INTEGER NOT NULL DEFAULT 0;
        ALTER TABLE entry ADD COLUMN replica INTEGER;
        ALTER TABLE entry ADD COLUMN counter INTEGER;
        DROP INDEX entryToRepair;
        DROP INDEX entryInOrder;
        CREATE INDEX entryInOrder ON entry (document, collection, position) WHERE isListed;
        CREATE INDEX entryToCarry ON entry (document) WHERE needsCarrying;
        CREATE TABLE candidate (
            document BLOB NOT NULL, id BLOB NOT NULL, PRIMARY KEY (document, id)
        ) WITHOUT ROWID;
        """

    /// A damaged entry must not keep the other lists from opening.
    private static func markUnlistedEntries(_ db: Database) throws {
        let unlisted = try db.rows("SELECT document, collection, id, state FROM entry", []) { row in
            let entry = try? Entry(decoding: row.bytes("state"))
            return entry?.isListed == false ? (row.copy(), entry?.needsCarrying == true) : nil
        }
        for case let (row, needsCarrying)? in unlisted {
            try db.run(
                "UPDATE entry SET isListed = 0, needsCarrying = ? WHERE document = ? AND collection = ? AND id = ?",
                [
                    needsCarrying, row["document"] as Data, row["collection"] as Int,
                    row["id"] as Data,
                ])
        }
    }

    /// A row for each copy of a moved entry, with the dot that makes the copy.
    private static let departures = """
        CREATE TABLE departure (
            source BLOB NOT NULL, entry BLOB NOT NULL, seen BLOB NOT NULL,
            target BLOB NOT NULL, replica INTEGER NOT NULL, counter INTEGER NOT NULL
        );
        CREATE INDEX departureOfEntry ON departure (source, entry);
        CREATE INDEX departureOfCopy ON departure (target, replica, counter);
        """

    /// In `document.replay`, 0 means none; other values are those of `Replay.Reason`.
    private static let device = """
        CREATE TABLE device (
            one INTEGER PRIMARY KEY CHECK (one = 1),
            user BLOB NOT NULL, username TEXT NOT NULL, server TEXT NOT NULL,
            replica INTEGER NOT NULL, home TEXT NOT NULL,
            stamp INTEGER NOT NULL DEFAULT 0, clockOffset INTEGER NOT NULL DEFAULT 0,
            acknowledged INTEGER NOT NULL DEFAULT 0, syncedAt INTEGER,
            accessToken TEXT, refreshToken TEXT
        );
        CREATE TABLE document (
            id BLOB PRIMARY KEY, kind INTEGER NOT NULL,
            context BLOB NOT NULL, acknowledged BLOB NOT NULL,
            counter INTEGER NOT NULL DEFAULT 0, replay INTEGER NOT NULL DEFAULT 0, trouble INTEGER,
            name TEXT, trashed INTEGER NOT NULL DEFAULT 0, role INTEGER, shelved INTEGER NOT NULL DEFAULT 0
        ) WITHOUT ROWID;
        CREATE TABLE entry (
            document BLOB NOT NULL, collection INTEGER NOT NULL, id BLOB NOT NULL,
            state BLOB NOT NULL, name TEXT, position BLOB,
            PRIMARY KEY (document, collection, id)
        ) WITHOUT ROWID;
        CREATE INDEX entryInOrder ON entry (document, collection, position);
        CREATE TABLE operation (
            sequence INTEGER PRIMARY KEY AUTOINCREMENT,
            document BLOB NOT NULL, replica INTEGER NOT NULL, counter INTEGER NOT NULL,
            collection INTEGER NOT NULL, entry BLOB NOT NULL,
            intent BLOB NOT NULL, delta BLOB NOT NULL,
            stamp INTEGER NOT NULL, at INTEGER NOT NULL
        );
        CREATE UNIQUE INDEX operationOfDocument ON operation (document, sequence);
        CREATE TABLE setAside (
            sequence INTEGER PRIMARY KEY AUTOINCREMENT,
            document BLOB NOT NULL, collection INTEGER NOT NULL, entry BLOB NOT NULL, name TEXT,
            intent BLOB NOT NULL, at INTEGER NOT NULL, status INTEGER NOT NULL
        );
        CREATE TABLE imported (source TEXT PRIMARY KEY, lines INTEGER NOT NULL) WITHOUT ROWID;
        """
}
