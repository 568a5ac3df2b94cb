import Postgres
import ReplicaStore
import Ring
import ShardStore

/// A connection to a Postgres server, for the operators' commands.
struct OpenServer {
    let connection: PostgresConnection

    init(_ server: ServerID, _ zones: ZoneList) throws {
        let url = try zones.knownURL(of: server)
        connection = OpenShard.connection(try ShardSchema.configuration(server: url))
    }

    /// What the tables of these shards take on disk, with their indices.
    func bytes(of shards: [ShardID]) async throws -> Int64 {
        let names = shards.map { ShardSchema($0).name }
        return try await connection.query(Self.size, .textArray(names)).rows[0][0].int()
    }

    /// How many connections ordinary users may have, and how many there are besides this one.
    func connections() async throws -> (allowed: Int, used: Int) {
        let row = try await connection.query(Self.connections).rows[0]
        return (Int(try row[0].int()), Int(try row[1].int()))
    }

    private static let size = Statement(
        "size",
        """
        SELECT coalesce(sum(pg_total_relation_size(c.oid)), 0)::bigint
        FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE c.relkind = 'r' AND n.nspname::text = ANY($1::text[])
        """)
    private static let connections = Statement(
        "connections",
        """
        SELECT least(
                current_setting('max_connections')::bigint - current_setting('superuser_reserved_connections')::bigint
                    - coalesce(current_setting('reserved_connections', true)::bigint, 0),
                (SELECT nullif(rolconnlimit, -1) FROM pg_roles WHERE rolname = session_user),
                (SELECT nullif(datconnlimit, -1) FROM pg_database WHERE datname = current_database())),
            (SELECT sum(numbackends) - 1 FROM pg_stat_database)::bigint
        """)
}

extension ZoneList {
    func knownURL(of server: ServerID) throws -> String {
        guard let url = url(of: server) else {
            throw DeviceError.refused(
                "no_server", "LARDER_POSTGRES_URLS names no server \(server).")
        }
        return url
    }

    var addresses: [ServerID: String] { servers.reduce(into: [:]) { $0[$1] = address(of: $1) } }

    /// The server as host:port, which several names may share. Nil if its URL cannot be read.
    func address(of server: ServerID) -> String? {
        guard let url = url(of: server), let address = try? PostgresConfiguration(url: url).address
        else { return nil }
        // Without the name of the database.
        return String(address[..<(address.lastIndex(of: "/") ?? address.endIndex)])
    }
}
