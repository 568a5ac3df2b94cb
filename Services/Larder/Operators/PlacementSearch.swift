import Postgres
import ReplicaStore
import Ring
import ShardStore

/// Finds the placement table without Redis: every shard keeps a copy.
extension PostgresOptions {
    /// The newest table of the servers that answer.
    func storedPlacement() async throws -> PlacementTable {
        var shards: [Shard] = []
        var reasons: [String] = []
        for zone in postgresUrls.zones {
            do { shards += try await self.shards(in: zone) } catch {
                reasons.append("\(zone): \(DeviceError(explaining: error))")
            }
        }
        let (tables, silent) = await OpenShard.ask(shards, postgresUrls) { open in
            try await open.connection.query(ShardStatements.placement).rows.first.map {
                try PlacementTable(decoding: try $0[0].bytes())
            }
        }
        if let newest = tables.compactMap(\.self).max(by: { $0.epoch < $1.epoch }) { return newest }
        reasons += silent.map { "\($0.shard): \($0.reason)" }
        if reasons.isEmpty { throw DeviceError.notFounded }
        throw DeviceError.refused(
            "incomplete", "No shard could be read. \(reasons.joined(separator: "; "))")
    }

    /// The shards on a zone's server, which may have those of other zones too.
    private func shards(in zone: Zone) async throws -> [Shard] {
        guard let url = postgresUrls.url(of: zone) else { return [] }
        let connection = OpenShard.connection(try ShardSchema.configuration(server: url))
        return try await connection.query(ShardStatements.schemas).rows.compactMap { row in
            ShardSchema(name: try row[0].text()).map { Shard(id: $0.shard, zone: zone) }
        }
    }
}
