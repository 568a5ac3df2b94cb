import ArgumentParser
package import Bus
import ListCRDT
package import Logging
import Metrics
import Observability
import ServiceLifecycle
import Synchronization
package import ZeroMQ

/// Decides how sync-batchers reach this bridge, and tells the hub when changes may have been lost.
///
/// Each side makes a key pair when it starts and announces the public key in Redis, so whoever may
/// announce itself there is trusted. While a sync-batcher without a key runs, the bridge takes
/// changes as 0.2.0 did.
package actor ChangeInlet {
    package enum Security: String, CaseIterable, OptionValue {
        /// Encrypted and authenticated, unless a sync-batcher cannot do that.
        case curve
        /// From anybody and in the clear.
        case plain
    }

    package typealias Lookup = @Sendable () async throws -> [Instance]

    private static let interval = Duration.seconds(10)
    /// How long no sync-batcher without a key must have been seen. One may be missing from the list
    /// for a moment, for example after Redis has restarted.
    package static let absence = Duration.seconds(15)
    /// A sync-batcher may connect before it has announced its key. So many lookups wait for that.
    private static let lookupsForKey = 20
    private static let lookupPause = Duration.milliseconds(100)

    private let subscriber: ZeroMQSubscriber
    private let hub: LiveHub
    private let endpoint: String
    private let isAlwaysPlain: Bool
    private let lookup: Lookup
    private let logger: Logger
    /// The last review, which the next one waits for.
    private var reviewing: Task<Void, Never>?
    /// Nil until the sync-batchers have been looked up.
    private var bound: ZeroMQAddress?
    private var admitted: Set<String> = []
    private var keylessSeenAt: ContinuousClock.Instant?
    private var sources: [Instance] = []
    private var dropped = 0

    /// - Parameter endpoint: where sync-batchers reach the subscriber.
    package init(
        subscriber: ZeroMQSubscriber, hub: LiveHub, endpoint: String, security: Security,
        logger: Logger, lookup: @escaping Lookup
    ) {
        self.subscriber = subscriber
        self.hub = hub
        self.endpoint = endpoint
        isAlwaysPlain = security == .plain || !CurveKeyPair.isCurveSupported
        self.lookup = lookup
        self.logger = logger
    }

    /// The address to announce. Throws as long as it is not known.
    package func address() async throws(ZeroMQError) -> String {
        if bound == nil { await review() }
        guard let bound else { throw .unavailable("the sync-batchers cannot be looked up") }
        return bound.text
    }

    /// Looks at the running instances, and acts on what has changed.
    package func review() async {
        let task = Task { [reviewing] in
            await reviewing?.value
            do { try await take(lookup()) } catch {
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

    private func take(_ instances: [Instance]) async throws {
        let batchers = instances.filter { $0.role == "sync-batcher" }
        admitted = Set(batchers.compactMap(\.batcherKey))
        subscriber.admit(admitted)
        let keyless = batchers.filter { $0.batcherKey == nil }.map(\.name)
        if !keyless.isEmpty { keylessSeenAt = hub.now() }
        let isPlain = isAlwaysPlain || keylessSeenAt.map { hub.now() - $0 < Self.absence } == true
        if bound.map({ $0.key == nil }) != isPlain { try await bind(isPlain: isPlain, keyless) }

        // A gateway or sync-batcher that ends may take changes with it, and a sync-batcher counts
        // those that it drops in its address. Plain connections break unnoticed.
        let present = batchers + instances.filter { $0.role == "gateway" }
        if isPlain || batchers.isEmpty || present != sources || subscriber.droppedCount != dropped {
            hub.doubt()
        }
        (sources, dropped) = (present, subscriber.droppedCount)
    }

    /// Each binding has keys of its own. So its address differs from all earlier ones, and
    /// sync-batchers replace sockets that libzmq has given up.
    private func bind(isPlain: Bool, _ keyless: [String]) async throws {
        let keys = isPlain ? nil : try CurveKeyPair.generate()
        // The subscriber begins without encryption.
        if bound != nil || !isPlain {
            guard await subscriber.rebind(keys: keys) else { throw CancellationError() }
        }
        bound = ZeroMQAddress(endpoint: endpoint, key: keys?.publicKey)
        hub.subscribe(by: isPlain ? .partition : .document)
        hub.doubt()
        Gauge(label: "larder_live_changes_encrypted").record(isPlain ? 0 : 1)
        if isPlain {
            logger.warning(
                "Changes arrive neither encrypted nor authenticated",
                metadata: ["batchers_without_key": "\(keyless.joined(separator: ","))"])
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
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { tasks in
                tasks.addTask { for await key in self.subscriber.arrivals { await self.meet(key) } }
                while (try? await Task.sleep(for: Self.interval)) != nil { await self.review() }
            }
        }
    }
}
