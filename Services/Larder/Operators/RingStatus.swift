import Bus
import ReplicaStore
import Ring

/// The answer of `larder ring status`, as JSON and as text.
struct RingStatus: Encodable {
    struct Row: Encodable {
        var shard, zone: String
        /// Nil for the zone's first server, which is named after it.
        var server: String?
        /// Nil if no worker has the shard.
        var owner: String?
        /// Milliseconds since 1970. Nil while the owner is still taking the shard over.
        var since: UInt64?
        /// The machine or container of the owner.
        var host: String?
        var partitions: Int
        var backlog: Int64
        var partitionsBehind: Int
    }

    struct Program: Encodable {
        var instance, role, address, host: String
        var since: UInt64
    }

    let wrong: [RingTrouble]
    let shards: [Row]
    let withoutOwner: [String]
    let moves: [ShardMove]
    let change: ChangeProgress?
    let copies: RingCopies
    let requestsWaiting: Int64
    let jobsWaiting: Int
    let redisBytes, redisBytesMax: Int64
    let limits: [String]
    let instances: [Program]
    let epoch: UInt64
    let evenness: Double
    let violations: Int

    init(_ facts: RingFacts) {
        wrong = RingTrouble.all(in: facts)
        let hosts = Dictionary(facts.instances.map { ($0.name, $0.host) }) { $1 }
        shards = facts.shards.map { served in
            Row(
                shard: served.shard.id.name, zone: served.shard.zone.name,
                server: served.shard.server.isFirst ? nil : served.shard.server.name,
                owner: served.owner,
                since: served.sinceMilliseconds, host: served.owner.flatMap { hosts[$0] },
                partitions: facts.table.partitions(of: served.shard.id).count,
                backlog: served.backlog, partitionsBehind: served.partitionsBehind)
        }
        withoutOwner = facts.unserved.map(\.id.name)
        moves = ShardMove.all(in: facts)
        change = facts.table.change.map { _ in ChangeProgress(facts.table, awaited: facts.awaited) }
        copies = RingCopies(facts.survey, now: facts.now)
        (requestsWaiting, jobsWaiting) = (facts.requestsWaiting, facts.jobsWaiting)
        (redisBytes, redisBytesMax) = (facts.redis.usedBytes, facts.redis.limitBytes)
        limits = RingLimit.all(in: facts)
        instances = facts.instances.map {
            Program(
                instance: $0.name, role: $0.role, address: $0.address, host: $0.host,
                since: $0.sinceMilliseconds)
        }
        let placement = PlacementReport(facts.table)
        (epoch, evenness) = (facts.table.epoch, placement.evenness)
        violations = placement.violations
    }

    var text: TerminalText {
        let parts = [troubleLines, shardLines, programLines, moveLines, backlogLines, limitLines]
        return parts.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") }
            .joined(separator: "\n\n")
    }

    private var troubleLines: [TerminalText] {
        if wrong.isEmpty { return [Terminal.green("Nothing is wrong.")] }
        return wrong.flatMap { [Terminal.yellow($0.what), "  \($0.todo)"] }
    }

    private var shardLines: [TerminalText] {
        let rows = shards.map { row in
            [
                row.shard, row.server ?? row.zone, row.owner ?? "nobody",
                row.since.map(Terminal.date) ?? (row.owner == nil ? "" : "taking over"),
                row.host ?? "", "\(row.backlog)",
            ]
        }
        return ["epoch \(epoch), \(shards.count) shards in \(Set(shards.map(\.zone)).count) zones"]
            + TextTable.lines([["SHARD", "ZONE", "SERVED BY", "SINCE", "ON", "BACKLOG"]] + rows)
    }

    /// The programs that serve no shard.
    private var programLines: [TerminalText] {
        let owners = Set(shards.compactMap(\.owner))
        let others = instances.filter { !owners.contains($0.instance) }
        if others.isEmpty { return [] }
        let rows = others.map { [$0.instance, Terminal.date($0.since), $0.host] }
        return TextTable.lines([["ALSO RUNNING", "SINCE", "ON"]] + rows)
    }

    private var moveLines: [TerminalText] {
        let all = (change.map { [$0.words] } ?? []) + moves.map(\.words)
        return all.isEmpty ? ["No shard is to move."] : all.map { TerminalText($0) }
    }

    private var backlogLines: [TerminalText] {
        let mebibytes = "\(redisBytes >> 20) of \(redisBytesMax >> 20) MiB"
        return copies.lines + [
            """
            \(requestsWaiting) requests and \(jobsWaiting) jobs wait. Redis uses \
            \(redisBytesMax > 0 ? mebibytes : "\(redisBytes >> 20) MiB").
            """
        ]
    }

    private var limitLines: [TerminalText] {
        limits.isEmpty
            ? [] : ["This set-up has limits:"] + limits.map { TerminalText("- \($0)") }
    }
}
