import ReplicaStore
import Ring

/// What a change of the ring would move: the answer of `--dry-run`.
struct ChangePlan: Encodable {
    struct Flow: Encodable {
        /// Servers.
        var from, to: String
        var partitions: Int
    }

    struct Place: Encodable { var shard, server: String }

    let added: [Place]
    let removed: [Place]
    let flows: [Flow]
    /// Replicas of partitions that move, and the fewest with which the shards could be even.
    let moves: Int
    let minimumMoves: Int

    /// - Parameter first: the first table of the change from `table` to `target`.
    init(_ first: PlacementTable, from table: PlacementTable, to target: PlacementTable) {
        let place = { (shard: Shard) in Place(shard: shard.id.name, server: shard.server.name) }
        added = target.shards.filter { !table.shards.contains($0) }.map(place)
        removed = table.shards.filter { !target.shards.contains($0) }.map(place)
        let servers = Dictionary(uniqueKeysWithValues: first.shards.map { ($0.id, $0.server.name) })
        let planned = first.plannedMoves
        flows = Dictionary(grouping: planned) { [servers[$0.from] ?? "", servers[$0.to] ?? ""] }
            .map { Flow(from: $0[0], to: $0[1], partitions: $1.count) }
            .sorted { ($0.from, $0.to) < ($1.from, $1.to) }
        moves = planned.count
        minimumMoves = PlacementReport(target, since: table).minimumMoves
    }

    var text: TerminalText {
        let shards =
            added.map { "\($0.shard) would be added on \($0.server)." as TerminalText }
            + removed.map { "\($0.shard) would be removed from \($0.server)." }
        let rows = flows.map { [$0.from, $0.to, "\($0.partitions)"] }
        let sum: TerminalText =
            "\(moves) of \(Partition.count * 3) partition copies would move. Nothing was changed."
        return (shards + TextTable.lines([["FROM", "TO", "PARTITIONS"]] + rows) + [sum])
            .joined(separator: "\n")
    }
}
