package import ArgumentParser
import Bus
import JobQueue
import Observability
import ZeroMQ

/// The service `sync-batcher`: takes committed changes from the queue `sync`, and announces them.
package struct SyncBatcherCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "sync-batcher",
        abstract: "Tells everybody who is to know what was committed.",
        version: Release.description)

    @OptionGroup var common: CommonOptions
    @OptionGroup var legacy: LegacyBatcherOptions

    @Option(variable: "LARDER_BATCH_JOBS", help: "Jobs taken at once.") var batchJobs = 256

    package init() {}

    package func validate() throws {
        guard (1...1_000).contains(batchJobs) else {
            throw ValidationError("--batch-jobs must be from 1 to 1000.")
        }
    }

    package func run() async throws {
        try await ServiceRuntime.run(role: "sync-batcher", options: common) { context in
            legacy.warn(context.logger)
            let bus = try BusServices(context, redisURL: common.redisURL.text)
            let bridges = try Bridges(logger: context.logger)
            let changes = ChangePublisher(
                sender: bus.sender, bridges: bridges, logger: context.logger)
            var options = WorkerOptions(
                name: context.identity.instance, batchMax: batchJobs, inFlightMax: 2 * batchJobs)
            options.lockDuration = .seconds(15)
            options.stalledInterval = .seconds(5)
            let worker = JobWorker(
                queue: try JobQueue(redis: bus.redis, name: SyncJob.queue, events: .none),
                options: options,
                logger: context.logger
            ) { changes.handle($0) }
            return bus.named(bus.presence { bridges.address }) + [
                NamedService("publisher", bridges.encrypted),
                NamedService("plain-publisher", bridges.plain),
                NamedService(
                    "bridges",
                    BridgeWatch(redis: bus.redis, bridges: bridges, logger: context.logger)),
                NamedService("worker", worker),
            ]
        }
    }
}
