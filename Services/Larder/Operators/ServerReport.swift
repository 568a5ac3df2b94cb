import ReplicaStore
import Ring
import ShardStore

/// What operators are told about a Postgres server.
struct ServerReport: Encodable {
    var server, zone: String
    var shards: [String]
    /// Of 256, each with about equally many documents.
    var partitions: Int
    var bytes: Int64?
    /// Why the server did not answer.
    var trouble: String?

    var cells: [String] {
        [
            server, "\(partitions)", bytes.map { "\(($0 + (1 << 19)) >> 20) MiB" } ?? "?",
            shards.isEmpty ? "none" : shards.joined(separator: " "),
        ]
    }

    /// Asks all servers at the same time: those that the operator names, and those of the table.
    static func all(
        _ zones: ZoneList, _ table: PlacementTable?,
        open: @escaping @Sendable (ServerID) throws -> OpenServer
    ) async -> [ServerReport] {
        let all = table?.listedShards ?? []
        return await withTaskGroup(of: ServerReport.self) { group in
            for server in Set(zones.servers + all.map(\.server)) {
                group.addTask {
                    let shards = all.filter { $0.server == server }.map(\.id)
                    var row = ServerReport(
                        server: server.name, zone: server.zone.name, shards: shards.map(\.name),
                        partitions: shards.reduce(0) { $0 + (table?.partitions(of: $1).count ?? 0) }
                    )
                    do { row.bytes = try await open(server).bytes(of: shards) } catch {
                        row.trouble = DeviceError(explaining: error).description
                    }
                    return row
                }
            }
            return await group.reduce(into: []) { $0.append($1) }
                .sorted { ($0.zone, $0.server) < ($1.zone, $1.server) }
        }
    }
}
