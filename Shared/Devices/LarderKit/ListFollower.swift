package import ListCRDT
package import ReplicaStore

/// Keeps a list up to date over the live connection, and tells what changes in it.
package struct ListFollower: Sendable {
    package enum Event: Sendable {
        /// The list looks different. Not every difference has a line.
        case changed([ListWatch.Line])
        case synced(SyncEngine.Report)
        case live
        /// Why it is not live. It tries again.
        case trouble(DeviceError)
    }

    package typealias Tell = @Sendable (Event) async -> Void

    /// How often it looks for edits that others have made in the data folder.
    private static let lookInterval = Duration.milliseconds(200)
    /// How often the server is asked while there is no live connection.
    private static let pollInterval = Duration.seconds(2)
    /// How many changes of the server's history are read to find out who made a change.
    private static let historyMax = 100

    private let store: ReplicaStore
    private let list: DocumentID
    private let watch: ListWatch

    /// The list as the last event left it.
    package var view: ListView { watch.view }

    package init(_ store: ReplicaStore, _ list: DocumentID) async throws {
        (self.store, self.list) = (store, list)
        watch = try await ListWatch(store, list) {
            // If the server cannot be asked, the author is not known.
            (try? await store.history(of: list, limit: Self.historyMax))?.changes ?? []
        }
    }

    /// Runs until it is cancelled, the store fails, or the server asks for a newer program.
    package func run(_ tell: @escaping Tell) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await lookHere(tell) }
            group.addTask { try await listen(tell) }
            try await group.next()
            group.cancelAll()
        }
    }

    private func look(after live: LiveMessage.Change? = nil, _ tell: Tell) async throws {
        let before = watch.view
        let news = try await watch.look(after: live)
        if !news.isEmpty || watch.view != before { await tell(.changed(news)) }
    }

    /// Tells what others edit or fetch on this device.
    private func lookHere(_ tell: Tell) async throws {
        var seen: Int?
        while true {
            try await Task.sleep(for: Self.lookInterval)
            let now = try await store.foreignChanges()
            if now != seen { try await look(tell) }
            seen = now
        }
    }

    /// Follows the list over the live connection. While that fails, it asks the server at
    /// intervals.
    private func listen(_ tell: Tell) async throws {
        while true {
            let isLoggedOut = try await sync(tell) == .signedOut
            do {
                if isLoggedOut { throw ReplicaStore.signedOut }
                try await follow(tell)
            } catch is CancellationError {
                return
            } catch {
                await tell(.trouble(DeviceError(explaining: error)))
            }
            try await Task.sleep(for: Self.pollInterval)
        }
    }

    private func follow(_ tell: Tell) async throws {
        let gateway = try await store.gateway()
        let address = gateway.corrected(liveAddress: try await gateway.liveAddress())
        guard let token = try await store.accessToken() else { throw ReplicaStore.signedOut }
        let context = try await store.document(list)?.context ?? Context()
        try await LiveConnection(address: address, token: token).run(
            following: list, since: context
        ) { message in
            switch message {
            case .following(list, let context, let delta):
                await tell(.live)
                if let delta { try await join(delta, tell) }
                try await catchUp(with: context, tell)
                try await look(tell)
            case .unfollowed(list):
                throw DeviceError.refused("forbidden", "The list is no longer shared with you.")
            case .digest(list, let context): try await catchUp(with: context, tell)
            case .change(let change) where change.list == list:
                if let delta = change.delta {
                    try await join(delta, tell)
                } else {
                    try await sync(tell)
                }
                try await look(after: change, tell)
            case .error(let code, let message, let about) where about == nil || about == list:
                throw DeviceError.tryAgain(code, message)
            default: break
            }
        }
    }

    /// Syncs the list if the server has operations that this device lacks, or does not say what it
    /// has.
    private func catchUp(with context: Context?, _ tell: Tell) async throws {
        let own = try await store.document(list)?.context ?? Context()
        if let context, context.isSubset(of: own) { return }
        try await sync(tell)
    }

    private func join(_ delta: Delta, _ tell: Tell) async throws {
        let edited = try await store.join(delta, into: list)
        if !edited.isEmpty { try await sync(tell, and: edited) }
    }

    @discardableResult
    private func sync(_ tell: Tell, and others: [DocumentID] = []) async throws -> SyncOutcome {
        let report = try await SyncEngine(store)
            .run(.only([list] + others), patience: .zero, limit: .seconds(10))
        await tell(.synced(report))
        // The live connection would go on bringing changes that this version may misread.
        try report.outcome.checkIsCurrent()
        if case .unfinished(let why) = report.outcome {
            await tell(.trouble(.tryAgain("unreachable", why)))
        }
        try await look(tell)
        return report.outcome
    }
}
