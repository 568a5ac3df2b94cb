internal import Foundation
package import Postgres
package import Ring

/// Replacing a shard's schema by one from a backup. Psql runs `beginReplacement`, then the
/// backup's SQL, then `endReplacement`, all in one transaction.
extension ShardSchema {
    /// What psql prints last if the schema was replaced. Its exit status does not tell: psql is
    /// content if its input ends before the transaction does.
    package static let replaced = "replaced"

    package func beginReplacement() throws(PostgresError) -> String {
        let schema = try SchemaName(name)
        return """
            BEGIN;
            \(Self.unhurried)
            SET LOCAL lock_timeout = '30s';
            SET LOCAL client_min_messages = warning;
            \(Migrator.lock(schema));
            DROP SCHEMA IF EXISTS \(schema.quoted) CASCADE;
            """
    }

    /// Makes `ShardStatements.takeOver` treat the schema as a new one in an old ring: it lacks
    /// something, and devices may give that back. The batch's number becomes the time in
    /// milliseconds, which is higher than any that was ever given, even if Redis has forgotten
    /// those. So a worker that wakes up from before the restore cannot write.
    ///
    /// - Parameter table: the backup's. The shard may not have stored it yet when it was dumped.
    package func endReplacement(with table: PlacementTable) throws(PostgresError) -> String {
        """
        DELETE FROM \(try SchemaName(name).quoted).placement;
        INSERT INTO \(try SchemaName(name).quoted).placement (epoch, body)
            VALUES (\(table.epoch), decode('\(Data(table.encoded()).base64EncodedString())', 'base64'));
        UPDATE \(try SchemaName(name).quoted).owner
            SET number = 0, batch = greatest(batch, (extract(epoch FROM now()) * 1000)::bigint);
        COMMIT;
        SELECT '\(Self.replaced)';
        """
    }
}
