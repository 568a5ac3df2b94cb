internal import Accounts
internal import Bus
internal import Logging
internal import Redis
internal import ServiceLifecycle

/// Indexes the sessions of version 0.1.0 once, when the gateway starts.
struct LegacySessionIndexer: Service {
    private static let retryPause = Duration.seconds(2)

    let redis: RedisClient
    let logger: Logger

    func run() async throws {
        await cancelWhenGracefulShutdown {
            while await !attempt() {
                guard (try? await Task.sleep(for: Self.retryPause)) != nil else { return }
            }
        }
        try await gracefulShutdown()
    }

    /// Returns false if it has to be repeated.
    private func attempt() async -> Bool {
        do throws(RedisError) {
            let count = try await LegacySessions.index(in: redis, now: wallClockMilliseconds())
            if count > 0 {
                logger.info("Sessions of 0.1.0 were indexed", metadata: ["sessions": "\(count)"])
            }
        } catch {
            guard error.code == "NOPERM" else {
                logger.info("Indexing of sessions is retried", metadata: ["error": "\(error)"])
                return false
            }
            // During a rolling upgrade Redis still has the users of 0.2.0.
            logger.notice("Redis allows no SCAN: sessions of 0.1.0 are indexed when they refresh")
        }
        return true
    }
}
