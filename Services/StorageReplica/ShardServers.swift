import Bus
package import Logging
import Observability
import Postgres
package import Ring
package import ShardStore
import Synchronization

/// The Postgres servers whose shards a worker may own, and which of them it reaches.
///
/// Each server is asked over a connection of its own, so that the question does not wait behind
/// other work.
package final class ShardServers: Sendable {
    /// A server that has been silent for this long counts as out of reach. Its shards are given
    /// back, since another worker may reach it.
    package static let silenceMax = Duration.seconds(5)
    /// Longest wait for the connection, and again for the answer.
    private static let answerMax = Duration.seconds(2)
    private static let pause = Duration.seconds(1)

    private struct Server: Sendable {
        let ids: Set<ServerID>
        let connection: PostgresConnection

        var names: String { ids.map(\.name).sorted().joined(separator: ",") }
    }

    /// A shard of this worker's, and what is wrong with its tables.
    private struct Tables {
        let shard: Shard
        let memory: ShardMemory
        var failure: (any Error)?
    }

    private struct State {
        var heardAt: [ServerID: ContinuousClock.Instant] = [:]
        /// Why a server did not answer the last question.
        var troubles: [ServerID: String] = [:]
        var tables: [ShardID: Tables] = [:]
        var avoidedUntil: [ServerID: ContinuousClock.Instant] = [:]
        var facts: [ServerID: InstanceFacts.Postgres] = [:]
    }

    /// Those whose shards it may own. The others are only watched.
    let own: Set<ServerID>
    private let servers: [Server]
    private let logger: Logger
    private let state = Mutex(State())
    private let hasLeft = Atomic(false)

    package init(_ zones: ZoneList, own: [ServerID] = [], logger: Logger) throws {
        self.own = Set(own.isEmpty ? zones.servers : own)
        self.logger = logger
        servers = try Dictionary(grouping: zones.servers) { zones.url(of: $0) ?? "" }.map {
            var configuration = try ShardSchema.configuration(server: $0)
            configuration.connectTimeout = Self.answerMax
            configuration.statementTimeout = Self.answerMax
            configuration.reconnectTimeout = .zero
            return Server(
                ids: Set($1), connection: PostgresConnection(configuration, logger: logger))
        }
    }

    /// Whether the worker is to stop. From then on it takes no shards.
    var isLeaving: Bool { hasLeft.load(ordering: .acquiring) }
    func leave() { hasLeft.store(true, ordering: .releasing) }

    /// The servers that have answered lately, without those to avoid. None if the worker is
    /// to stop.
    package var reached: Set<ServerID> {
        if isLeaving { return [] }
        return state.withLock { state in
            let heard = state.heardAt.filter { own.contains($0) && Self.isRecent($1) }.keys
            return Set(heard.filter { state.avoidedUntil[$0].map { $0 <= .now } ?? true })
        }
    }

    /// Leaves the server's shards to other workers for a while, because this one cannot serve them.
    func avoid(_ server: ServerID, for pause: Duration) {
        state.withLock { $0.avoidedUntil[server] = .now + pause }
    }

    /// Servers that do not answer, and why.
    package var troubles: [ServerID: String] { state.withLock { $0.troubles } }

    /// What each server said when it last answered.
    var facts: [ServerID: InstanceFacts.Postgres] { state.withLock { $0.facts } }

    private static func isRecent(_ heardAt: ContinuousClock.Instant) -> Bool {
        heardAt.duration(to: .now) < silenceMax
    }

    /// Asks every server again and again, until cancelled.
    ///
    /// - Parameter changed: called when a server is reached for the first time, or again.
    package func watch(changed: @escaping @Sendable () -> Void) async {
        await withTaskGroup { group in
            for server in servers {
                group.addTask {
                    repeat {
                        let wasReached = !self.reached.isDisjoint(with: server.ids)
                        await self.ask(server)
                        if !wasReached, !self.reached.isDisjoint(with: server.ids) { changed() }
                    } while (try? await ServiceThread.shared.sleep(untilNext: Self.pause)) != nil
                }
            }
        }
    }

    private func ask(_ server: Server) async {
        let owned = state.withLock { state in
            state.tables.values.filter { server.ids.contains($0.shard.server) }
        }
        var trouble: String?
        do {
            do { try await ask(about: owned, server) } catch PostgresError.server
                where !owned.isEmpty
            {
                // The tables of one shard may be to blame. That does not make the server silent.
                try await ask(about: [], server)
                for each in owned {
                    do { try await ask(about: [each], server) } catch {
                        if Self.isMissingTable(error) { note(error, each) }
                    }
                }
            }
        } catch { trouble = "\(error)" }
        if let trouble, !Task.isCancelled,
            !server.ids.contains(where: { troubles[$0] == trouble })
        {
            logger.warning(
                "Postgres cannot be used",
                metadata: ["zones": "\(server.names)", "reason": "\(trouble)"])
        }
        state.withLock { state in
            for id in server.ids {
                state.troubles[id] = trouble
                if trouble == nil { state.heardAt[id] = .now }
            }
        }
    }

    /// Notes the shards whose tables are no longer those that their owner remembers.
    private func ask(about owned: [Tables], _ server: Server) async throws {
        let questions = owned.enumerated().map { index, each in
            "(SELECT number FROM \(ShardSchema(each.shard.id).name).owner WHERE batch >= $\(index + 1))"
        }
        let columns = InstanceFacts.Postgres.columns + questions
        let statement = Statement(unnamed: "SELECT \(columns.joined(separator: ", "))")
        let answers = try await server.connection.pipeline([
            (statement, owned.map { .int($0.memory.lastBatch) })
        ])
        let row = answers[0].rows[0]
        for (index, each) in owned.enumerated() {
            let number = row[InstanceFacts.Postgres.columns.count + index]
            if try number.isNull || number.int() != each.memory.owner.number {
                note(ShardFailure.ownershipLost, each)
            }
        }
        note(try InstanceFacts.Postgres(answers[0]), of: server)
    }

    /// Warns once each time that a setting is turned off. No client can turn it on.
    private func note(_ facts: InstanceFacts.Postgres, of server: Server) {
        let known = state.withLock { state in
            server.ids.compactMap { state.facts.updateValue(facts, forKey: $0) }.first?.unsafe
        }
        for setting in facts.unsafe where known?.contains(setting) != true {
            logger.warning(
                "Postgres runs with \(setting)=off: a power cut can lose confirmed edits",
                metadata: ["zones": "\(server.names)"])
        }
    }

    private static func isMissingTable(_ error: any Error) -> Bool {
        if case PostgresError.server(let state, _) = error { state.hasPrefix("42") } else { false }
    }

    private func note(_ failure: any Error, _ tables: Tables) {
        state.withLock { state in
            // The shard may have been taken anew meanwhile.
            if state.tables[tables.shard.id]?.memory === tables.memory {
                state.tables[tables.shard.id]?.failure = failure
            }
        }
    }

    // MARK: - Shards

    /// Looks at the shard's tables from now on, whenever its server is asked.
    func begin(_ shard: Shard, _ memory: ShardMemory) {
        state.withLock { $0.tables[shard.id] = Tables(shard: shard, memory: memory) }
    }

    func end(_ shard: Shard) { state.withLock { $0.tables[shard.id] = nil } }

    /// Throws if the shard's server has been silent for too long, or if the shard's tables are no
    /// longer those that its owner remembers.
    func check(_ shard: Shard) throws {
        try state.withLock { state in
            if let failure = state.tables[shard.id]?.failure { throw failure }
            guard state.heardAt[shard.server].map(Self.isRecent) ?? false else {
                throw PostgresError.unavailable(
                    state.troubles[shard.server] ?? "it does not answer")
            }
        }
    }

    /// The newest placement table that any schema has. Nil if none has any. Throws if there is none
    /// and a server does not answer: that one may have it.
    func storedPlacement() async throws -> PlacementTable? {
        var newest: PlacementTable?
        var failure: (any Error)?
        for server in servers {
            do {
                let table = try await StoredPlacement.newest(on: server.connection)
                if let table, table.epoch > newest?.epoch ?? 0 { newest = table }
            } catch { failure = error }
        }
        if newest == nil, let failure { throw failure }
        return newest
    }
}
