import Accounts
import ArgumentParser
import Bus
import Gateway
internal import GatewayAccounts
import GatewayDocuments
import JobQueue
import Observability
import ServiceLifecycle

/// `broken-gateway`: a gateway that loses edits on purpose. Of a list's writers it serves only the
/// last. It is never shipped, and exists to show that the checker notices.
@main
struct BrokenGatewayCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "broken-gateway",
        abstract: "Loses edits: of several writers of a list the last one wins.")

    @OptionGroup var common: CommonOptions

    @Option(variable: "LARDER_LISTEN", help: "Where the API is served.", valueName: "host:port")
    var listen = HostPort(host: "127.0.0.1", port: 8080)

    @Option(
        variable: "LARDER_SIGNING_KEY", help: "File of the key that signs access tokens.",
        valueName: "file")
    var signingKey = "larder-signing-key.pem"

    func run() async throws {
        try await ServiceRuntime.run(role: "gateway", options: common) { context in
            let bus = try BusServices(context)
            let requestClient = RequestClient(
                redis: bus.redis, sender: bus.sender, logger: context.logger)
            let changes = try ChangeOutbox(redis: bus.redis, logger: context.logger)
            let shelfJobs = try JobQueue(redis: bus.redis, name: ShelfKeeper.queue)
            let ring = LastWriterStore(
                BusDocumentStore(requestClient: requestClient, changes: changes))
            let address = "http://\(listen)"
            var parts = GatewayAPI.Parts(
                ring: ring, redis: bus.redis,
                key: try SigningKey.loadOrCreate(path: signingKey),
                addShelfJob: { _ = try await shelfJobs.add($0) }, publicURL: { address },
                bridges: { [] },
                now: wallClockMilliseconds, logger: context.logger)
            parts.registration = .open
            let gateway = await GatewayAPI(parts)
            requestClient.follow([gateway.access.news])
            let worker = JobWorker(
                queue: shelfJobs,
                options: WorkerOptions(
                    name: context.identity.instance, batchMax: 16, inFlightMax: 32),
                logger: context.logger, each: { await gateway.shelves.work($0) })
            return bus.named(address: address) + [
                NamedService("changes", changes), NamedService("request-client", requestClient),
                NamedService("shelves", worker),
                NamedService(
                    "server", GatewayServer(gateway, listen: listen, logger: context.logger)),
            ]
        }
    }
}
