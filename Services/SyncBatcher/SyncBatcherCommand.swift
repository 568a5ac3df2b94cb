package import ArgumentParser
import Bus
import JobQueue
import Observability
import ZeroMQ

/// The service `sync-batcher`: writes and reads for large syncs from the queue `bulk`, announces the
/// committed changes from the queue `sync`, and sends notifications from the queue `notifications`.
package struct SyncBatcherCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "sync-batcher",
        abstract: "Carries out large syncs, and tells everybody who is to know what was committed.",
        version: Release.description)

    @OptionGroup var common: CommonOptions
    @OptionGroup var notifications: NotificationOptions

    @Option(variable: "LARDER_BATCH_JOBS", help: "Jobs taken at once.") var batchJobs = 256

    package init() {}

    package func validate() throws {
        guard (1...1_000).contains(batchJobs) else {
            throw ValidationError("--batch-jobs must be from 1 to 1000.")
        }
    }

    package func run() async throws {
        try await ServiceRuntime.run(role: "sync-batcher", options: common) { context in
            let bus = try BusServices(context)
            let bridges = try Bridges(logger: context.logger)
            let ring = RequestClient(redis: bus.redis, sender: bus.sender, logger: context.logger)
            let relay = BulkRelay(ring: ring, logger: context.logger)
            let (desk, senders) = try notifications.services(bus, ring: ring, context)
            let changes = ChangePublisher(
                sender: bus.sender, bridges: bridges, logger: context.logger,
                onInteractiveEdit: relay.noteInteractiveEdit, onAnnounced: desk.note)
            var options = WorkerOptions(context, batchMax: batchJobs, inFlightMax: 2 * batchJobs)
            options.lockDuration = .seconds(15)
            options.stalledInterval = .seconds(5)
            let worker = PartedWorker(
                queue: try PartedQueue(redis: bus.redis, name: SyncJob.queue, events: .none),
                options: options,
                logger: context.logger
            ) { changes.handle($0) }
            return bus.named(bus.presence { bridges.address }) + [
                NamedService("publisher", bridges.encrypted),
                NamedService("plain-publisher", bridges.plain),
                NamedService(
                    "bridges",
                    BridgeWatch(redis: bus.redis, bridges: bridges, logger: context.logger)),
                NamedService("news", desk),
                NamedService("worker", worker), NamedService("request-client", ring),
                NamedService("relay", relay),
                NamedService("bulk", try Self.bulkWorker(relay, bus, context)),
            ] + senders + Self.reachability(bus, context)
        }
    }

    private static func reachability(_ bus: BusServices, _ context: ServiceContext)
        -> [NamedService]
    {
        guard let machine = context.identity.machine else { return [] }
        let service = BridgeReachability(
            redis: bus.redis, machine: machine, facts: bus.facts, logger: context.logger)
        return [NamedService("reachability", service)]
    }

    /// Jobs whose worker has died need no haste: their gateways have asked the ring themselves.
    private static func bulkWorker(
        _ relay: BulkRelay, _ bus: BusServices, _ context: ServiceContext
    ) throws -> PartedWorker {
        PartedWorker(
            queue: try PartedQueue(redis: bus.redis, name: BulkJob.queue, events: .none),
            options: WorkerOptions(context, batchMax: 32, inFlightMax: 128)
                .unhurried,
            logger: context.logger
        ) { relay.handle($0) }
    }
}
