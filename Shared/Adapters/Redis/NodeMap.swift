/// Which server is the primary of each slot, as one sentinel or node has told. Under Sentinel one
/// primary has all slots. Pure.
struct NodeMap: Sendable {
    struct Part: Sendable, Equatable {
        let slots: ClosedRange<Int>
        let primary: RedisEndpoint
    }

    /// Every failover raises it.
    let epoch: Int64
    /// Sorted by their slots.
    let parts: [Part]
    /// In a cluster, the replicas of each primary that have not failed.
    private(set) var replicas: [RedisEndpoint: [RedisEndpoint]] = [:]

    /// Each once, in the order of their slots.
    var primaries: [RedisEndpoint] {
        var seen: Set<RedisEndpoint> = []
        return parts.map(\.primary).filter { seen.insert($0).inserted }
    }

    func primary(of slot: Int) -> RedisEndpoint? {
        parts.first { $0.slots.contains(slot) }?.primary
    }

    /// What a sentinel or node is asked. The epoch comes first, so the rest is at least as new.
    static func questions(_ topology: RedisTopology) -> [RedisCommand] {
        guard case .sentinel(_, let name, _, _) = topology else {
            return [RedisCommand("CLUSTER", "INFO"), RedisCommand("CLUSTER", "SLOTS")]
        }
        // While a failover is being finished, only the second names the new primary.
        return [
            RedisCommand("SENTINEL", "MASTER", .string(name)),
            RedisCommand("SENTINEL", "GET-MASTER-ADDR-BY-NAME", .string(name)),
        ]
    }

    /// - Parameter replies: to `questions`.
    init(_ replies: [RedisValue], from teller: RedisEndpoint, _ topology: RedisTopology)
        throws(RedisError)
    {
        if let failure = replies.lazy.compactMap(\.failure).first {
            throw .refused("\(teller): \(failure)")
        }
        let rows = replies.last?.array ?? []
        func endpoint(_ pair: [RedisValue]?) -> RedisEndpoint? {
            guard let pair, pair.count >= 2 else { return nil }
            return RedisEndpoint(
                host: pair[0].string, port: pair[1].int.map { Int($0) }, toldBy: teller)
        }
        var parts: [Part] = []
        if case .sentinel = topology {
            epoch = replies.first?.fields["config-epoch"].flatMap { Int64($0) } ?? 0
            parts = endpoint(rows).map { [Part(slots: 0...RedisSlot.count - 1, primary: $0)] } ?? []
        } else {
            epoch = replies.first?.facts["cluster_current_epoch"].flatMap { Int64($0) } ?? 0
            for row in rows.compactMap(\.array) where row.count >= 3 {
                guard let first = row[0].int, let last = row[1].int, first <= last,
                    let primary = endpoint(row[2].array)
                else { continue }
                parts.append(Part(slots: Int(first)...Int(last), primary: primary))
                replicas[primary] = row.dropFirst(3).compactMap { endpoint($0.array) }
            }
        }
        guard !parts.isEmpty else { throw .notSent("\(teller) knows no primary yet") }
        self.parts = parts.sorted { $0.slots.lowerBound < $1.slots.lowerBound }
    }
}
