import ListCRDT
import Ring
import RingRouter
import Testing

/// A router core with a ring of five shards. It records what the core sends.
final class Bench {
    var core = RouterCore(configuration: .standard)
    let table: PlacementTable
    let document = DocumentID(high: 3, low: 4)
    let home: [ShardID]
    private(set) var sent: [(kind: MessageKind, part: MessagePart, receiver: RouterCore.Receiver)] =
        []
    private(set) var reports: [SurveyReport] = []

    init() throws {
        let zone = try #require(Zone("z1"))
        table = try Balancer.founding(
            try (1...5).map { Shard(id: try #require(ShardID("s\($0)")), zone: zone) })
        home = table.home(of: Partition(of: document))
        feed(.placement(table), now: 0)
    }

    var isSurveyDue: Bool { core.isSurveyDue }

    func feed(_ event: RouterCore.Event, now: UInt64) {
        for effect in core.handle(event, now: now) {
            switch effect {
            case .send(let kind, let part, let receiver, _): sent.append((kind, part, receiver))
            case .surveyed(let report): reports.append(report)
            case .refreshPlacement, .mending, .decided, .awaiting: break
            }
        }
    }

    func part(_ payload: [UInt8], id: UInt64 = 77) -> MessagePart {
        MessagePart(
            id: id, document: document, trace: 9, deadlineMilliseconds: 1_000, payload: payload)
    }

    func asked(_ shard: ShardID, _ kind: MessageKind) -> MessagePart? {
        sent.last { $0.receiver == .shard(shard) && $0.kind == kind }?.part
    }

    func applied(
        _ shard: ShardID, _ status: WriteResult.Status, _ context: Context = Context(),
        of kind: MessageKind = .apply,
        now: UInt64 = 1
    ) throws {
        let ask = try #require(asked(shard, kind))
        feed(
            .answer(.applied, ask.with(payload: WriteResult(status, context: context).encoded)),
            now: now)
    }

    func fetched(_ shard: ShardID, _ result: ReadResult, now: UInt64 = 1) throws {
        let ask = try #require(asked(shard, .fetch))
        feed(.answer(.fetched, ask.with(payload: result.encoded)), now: now)
    }

    var replies: [MessagePart] { sent.filter { $0.receiver == .instance("asker") }.map(\.part) }

    /// A write of one item.
    static func write() -> WritePayload {
        var document = Document(kind: .list)
        let replica = ReplicaID(rawValue: 1)
        let delta = document.edit(
            EntryKey(.items, EntryID(dot: Dot(replica, 1))), [.set(.name, .string("milk"))],
            dot: Dot(replica, 1),
            stamp: Stamp(time: 1 << 16, replica: replica))
        return WritePayload(
            kind: .list,
            operations: LoggedOperation.operations(
                of: replica, in: delta, author: .zero, atMilliseconds: 1))
    }
}
