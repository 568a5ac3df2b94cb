import Bus
import Logging
import NIOCore
import NIOPosix
import Observability
import Redis
import ServiceLifecycle
import ZeroMQ

/// Reports the other machines to whose bridges no connection can be made. ZeroMQ keeps trying in silence.
struct BridgeReachability: Service {
    private static let interval = Duration.seconds(5)
    private static let connectTime = TimeAmount.seconds(2)

    let redis: RedisClient
    let machine: String
    let facts: OwnFacts
    let logger: Logger

    func run() async {
        await cancelWhenGracefulShutdown {
            var failedBefore: [Instance] = []
            while (try? await Task.sleep(for: Self.interval)) != nil {
                do {
                    // A bridge that has died is listed for some more seconds, so one failure does not count.
                    let failed = try await unreachedBridges()
                    let lasting = failed.filter { failedBefore.map(\.name).contains($0.name) }
                    facts.note { $0.machinesWithUnreachedBridge = lasting.map(\.host) }
                    failedBefore = failed
                } catch {
                    logger.debug("Bridges could not be looked up", metadata: ["error": "\(error)"])
                }
            }
        }
    }

    private func unreachedBridges() async throws -> [Instance] {
        var failed: [Instance] = []
        for bridge in try await Instances(redis: redis).live(role: "bridge")
        where bridge.host != machine {
            let endpoint = ZeroMQAddress(bridge.changesEndpoint ?? "").endpoint
            guard let address = HostPort(argument: String(endpoint.trimmingPrefix("tcp://"))) else {
                continue
            }
            do {
                try await ClientBootstrap(group: .singletonMultiThreadedEventLoopGroup)
                    .connectTimeout(Self.connectTime)
                    .connect(host: address.host, port: address.port).get().close(promise: nil)
            } catch {
                logger.warning(
                    "A bridge cannot be reached",
                    metadata: ["address": "\(address)", "error": "\(error)"])
                failed.append(bridge)
            }
        }
        return failed
    }
}
