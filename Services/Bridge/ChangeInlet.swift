import ArgumentParser
package import Bus
import ListCRDT
package import Logging
import Metrics
import Observability
import ServiceLifecycle
import Synchronization
package import ZeroMQ

/// Admits the running sync-batchers to this bridge, and tells the hub when changes may have been
/// lost.
///
/// Each side makes a key pair when it starts and announces the public key in Redis, so whoever may
/// announce itself there is trusted.
package actor ChangeInlet {
    package enum Security: String, CaseIterable, OptionValue {
        /// Encrypted and authenticated.
        case curve
        /// From anybody and in the clear.
        case plain
    }

    package typealias Lookup = @Sendable () async throws -> [Instance]

    private static let interval = Duration.seconds(10)
    /// A sync-batcher may connect before it has announced its key. So many lookups wait for that.
    private static let lookupsForKey = 20
    private static let lookupPause = Duration.milliseconds(100)

    private let subscriber: ZeroMQSubscriber
    private let hub: LiveHub
    private let lookup: Lookup
    private let logger: Logger
    /// The last review, which the next one waits for.
    private var reviewing: Task<Void, Never>?
    private var admitted: Set<String> = []
    private var sources: [Instance] = []
    private var dropped = 0

    package init(
        subscriber: ZeroMQSubscriber, hub: LiveHub, logger: Logger, lookup: @escaping Lookup
    ) {
        self.subscriber = subscriber
        self.hub = hub
        self.lookup = lookup
        self.logger = logger
    }

    private var isPlain: Bool { subscriber.publicKey == nil }

    /// Looks at the running instances, and acts on what has changed.
    package func review() async {
        let task = Task { [reviewing] in
            await reviewing?.value
            do { take(try await lookup()) } catch {
                hub.doubt()
                logger.debug("Sync-batchers not looked up", metadata: ["error": "\(error)"])
            }
        }
        reviewing = task
        await withTaskCancellationHandler {
            await task.value
        } onCancel: {
            task.cancel()
        }
    }

    private func take(_ instances: [Instance]) {
        let batchers = instances.filter { $0.role == "sync-batcher" }
        admitted = Set(batchers.compactMap(\.batcherKey))
        subscriber.admit(admitted)

        // A gateway or sync-batcher that ends may take changes with it, and a sync-batcher counts
        // those that it drops in its address. Plain connections break unnoticed.
        let present = batchers + instances.filter { $0.role == "gateway" }
        if isPlain || batchers.isEmpty || present != sources || subscriber.droppedCount != dropped {
            hub.doubt()
        }
        (sources, dropped) = (present, subscriber.droppedCount)
    }

    private func reportSecurity() {
        Gauge(label: "larder_live_changes_encrypted").record(isPlain ? 0 : 1)
        if isPlain {
            logger.warning("Changes arrive neither encrypted nor authenticated")
        } else {
            logger.info("Changes arrive encrypted")
        }
    }

    /// A connection is new, so what was published just before it is lost.
    private func meet(_ key: String) async {
        for _ in 0..<Self.lookupsForKey where !admitted.contains(key) {
            await review()
            if !admitted.contains(key), (try? await Task.sleep(for: Self.lookupPause)) == nil {
                return
            }
        }
        if admitted.contains(key) { return hub.doubt() }
        logger.warning("A publisher is kept out: no sync-batcher announces its key")
    }
}

extension ChangeInlet: Service {
    package func run() async {
        reportSecurity()
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { tasks in
                tasks.addTask { for await key in self.subscriber.arrivals { await self.meet(key) } }
                repeat {
                    await self.review()
                } while (try? await Task.sleep(for: Self.interval)) != nil
            }
        }
    }
}
