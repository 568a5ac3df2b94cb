internal import Accounts
internal import Bus
internal import Logging
internal import Redis
internal import ServiceLifecycle

/// Takes into the ring the sessions that only Redis knows, when the gateway starts and then every
/// hour: gateways of earlier versions may still serve beside this one.
struct SessionSweeper: Service {
    private static let retryPause = Duration.seconds(2)
    private static let interval = Duration.seconds(3_600)

    let sessions: Sessions
    let logger: Logger

    func run() async throws {
        await cancelWhenGracefulShutdown {
            while (try? await Task.sleep(for: await sweep())) != nil {}
        }
    }

    /// Returns the time until the next attempt.
    private func sweep() async -> Duration {
        // By this machine's own clock, sessions could be stored as expired.
        guard BusClock.isSet else { return Self.retryPause }
        do throws(SessionError) {
            let count = try await sessions.adoptAll { BusClock.now }
            if count > 0 {
                logger.info("Sessions were taken into the ring", metadata: ["sessions": "\(count)"])
            }
        } catch {
            guard case .unavailable(let refusal) = error, refusal.code == "NOPERM" else {
                logger.info("The sweep of sessions is retried", metadata: ["error": "\(error)"])
                return Self.retryPause
            }
            // During a rolling upgrade Redis still has the users of 0.2.0.
            logger.notice("Redis allows no SCAN: earlier sessions enter the ring when they refresh")
        }
        return Self.interval
    }
}
