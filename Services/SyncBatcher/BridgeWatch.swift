import Bus
import Logging
import Observability
import Redis
import ServiceLifecycle

/// Keeps the publishers connected to every bridge that is up.
struct BridgeWatch: Service {
    private static let interval = Duration.seconds(1)

    let redis: RedisClient
    let bridges: Bridges
    let logger: Logger

    func run() async {
        await cancelWhenGracefulShutdown {
            repeat {
                do {
                    let live = try await Instances(redis: redis).live(role: "bridge")
                    bridges.connect(to: live.compactMap(\.changesEndpoint))
                } catch {
                    logger.debug("Bridges could not be looked up", metadata: ["error": "\(error)"])
                }
            } while (try? await ServiceThread.shared.sleep(untilNext: Self.interval)) != nil
        }
    }
}
