package import Accounts
package import Bus
package import GatewayAccounts
internal import GatewayCalDAV
package import GatewayDocuments
package import GatewayHTTP
package import GatewayLists
internal import GatewaySync
package import Hummingbird
package import JobQueue
package import Logging
package import Redis
package import WebPush

/// The whole API: creates the handlers and connects them to their routes. It knows neither the HTTP
/// server nor the message bus, so that tests can run it over a ring of shards in memory.
package struct GatewayAPI: Sendable {
    package struct Parts: Sendable {
        package var ring: any DocumentStore
        package var redis: RedisClient
        package var key: SigningKey
        package var hasher = PasswordHasher()
        /// Adds a job to the queue `membership`.
        package var addShelfJob: ShelfKeeper.Add
        /// Adds a job to the queue `trash`.
        package var addTrashJob: ShelfKeeper.Add = { _ in }
        /// Adds a job to the queue `notifications`.
        package var addNotificationJob: ShelfKeeper.Add = { _ in }
        package var findNotificationJob: @Sendable (String) async throws -> Job? = { _ in nil }
        package var pushHosts = PushHosts()
        /// Has all shards take what devices return.
        package var takeReturns: @Sendable () async throws -> Void = { throw APIError.notConfirmed }
        /// What one account may store. 0 means any amount.
        package var accountBytes = 0
        /// Who may register, until an administrator has decided.
        package var registration = Registration.invitation
        /// How many days the shards keep the history of lists.
        package var historyDays = 90
        /// Proxies in front of the gateway whose `X-Forwarded-For` header is believed.
        package var proxies = TrustedProxies([])
        /// Requests that one person may make a second. 0 means no limit.
        package var requestsPerSecond = 0
        /// What one person may write in a day, if there is a limit of requests.
        package var writtenBytesPerDay = GatewayLimits.writtenBytesPerDay
        /// Where people reach the gateway, without a slash at the end.
        package var publicURL: @Sendable () -> String
        /// Whether links follow the address at which a request came instead.
        package var followsRequests = false
        /// Set if it is one of several machines.
        package var machine: String?
        package var servingState: @Sendable () async throws -> ServingState = { ServingState() }
        /// The bridges that are up, and that it can use.
        package var bridges: @Sendable () async throws -> [Instance]
        package var now: @Sendable () -> UInt64
        /// The clock that all services share, for sessions and tokens.
        package var sharedNow: @Sendable () -> UInt64
        package var isSharedClockSet: @Sendable () -> Bool = { true }
        /// Where people may log in instead of here.
        package var provider: IdentityProvider?
        /// The list app for browsers. Nil if this gateway serves only the API.
        package var app: WebApp?
        package var startup: StartupGate?
        package var logger: Logger

        package init(
            ring: any DocumentStore, redis: RedisClient, key: SigningKey,
            addShelfJob: @escaping ShelfKeeper.Add,
            publicURL: @escaping @Sendable () -> String,
            bridges: @escaping @Sendable () async throws -> [Instance],
            now: @escaping @Sendable () -> UInt64, logger: Logger
        ) {
            self.ring = ring
            self.redis = redis
            self.key = key
            self.addShelfJob = addShelfJob
            self.publicURL = publicURL
            self.bridges = bridges
            self.now = now
            sharedNow = now
            self.logger = logger
        }

        fileprivate var entryRules: EntryRules {
            EntryRules(registration: registration, provider: provider?.settings)
        }

        fileprivate func library(_ rates: RequestRates) -> Library {
            var library = Library(ring: ring, rates: rates, now: now)
            if accountBytes > 0 {
                library.storage = StorageQuota(bytesMax: accountBytes, library: library)
            }
            return library
        }

        fileprivate func providerChecks(_ accounts: AccountHandler) -> ProviderChecks? {
            provider.map { ProviderChecks(provider: $0, accounts: accounts, key: key) }
        }
    }

    package let access: AccessCache
    package let endedSessions: EndedSessions
    let sessions: Sessions
    package let shelves: ShelfKeeper
    package let trash: TrashKeeper
    package let compactor: ListCompactor
    package let accounts: AccountKeeper
    package let setup: ServerSetup
    package private(set) var table: RouteTable
    private let photos: PhotoStore
    private let providerChecks: ProviderChecks?
    private let historyDays: Int
    private let app: WebApp?
    private let authenticator: Authenticator
    let syncs: SyncEndpoint
    let live: LiveProxy
    let address: PublicAddress

    package init(_ parts: Parts) async {
        (app, address) = (parts.app, parts.address)
        live = LiveProxy(bridges: parts.bridges, logger: parts.logger)
        let rates = RequestRates(
            perSecond: parts.requestsPerSecond, writtenBytesPerDay: parts.writtenBytesPerDay)
        var library = parts.library(rates)
        compactor = ListCompactor(library: library)
        library.makeRoom = compactor.makeRoom
        shelves = ShelfKeeper(library: library, logger: parts.logger, add: parts.addShelfJob)
        let copies = OfferedCopies(library: library, shelves: shelves)
        let trash = TrashKeeper(
            library: library, shelves: shelves, add: parts.addTrashJob, forgetCopies: copies.forget)
        self.trash = trash
        access = AccessCache(
            ring: parts.ring, now: parts.now, onRead: { await trash.note($0, $1) })
        let documents = UnloggedStore(library: library)
        sessions = Sessions(documents: documents, redis: parts.redis)
        let verifier = await AccessTokenVerifier(parts.key.verifyingKey, sessions: documents)
        endedSessions = verifier.ended
        let links = LinkGate(access: access, now: parts.sharedNow)
        authenticator = Authenticator(
            verifier: verifier, rates: rates, links: links, now: parts.now,
            sharedNow: parts.sharedNow,
            isSharedClockSet: parts.isSharedClockSet,
            isFull: { parts.redis.refusedWrites(within: GatewayLimits.fullTime) })
        let accounts = AccountHandler(
            library: library, redis: parts.redis, issuer: await AccessTokenIssuer(parts.key),
            verifier: verifier, devices: KnownDevices(parts.key), hasher: parts.hasher,
            rules: parts.entryRules, sessions: sessions,
            tokens: PersonalTokens(documents: documents, redis: parts.redis),
            grants: ProviderGrants(documents: documents, redis: parts.redis), logger: parts.logger,
            now: parts.sharedNow)
        providerChecks = parts.providerChecks(accounts)
        var handler = SyncHandler(
            ring: parts.ring, access: access, room: library.room, rates: rates,
            logger: parts.logger, now: parts.now)
        (handler.storage, handler.rollbacks) = (library.storage, accounts.rollbacks)
        (handler.copies, handler.makeRoom) = (copies, library.makeRoom)
        syncs = SyncEndpoint(authenticator: authenticator, handler: handler, logger: parts.logger)
        let lists = ListHandler(
            library: library, shelves: shelves,
            keyed: KeyedRequests(
                redis: parts.redis,
                receipts: KeyedReceipts(documents: documents, now: parts.sharedNow),
                logger: parts.logger),
            address: parts.address)
        self.accounts = AccountKeeper(
            accounts: accounts, shelves: shelves, trash: trash, add: parts.addShelfJob,
            historyDays: parts.historyDays)
        (photos, historyDays) = (PhotoStore(library: library), parts.historyDays)
        setup = ServerSetup(accounts: accounts, redis: parts.redis, key: parts.key)
        table = await Self.table(parts, setup, self.accounts, lists, links, photos)
        table.davRoutes =
            CalDAVRoutes(
                handler: lists, photos: photos, redis: parts.redis, authenticator: authenticator
            ).routes
    }

    private static func table(
        _ parts: Parts, _ setup: ServerSetup, _ keeper: AccountKeeper, _ lists: ListHandler,
        _ links: LinkGate, _ photos: PhotoStore
    ) async -> RouteTable {
        let accounts = keeper.accounts
        let log = SecurityLog(proxies: parts.proxies)
        let administration = AdministrationHandler(
            accounts: accounts, resets: PasswordResets(parts.key))
        let guests = GuestHandler(accounts: accounts, gate: links, passes: GuestPasses(parts.key))
        let accountRoutes = AccountRoutes(
            handler: accounts, setup: setup, guests: guests, proxies: parts.proxies,
            address: parts.address)
        let signOn = SignOnRoutes(
            checks: parts.providerChecks(accounts), tokens: await SignOnTokens(parts.key),
            accounts: accountRoutes, log: log)
        let checks = CheckRoutes(
            administration: administration,
            probe: Probe(library: accounts.library, issuer: accounts.issuer, now: parts.sharedNow),
            redis: parts.redis, machine: parts.machine, address: parts.address,
            takeReturns: parts.takeReturns)
        let notifications = NotificationRoutes(
            accounts: accounts,
            subscriptions: SubscriptionStore(
                documents: UnloggedStore(library: lists.library), now: parts.sharedNow),
            watched: WatchedLists(redis: parts.redis), signingKey: parts.key,
            hosts: parts.pushHosts, address: parts.address, addJob: parts.addNotificationJob,
            findJob: parts.findNotificationJob)
        let routes: [[Route]] = [
            MetaRoutes(parts: parts).routes, SetupRoutes(accounts: accountRoutes).routes,
            accountRoutes.routes, signOn.routes, TokenRoutes(accounts: accounts).routes,
            AdministrationRoutes(
                handler: administration, links: links, log: log, address: parts.address,
                backups: { try await BackupStatus.read(parts.redis, now: parts.sharedNow()) }
            ).routes,
            OwnAccountRoutes(keeper: keeper, administration: administration, log: log).routes,
            ListRoutes(handler: lists).routes, ItemRoutes(handler: lists).routes,
            ClearRoutes(handler: lists).routes,
            TrashRoutes(library: lists.library, trash: keeper.trash).routes,
            TransferRoutes(handler: lists, photos: photos).routes,
            RevertRoutes(handler: lists).routes, RecipeRoutes(handler: lists).routes,
            HistoryRoutes(handler: lists).routes, ProductRoutes(handler: lists).routes,
            ShopRoutes(handler: lists).routes, PhotoRoutes(handler: lists, store: photos).routes,
            MemberRoutes(handler: lists, accounts: accounts).routes,
            InvitationRoutes(handler: lists, accounts: accounts, proxies: parts.proxies).routes,
            LinkRoutes(handler: lists, guests: guests).routes,
            CopyRoutes(copies: OfferedCopies(library: lists.library, shelves: lists.shelves))
                .routes,
            notifications.routes, checks.routes, StorageRoutes(accounts: accounts).routes, [.sync],
        ]
        return RouteTable(routes.joined().map(log.noting), startup: parts.startup)
    }

    /// What keeps the gateway informed of changed roles and of ended sessions.
    package var news: [FollowedStream] {
        let endings = FollowedStream(
            EndedSessions.stream, from: .after("0"),
            take: { [endedSessions] entries in
                for entry in entries { _ = endedSessions.take(entry) }
            })
        return [access.news, endings]
    }

    /// Carries out a job from the queue `membership`.
    package func work(_ job: Job) async -> JobOutcome {
        job.name == AccountKeeper.jobName ? await accounts.work(job) : await shelves.work(job)
    }

    /// Carries out the jobs that Redis may have lost, and returns how many are done with.
    package func redoDuties() async throws -> Int {
        var count = 0
        for job in try await shelves.duties.due() {
            if case .retry = await work(job) { continue }
            try await shelves.duties.end(job)
            count += 1
        }
        return count
    }

    /// Deletes the photos that nothing has referred to for as long as history is kept. Returns how many.
    package func sweepPhotos() async throws -> Int {
        try await photos.sweepAll(keepingUnused: UInt64(clamping: historyDays) * 24 * 3_600_000)
    }

    /// Asks the identity provider whether its people may still log in. Returns about how many.
    package func checkWithProvider() async throws -> Int {
        try await providerChecks?.checkAll() ?? 0
    }

    package func responder() -> RouterResponder<GatewayContext> {
        table.router(authenticator, app: app, at: address).buildResponder()
    }
}

extension GatewayAPI.Parts {
    var address: PublicAddress {
        PublicAddress(fixed: publicURL, followsRequests: followsRequests, proxies: proxies)
    }
}
