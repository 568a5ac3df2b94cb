package import Logging
package import Metrics
package import Observability
package import Redis
internal import Ring
internal import ServiceLifecycle

/// Reports shards without an owner in `/readyz` and in the metrics, for programs that need the
/// ring.
package struct RingWatch: Service {
    private static let interval = Duration.seconds(4)

    private let view: RingView
    private let readiness: Readiness
    private let logger: Logger
    private let withoutOwner: Gauge

    package init(
        redis: RedisClient, readiness: Readiness,
        metrics: any MetricsFactory = MetricsSystem.factory,
        logger: Logger
    ) {
        withoutOwner = Gauge(label: "larder_shards_without_owner", factory: metrics)
        view = RingView(redis: redis)
        self.readiness = readiness
        self.logger = logger
    }

    package func run() async {
        await cancelWhenGracefulShutdown {
            var table: PlacementTable?
            repeat {
                do { try await look(&table) } catch {
                    logger.debug("The ring could not be looked at", metadata: ["error": "\(error)"])
                }
            } while (try? await ServiceThread.shared.sleep(untilNext: Self.interval)) != nil
        }
    }

    private func look(_ known: inout PlacementTable?) async throws(RedisError) {
        let (found, holders, _) = try await view.look(known)
        known = found
        guard let table = found else {
            // How many shards there are is not known. One is enough for alarms to go off.
            withoutOwner.record(1)
            return readiness.set(
                "ring", impaired: "not founded: that is done once all its shards have owners")
        }
        let absent = table.shards.map(\.id).filter { holders[$0] == nil }.map(\.name).sorted()
        withoutOwner.record(absent.count)
        readiness.set(
            "ring", impaired: absent.isEmpty ? nil : "nobody owns \(absent.joined(separator: ", "))"
        )
    }
}
