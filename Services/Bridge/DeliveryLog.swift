import Bus
import Logging
import Observability
import Redis
import ServiceLifecycle
import Synchronization

/// Writes down when changes were passed on, so that a trace reaches its end. It adds at most four
/// entries a second to the stream, and leaves out what these cannot hold.
final class DeliveryLog: Service {
    private static let pause = Duration.milliseconds(250)

    private let redis: RedisClient
    private let instance: String
    private let logger: Logger
    private let waiting = Mutex<[Delivery]>([])
    private let signal = AsyncSignal()

    init(redis: RedisClient, instance: String, logger: Logger) {
        self.redis = redis
        self.instance = instance
        self.logger = logger
    }

    @Sendable func note(_ delivery: Delivery) {
        let isFirst = waiting.withLock { waiting in
            if waiting.count < Delivery.perEntryMax { waiting.append(delivery) }
            return waiting.count == 1
        }
        if isFirst { signal.raise() }
    }

    func run() async {
        await cancelWhenGracefulShutdown { [self] in
            while await signal.wait(),
                (try? await ServiceThread.shared.sleep(for: Self.pause)) != nil
            {
                let all = waiting.withLock { waiting in
                    defer { waiting = [] }
                    return waiting
                }
                do { _ = try await redis.send(Delivery.command(for: all, from: instance)) } catch {
                    logger.debug("Deliveries not noted", metadata: ["error": "\(error)"])
                }
            }
        }
    }
}
