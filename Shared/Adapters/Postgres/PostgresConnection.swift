package import Logging
import Synchronization

/// One connection to the server, opened when first used and reopened after it was lost.
///
/// Calls run one after the other on a thread of the connection's own. The configuration limits how
/// long each may take. Cancelling the calling task ends a call at once: it throws `.unavailable` if
/// nothing was sent yet, and otherwise `.indefinite`, and the connection is closed.
package actor PostgresConnection {
    package static let stepsMax = 10_000

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        executor.asUnownedSerialExecutor()
    }

    private let executor: ThreadExecutor
    let configuration: PostgresConfiguration
    let logger: Logger
    let interrupt = Interrupt()
    nonisolated let transactionIsOpen = Atomic(false)
    var handle: ConnectionHandle?
    /// Whether the connection leads to a pooler, where nothing outlasts a transaction.
    var isPooled = false
    let session: SessionSettings
    var statements = PreparedStatements()
    var parameters = ParameterBuffer()

    package init(_ configuration: PostgresConfiguration, logger: Logger) {
        self.configuration = configuration
        self.logger = logger
        session = configuration.session
        executor = ThreadExecutor(name: "postgres")
    }

    /// Whether a transaction is open that needs a `COMMIT` or `ROLLBACK`. Does not wait for the
    /// connection's thread.
    package nonisolated var isInTransaction: Bool { transactionIsOpen.load(ordering: .acquiring) }

    /// Runs all steps in one round trip and returns their results in order. At most `stepsMax`
    /// steps.
    ///
    /// Unless the steps contain `BEGIN`, they are one transaction, which is committed when this
    /// returns. If a step is refused, the rest is skipped, its error is thrown, and the connection
    /// stays usable. A transaction that was opened by `BEGIN` then still needs a `ROLLBACK`.
    ///
    /// - Parameter resultBytesMax: for steps that only read. If the results are larger, `.tooMuch`
    ///   is thrown and none is returned. A single result is always read completely, whatever its
    ///   size.
    package func pipeline(
        _ steps: [(Statement, [PostgresParameter])], resultBytesMax: Int = .max
    ) async throws(PostgresError) -> [PostgresResult] {
        guard !steps.isEmpty else { return [] }
        guard steps.count <= Self.stepsMax else {
            throw .misuse("\(steps.count) steps in one pipeline; the most is \(Self.stepsMax)")
        }
        return try await interruptibly { () throws(PostgresError) in
            try self.exchange { connection throws(ExchangeFailure) in
                try self.carryOut(
                    steps, resultBytesMax: resultBytesMax, on: connection,
                    until: self.deadline(after: self.configuration.statementTimeout))
            }
        }
    }

    /// A pipeline of one step.
    package func query(
        _ statement: Statement, _ parameters: PostgresParameter...
    ) async throws(PostgresError) -> PostgresResult {
        let results = try await pipeline([(statement, parameters)])
        guard let result = results.first else { throw .indefinite("the server sent no result") }
        return result
    }

    /// Runs SQL text of one or more statements without parameters, and ignores their results. For
    /// migrations, `BEGIN` and `ROLLBACK`.
    /// - Parameter timeout: replaces the configuration's time limit for the whole call. The
    ///   server's limit for each statement is still its setting `statement_timeout`.
    package func execute(_ sql: String, timeout: Duration? = nil) async throws(PostgresError) {
        try await interruptibly { () throws(PostgresError) in
            try self.exchange { connection throws(ExchangeFailure) in
                try self.executeSimply(
                    sql, on: connection,
                    until: self.deadline(after: timeout ?? self.configuration.statementTimeout))
            }
        }
    }

    /// Closes the connection, so that the server rolls back an open transaction. The next call
    /// reopens it.
    package func close() {
        handle = nil
        statements.forgetAll()
        transactionIsOpen.store(false, ordering: .releasing)
    }

    /// Rolls back an open transaction. If the server does not confirm it, closes the connection,
    /// which has the same effect.
    package func leaveTransaction() async {
        guard isInTransaction else { return }
        do { try await execute("ROLLBACK") } catch { close() }
    }

    /// Asked for when the connection is open, so that a slow reconnect leaves a statement its time.
    private func deadline(after timeout: Duration) -> ContinuousClock.Instant {
        .now + timeout + configuration.answerGrace
    }
}
