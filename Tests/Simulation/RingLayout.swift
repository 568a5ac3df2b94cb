internal import ListCRDT
internal import Ring

/// The ring on which every schedule begins: five shards in three zones, and two lists whose
/// homes differ. Made once, because founding a ring takes longer than playing a schedule.
package struct RingLayout: Sendable {
    static let shardCount = 8
    /// The numbers of the shards after each change that can be asked for: more servers, two in the
    /// place of two others, fewer shards, a new zone, and only new ones.
    private static let targetShards = [
        [1, 2, 3, 4, 5, 6, 7], [1, 2, 3, 6, 7], [1, 2, 3], [1, 2, 3, 4, 5, 8], [6, 7, 8],
    ]
    static let targetCount = targetShards.count

    /// The newest table.
    private(set) var table: PlacementTable
    /// Those of the first table, three that changes may add, and one to replace a dead server.
    let shards: [Shard]
    let servers: Set<ServerID>
    private(set) var targets: [PlacementTable]
    /// The first table and the targets of `sparse`, for the usual lists and for founded ones.
    private var sparseTables: [[DocumentID]: [PlacementTable]] = [:]
    private(set) var lists: [DocumentID] = []
    /// The home of each list, as indices into `shards`.
    package private(set) var homes: [[Int]] = []

    package init() throws {
        let names = ["z1", "z2", "z3", "z1", "z2", "z3/b", "z1/b", "z4", "z5"]
        let shards = names.enumerated().compactMap { number, name in
            ShardID("s\(number + 1)").flatMap { id in
                ServerID(name).map { Shard(id: id, server: $0) }
            }
        }
        let table = try Balancer.founding(Array(shards.prefix(5)))
        (self.shards, self.table, servers) = (shards, table, Set(shards.map(\.server)))
        targets = try Self.targetShards.map { numbers in
            try Balancer.rebalanced(table, to: numbers.map { shards[$0 - 1] })
        }
        place((1...1_000).lazy.map { DocumentID(high: 0, low: $0) })
        for lists in [lists, founded(by: Simulator.people[0]).lists] {
            let partitions = lists.map(Partition.init(of:))
            sparseTables[lists] = try ([table] + targets).map { try Self.thinned($0, partitions) }
        }
    }

    /// The same ring with the same homes for the lists, but hardly any other partition moves. A
    /// change then takes a fraction of the time to play.
    var sparse: RingLayout {
        guard let tables = sparseTables[lists] else { return self }
        var other = self
        (other.table, other.targets) = (tables[0], Array(tables[1...]))
        return other
    }

    /// Gives all partitions to the first three shards, but these and one for each shard.
    private static func thinned(_ table: PlacementTable, _ kept: [Partition]) throws
        -> PlacementTable
    {
        let own = table.shards.compactMap { table.partitions(of: $0.id).first }
        var bytes = table.encoded()
        // The homes are last, but for one byte in version 2.
        let start = bytes.count - Partition.count * 3 - (bytes[0] > 1 ? 1 : 0)
        for partition in Partition.all where !kept.contains(partition) && !own.contains(partition) {
            let place = start + Int(partition.number) * 3
            bytes.replaceSubrange(place..<(place + 3), with: [0, 1, 2])
        }
        return try PlacementTable(decoding: bytes)
    }

    /// The table in which the spare shard has the places of these, which are of one zone. The balancer
    /// would take longer than a schedule.
    func replacing(_ dead: [ShardID], in table: PlacementTable) throws -> PlacementTable {
        let staying = table.shards.filter { !dead.contains($0.id) } + shards.suffix(1)
        var writer = ByteWriter()
        writer.byte(2)
        writer.varint(table.epoch)
        writer.raw([UInt8(table.replicas), UInt8(staying.count)])
        for shard in staying {
            let suffix = String(shard.server.name.dropFirst(shard.zone.name.count + 1))
            for word in [shard.id.name, shard.zone.name, suffix] { writer.string(word) }
        }
        for id in Partition.all.flatMap(table.home) {
            writer.byte(UInt8(staying.firstIndex { $0.id == id } ?? staying.count - 1))
        }
        writer.varint(0)
        return try PlacementTable(decoding: writer.bytes)
    }

    func number(of shard: ShardID) -> Int { shards.firstIndex { $0.id == shard } ?? 0 }

    mutating func follow(_ newer: PlacementTable) {
        table = newer
        homes = lists.map { table.home(of: Partition(of: $0)).map(number(of:)) }
    }

    /// The same ring, with lists whose ids say that this person has founded them.
    func founded(by user: UserID) -> RingLayout {
        var other = self
        other.place((1...1_000).lazy.map { DocumentID(ofListBy: user, random: $0) })
        return other
    }

    /// Takes the first id, and the next one with another home.
    private mutating func place(_ ids: some Sequence<DocumentID>) {
        (lists, homes) = ([], [])
        for id in ids where lists.count < 2 {
            let home = table.home(of: Partition(of: id)).map(number(of:))
            guard homes.allSatisfy({ $0.sorted() != home.sorted() }) else { continue }
            lists.append(id)
            homes.append(home)
        }
    }
}
