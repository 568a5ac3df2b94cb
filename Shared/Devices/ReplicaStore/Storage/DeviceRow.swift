internal import GRDB
internal import ListCRDT
internal import ReplicaCore

/// The only row of the table `device`: whose store this is, and the replica id under which this
/// device creates operations.
struct DeviceRow {
    let user: UserID
    let username: String
    /// Where the file was when it was last opened, see `StoreFile.home`.
    var home: String
    var stored: StoredDevice

    var replica: ReplicaID { stored.replica }

    static func load(_ db: Database) throws -> DeviceRow {
        guard let row = try db.row("SELECT * FROM device") else {
            throw DeviceError.refused("no_account", "This store holds no account.")
        }
        return DeviceRow(
            user: try row.identifier("user"), username: try row.decode(forColumn: "username"),
            home: try row.decode(forColumn: "home"),
            stored: try StoredDevice(
                replica: row.replica("replica"), stamp: row.number("stamp"),
                clockOffset: row.decode(forColumn: "clockOffset")))
    }

    /// Creates the row and the person's shelf. If the row exists already, only server and user name
    /// are updated.
    static func found(
        _ db: Database, _ user: UserID, _ name: String, _ server: String, home: String
    ) throws {
        guard try db.row("SELECT 1 FROM device") == nil else {
            return try db.run("UPDATE device SET server = ?, username = ?", [server, name])
        }
        try db.run(
            "INSERT INTO device (one, user, username, server, replica, home) VALUES (1, ?, ?, ?, ?, ?)",
            [user.blob, name, server, ReplicaID.random(of: user).rawValue.column, home])
        try DocumentRow(id: Shelf.document(of: user), kind: .shelf).save(db)
    }

    /// Gives a copied file a replica id of its own before it creates any operation: two copies with
    /// one id would use the same dots for different operations. It also replaces an id that does
    /// not belong to this user, because the server refuses those. (Version 0.1.0 made such ids.)
    mutating func settle(_ db: Database, at home: String) throws {
        guard home != self.home || !replica.belongs(to: user) else { return }
        self.home = home
        try takeNewReplica(.random(of: user), db)
    }

    /// Uses a new replica id from now on. Operations that are not acknowledged get new dots at the
    /// next sync.
    mutating func takeNewReplica(_ replica: ReplicaID, _ db: Database) throws {
        stored.replica = replica
        try save(db)
        try db.run("UPDATE document SET counter = 0")
    }

    func save(_ db: Database) throws {
        try db.run(
            "UPDATE device SET replica = ?, home = ?, stamp = ?, clockOffset = ?",
            [replica.rawValue.column, home, stored.stamp.column, stored.clockOffset])
    }
}

extension ReplicaID {
    static func random(of user: UserID) -> ReplicaID {
        ReplicaID(of: user, random: .random(in: .min ... .max))
    }
}
