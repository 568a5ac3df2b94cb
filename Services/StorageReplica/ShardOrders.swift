import Bus
import Logging
import Ring
import ShardStore

/// Handles what the coordinator of a change tells a shard.
struct ShardOrders {
    let changer: ShardChanger
    let keeper: PlacementKeeper
    let copy: PlacementKeeper.Copy
    let logger: Logger

    /// Returns nil if the order failed. The coordinator repeats it.
    func carryOut(_ part: MessagePart) async throws -> ChangeResult? {
        do {
            let payload = try ChangePayload(decoding: part.payload)
            if let known = keeper.table, known.epoch > payload.table.epoch { return .newer(known) }
            await keeper.take(payload.table)
            return .done(try await changer.carryOut(payload, now: wallClockMilliseconds()))
        } catch {
            if case ShardFailure.ownershipLost = error { throw error }
            logger.warning(
                "A step of the ring's change failed",
                metadata: ["shard": "\(copy.shard.id)", "error": "\(error)"])
            return nil
        }
    }
}
