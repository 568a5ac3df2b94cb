import Bus
import Redis
import ReplicaStore
import Ring
import ShardStore

/// Refuses a change of the ring that the services or the servers could not carry out.
struct ChangeChecks {
    /// The change's first table.
    let first: PlacementTable
    let zones: ZoneList

    func run(_ redis: RedisClient) async throws {
        let workers = try await Instances(redis: redis).live(role: "storage-replica")
        for server in Set(first.shards.filter { first.isNew($0.id) }.map(\.server)).sorted() {
            try await checkConnections(of: server, workers: workers.count)
            guard workers.contains(where: { $0.servers.contains(server) }) else {
                throw refusal(
                    "unreached",
                    "No storage-replica reaches \(server). Restart them with it in LARDER_POSTGRES_URLS."
                )
            }
        }
    }

    /// A worker has a pool for each of its shards, and one connection to every server. Commands such
    /// as `shards verify` open one more for each shard.
    private func checkConnections(of server: ServerID, workers: Int) async throws {
        let allowed: Int
        let used: Int
        do { (allowed, used) = try await OpenServer(server, zones).connections() } catch {
            throw refusal(
                "no_answer", "\(server) does not answer: \(DeviceError(explaining: error))")
        }
        let address = zones.address(of: server)
        let shards = first.shards.filter { zones.address(of: $0.server) == address }
        let new = shards.count { first.isNew($0.id) }
        let present = max(used, (shards.count - new) * ShardSchema.connections + workers)
        let needed = present + new * ShardSchema.connections + shards.count
        guard needed <= allowed else {
            throw refusal(
                "connections",
                "\(server) allows \(allowed) connections, and would need \(needed) for \(shards.count) shards. Raise max_connections, or add fewer shards."
            )
        }
    }

    private func refusal(_ code: String, _ reason: String) -> DeviceError {
        .refused(code, "Nothing was changed. \(reason)")
    }
}
