internal import Bus
internal import Logging
internal import Metrics
internal import Redis
internal import Ring
internal import Synchronization

/// Takes the turn to coordinate a change when one is needed, and tells operators how it goes.
final class ChangeLead: Sendable {
    private let board: ChangeBoard
    private let sender: BusSender
    private let logger: Logger
    private let movesLeft = Gauge(label: "larder_ring_moves_left")
    private let awaited = Mutex<[ShardID]>([])

    init(redis: RedisClient, sender: BusSender, logger: Logger) {
        board = ChangeBoard(redis: redis)
        self.sender = sender
        self.logger = logger
    }

    /// Returns what the core has to know.
    ///
    /// - Parameter reply: to `ChangeBoard.question`. Nil if Redis did not answer.
    func look(
        at reply: RedisValue?, _ table: PlacementTable?, isNeeded: (ChangeRequest?) -> Bool
    ) async -> RouterCore.Event {
        movesLeft.record(table.map { $0.progress.total - $0.progress.done } ?? 0)
        var (hasTurn, request): (Bool, ChangeRequest?) = (false, nil)
        do {
            let sight = try ChangeBoard.Sight(reply ?? .null)
            request = sight.request
            if reply != nil, !sight.isHeld, isNeeded(request) {
                hasTurn = try await board.takeTurn(as: sender.instance)
            }
        } catch {
            // That the board cannot be read matters only during a change.
            logger.log(
                level: isNeeded(nil) ? .warning : .debug, "A change of the ring cannot go on",
                metadata: ["error": "\(error)"])
        }
        if hasTurn { sender.post([ChangeBoard.command(awaiting: awaited.withLock { $0 })]) }
        return .lead(hasTurn, request: request)
    }

    func note(awaiting shards: [ShardID]) {
        let isNews = awaited.withLock { awaited in
            defer { awaited = shards }
            return awaited != shards
        }
        if isNews, !shards.isEmpty {
            logger.info("The change waits", metadata: ["shards": "\(shards)"])
        }
    }

    func note(decided table: PlacementTable) {
        let stage = table.change.map { "\($0.stage)" } ?? "ended"
        logger.debug("Decided", metadata: ["epoch": "\(table.epoch)", "stage": "\(stage)"])
        EventLog(sender: sender).note("change", [("epoch", "\(table.epoch)"), ("stage", stage)])
    }
}
