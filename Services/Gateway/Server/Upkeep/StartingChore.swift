internal import Bus
internal import Logging
internal import ServiceLifecycle

/// Upkeep that a gateway does once at its start, as soon as Redis and the shards answer.
struct StartingChore: Service {
    private static let retryPause = Duration.seconds(2)

    let name: String
    let logger: Logger
    let work: @Sendable () async throws -> Void

    func run() async throws {
        await cancelWhenGracefulShutdown {
            while await !isDone(), (try? await Task.sleep(for: Self.retryPause)) != nil {}
        }
        try await gracefulShutdown()
    }

    private func isDone() async -> Bool {
        // By this machine's own clock, sessions could be stored as expired.
        guard BusClock.isSet else { return false }
        do {
            try await work()
            return true
        } catch {
            if Task.isCancelled { return false }
            logger.info("Upkeep is retried", metadata: ["job": "\(name)", "error": "\(error)"])
            return false
        }
    }
}
