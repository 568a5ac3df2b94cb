internal import Accounts
internal import Bus
internal import GatewayHTTP
internal import Logging
internal import Redis

/// Takes into the ring the sessions that only Redis knows: when the gateway starts, and
/// as `Upkeep` later, since gateways of earlier versions may still serve beside this one.
struct SessionSweeper: Sendable {
    let sessions: Sessions
    let logger: Logger

    /// Returns how many sessions it took.
    func sweep() async throws -> Int {
        guard BusClock.isSet else { throw APIError.redisAway }
        do throws(SessionError) {
            let count = try await sessions.adoptAll { BusClock.now }
            if count > 0 {
                logger.info("Sessions were taken into the ring", metadata: ["sessions": "\(count)"])
            }
            return count
        } catch {
            guard case .unavailable(let refusal) = error, refusal.code == "NOPERM" else {
                throw error
            }
            // During a rolling upgrade Redis still has the users of 0.2.0.
            logger.notice("Redis allows no SCAN: earlier sessions enter the ring when they refresh")
            return 0
        }
    }
}
