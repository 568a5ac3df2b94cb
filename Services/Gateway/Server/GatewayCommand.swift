import Accounts
package import ArgumentParser
import Bus
internal import GatewayAccounts
internal import GatewayDocuments
internal import GatewayHTTP
import JobQueue
import Logging
import Observability
import Redis
import ServiceLifecycle
import Synchronization
import WebPush

/// The service `gateway`: serves the HTTP API and the list app. Gateways share a signing key and
/// keep no other lasting state, so any number of them can run side by side.
package struct GatewayCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "gateway",
        abstract:
            "Serves the HTTP API: accounts, lists, sync, invitations; and the list app for browsers.",
        version: Release.description)

    @OptionGroup var common: CommonOptions

    @Option(
        variable: "LARDER_LISTEN",
        help: "Where the API is served; port 0 takes a free one and logs it.",
        valueName: "host:port")
    var listen = HostPort(host: "127.0.0.1", port: 8080)

    @Option(
        variable: "LARDER_PUBLIC_URL",
        help: "Where people reach it: links begin with this. If empty, where each request came.",
        valueName: "url")
    var publicURL = ""

    @Option(
        variable: "LARDER_SIGNING_KEY",
        help:
            "File of the Ed25519 key that signs access tokens, the same for all gateways; made if there is none.",
        valueName: "file")
    var signingKey = "larder-signing-key.pem"

    @Option(
        variable: "LARDER_WEB_ROOT",
        help:
            "Folder of the list app as scripts/build-webapp makes it. If empty, the API alone is served.",
        valueName: "folder")
    var webRoot = ""

    @Option(
        variable: "LARDER_TRUSTED_PROXIES",
        help:
            "Proxies before the gateway, as addresses or networks (10.0.0.0/8): only from these are X-Forwarded-For, -Host, -Proto and -Prefix believed.",
        valueName: "networks")
    var trustedProxies = CommaList<IPNetwork>([])

    @Option(
        variable: "LARDER_USER_REQUESTS",
        help:
            "Requests that one person may make of this gateway a second, ten seconds' worth at once; 0: any number, and no limit of what they write a day.",
        valueName: "number")
    var userRequests = 200

    @Option(
        variable: "LARDER_ACCOUNT_MEGABYTES",
        help: "What one account may store in all lists together; 0: any amount.",
        valueName: "number")
    var accountMegabytes = 1_024

    @Option(
        variable: "LARDER_REGISTRATION",
        help:
            "Who may make an account until an administrator decides: open (anybody), invitation (whoever has one to a list) or closed.",
        valueName: "who")
    var registration = Registration.invitation

    @Option(
        variable: "LARDER_HISTORY_DAYS",
        help:
            "How long the storage-replicas keep the history of lists. Unused photos are kept as long.",
        valueName: "number")
    var historyDays = 90

    @Option(
        variable: "LARDER_SMALL_SYNC",
        help:
            "A sync with more documents and changed entries than this goes through the sync-batchers.",
        valueName: "number")
    var smallSync = 64

    @OptionGroup var passwords: PasswordOptions

    @OptionGroup var provider: ProviderOptions

    @OptionGroup var push: PushOptions

    package init() {}

    package func validate() throws {
        guard smallSync >= 0 else { throw ValidationError("--small-sync must be 0 or more.") }
        guard (0...1_048_576).contains(accountMegabytes) else {
            throw ValidationError("--account-megabytes must be from 0 to 1048576.")
        }
    }

    package func run() async throws {
        try await ServiceRuntime.run(role: "gateway", options: common, suits: Keys.avoidsChanges) {
            context in
            let bus = try BusServices(context)
            let requestClient = RequestClient(
                redis: bus.redis, sender: bus.sender, logger: context.logger)
            let changes = try ChangeOutbox(redis: bus.redis, logger: context.logger)
            let shelfJobs = try JobQueue(redis: bus.redis, name: ShelfKeeper.queue)
            let trashJobs = try JobQueue(
                redis: bus.redis, name: TrashKeeper.queue, events: .none)
            let bulk = try BulkOutbox(
                smallSyncMax: smallSync, redis: bus.redis, requests: requestClient,
                logger: context.logger)
            let origin = Origin(publicURL)
            var parts = try parts(
                BusDocumentStore(requestClient: requestClient, changes: changes, bulk: bulk),
                bus.redis, shelfJobs, origin, context)
            parts.startup = StartupGate(ring: requestClient)
            parts.addTrashJob = { _ = try await trashJobs.add($0) }
            let shards = ShardSteps(requests: requestClient, ring: RingView(redis: bus.redis))
            parts.takeReturns = { try await shards.takeReturns() }
            let signOn = try provider.connect(now: parts.now, logger: parts.logger)
            parts.provider = signOn.provider
            let gateway = await GatewayAPI(parts)
            requestClient.follow(gateway.news)
            let ringWatch = RingWatch(
                redis: bus.redis, readiness: context.readiness, logger: context.logger)
            let server = GatewayServer(gateway, listen: listen, logger: context.logger)
            let worker = JobWorker(
                queue: shelfJobs,
                options: WorkerOptions(context, batchMax: 16, inFlightMax: 32),
                logger: context.logger, each: { await gateway.work($0) })
            let trashWorker = JobWorker(
                queue: trashJobs,
                options: WorkerOptions(context, batchMax: 1, inFlightMax: 1).unhurried,
                logger: context.logger, each: { await gateway.trash.work($0) })
            let presence = bus.presence { "http://\(try await origin.listening(server))" }
            let announcer = SetupAnnouncer(
                setup: gateway.setup, readiness: context.readiness, logger: context.logger
            ) {
                _ = try await origin.listening(server)
                return origin.text
            }
            return bus.named(presence) + signOn.services + [
                NamedService("changes", changes), NamedService("request-client", requestClient),
                NamedService("shelves", worker), NamedService("trash", trashWorker),
                NamedService("bulk", bulk), NamedService("setup", announcer),
            ] + (try Self.upkeep(of: gateway, shards, bus.redis, context))
                + [NamedService("ring", ringWatch), NamedService("server", server)]
        }
    }

    private func parts(
        _ ring: BusDocumentStore, _ redis: RedisClient, _ shelfJobs: JobQueue, _ origin: Origin,
        _ context: ServiceContext
    ) throws -> GatewayAPI.Parts {
        let machine = context.identity.machine
        var parts = GatewayAPI.Parts(
            ring: RollingUpgradeStore(ring, redis: redis, logger: context.logger), redis: redis,
            key: try SigningKey.loadOrCreate(path: signingKey),
            addShelfJob: { _ = try await shelfJobs.add($0) }, publicURL: { origin.text },
            bridges: {
                try await Instances(redis: redis).live().filter { $0.isBridge(for: machine) }
            },
            now: wallClockMilliseconds, logger: context.logger)
        let watch = ServingWatch(redis: redis, machine: machine, readiness: context.readiness)
        parts.servingState = { try await watch.state() }
        parts.machine = machine
        parts.followsRequests = publicURL.isEmpty
        parts.sharedNow = { BusClock.now }
        parts.isSharedClockSet = { BusClock.isSet }
        parts.proxies = TrustedProxies(trustedProxies.values)
        parts.requestsPerSecond = userRequests
        parts.registration = registration
        parts.historyDays = historyDays
        parts.pushHosts = push.hosts
        let notifications = try JobQueue(redis: redis, name: NotificationJob.queue, events: .none) {
            BusClock.now
        }
        parts.addNotificationJob = { _ = try await notifications.add($0) }
        parts.findNotificationJob = { try await notifications.job($0) }
        parts.accountBytes = accountMegabytes << 20
        parts.hasher = passwords.hasher(logger: context.logger)
        if !webRoot.isEmpty { parts.app = try WebAppFolder(webRoot).load() }
        return parts
    }

    private static func upkeep(
        of gateway: GatewayAPI, _ shards: ShardSteps, _ redis: RedisClient,
        _ context: ServiceContext
    ) throws -> [NamedService] {
        let queue = try JobQueue(redis: redis, name: Upkeep.queue, events: .none) { BusClock.now }
        let upkeep = Upkeep(
            shards: shards, gateway: gateway, jobs: queue, redis: RedisPruner(redis: redis))
        // A job may take many minutes. A gateway that stops leaves it to the next one.
        var options = WorkerOptions(context, batchMax: 1, inFlightMax: 1)
        options.closeDuration = .milliseconds(500)
        let worker = JobWorker(
            queue: queue, options: options.unhurried, logger: context.logger, each: upkeep.work)
        let scheduled = ScheduledWorker(
            worker, schedules: Upkeep.schedules, logger: context.logger,
            isClockSet: { BusClock.isSet })
        let logger = context.logger
        let sessions = StartingChore(name: "sessions", logger: logger) {
            let count = try await gateway.sessions.adoptAll { BusClock.now }
            if count > 0 {
                logger.info("Sessions were taken into the ring", metadata: ["sessions": "\(count)"])
            }
        }
        // After a restore, a deleted account must not keep its lists until the next scheduled run.
        let duties = StartingChore(name: "duties", logger: context.logger) {
            _ = try await gateway.redoDuties()
            try await Task.sleep(for: .milliseconds(Duties.delayMilliseconds))
            _ = try await gateway.redoDuties()
        }
        return [
            NamedService("sessions", sessions), NamedService("duties", duties),
            NamedService("upkeep", scheduled),
        ]
    }
}

/// The gateway's URL where no request tells it: the configured one, or else the address on which the
/// server turned out to listen.
private final class Origin: Sendable {
    private let url: Mutex<String>
    private let isConfigured: Bool

    init(_ configured: String) {
        isConfigured = !configured.isEmpty
        url = Mutex(configured.hasSuffix("/") ? String(configured.dropLast()) : configured)
    }

    var text: String { url.withLock { $0 } }

    /// Waits until the server listens, and returns where. From then on `text` is known.
    func listening(_ server: GatewayServer) async throws -> HostPort {
        let bound = try await server.boundAddress()
        let local = bound.isEverywhere ? HostPort(host: "127.0.0.1", port: bound.port) : bound
        if !isConfigured { url.withLock { $0 = "http://\(local)" } }
        return bound
    }
}
