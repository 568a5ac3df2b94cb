import Logging
import Synchronization

/// Why a call failed: either the server refused it and the connection is still usable, or the
/// connection was lost.
enum ExchangeFailure: Error {
    case refused(PostgresError)
    case lost(Loss)
}

/// Opening a connection, and what happens when it is lost.
extension PostgresConnection {
    /// Runs `body`, which blocks this connection's thread. Cancelling the task ends its waiting.
    func interruptibly<R: Sendable>(
        _ body: () throws(PostgresError) -> R
    ) async throws(PostgresError) -> R {
        let interrupt = interrupt
        let operation = interrupt.newOperation()
        let outcome = await withTaskCancellationHandler {
            // This calls a method of the actor so that it runs on the actor's thread. A closure
            // that does not use `self` would run on the cooperative pool, and block it.
            self.outcome(of: operation, body)
        } onCancel: {
            interrupt.raise(for: operation)
        }
        return try outcome.get()
    }

    private func outcome<R: Sendable>(
        of operation: UInt64, _ body: () throws(PostgresError) -> R
    ) -> Result<R, PostgresError> {
        interrupt.begin(operation)
        defer { interrupt.end() }
        return Result(catching: body)
    }

    /// Opens the connection if needed and runs `body` on it. Closes the connection if `body` finds
    /// it lost.
    func exchange<R>(
        _ body: (borrowing ConnectionHandle) throws(ExchangeFailure) -> R
    ) throws(PostgresError) -> R {
        try openIfNeeded()
        guard !interrupt.isRaised else {
            throw .unavailable("the task was cancelled before anything was sent")
        }
        do {
            return try use(body)
        } catch {
            throw settle(error)
        }
    }

    private func use<R>(
        _ body: (borrowing ConnectionHandle) throws(ExchangeFailure) -> R
    ) throws(ExchangeFailure) -> R {
        switch handle {
        case .some(let connection):
            connection.watchForInterrupt()
            defer { transactionIsOpen.store(connection.isInTransaction, ordering: .releasing) }
            return try body(connection)
        case .none:
            throw .lost(.broken("the connection is closed"))
        }
    }

    private func settle(_ failure: ExchangeFailure) -> PostgresError {
        switch failure {
        case .refused(let error):
            // The server no longer knows a prepared statement (26000), or its table has changed
            // (0A000). Prepare all statements again next time.
            if ["26000", "0A000"].contains(error.sqlState) { statements.forgetAll() }
            return error
        case .lost(let loss):
            close()
            let about: Logger.Metadata = [
                "address": "\(configuration.address)", "reason": "\(loss.reason)",
            ]
            logger.warning("postgres connection lost while in use", metadata: about)
            return .indefinite("\(configuration.address): \(loss.reason)")
        }
    }

    private func openIfNeeded() throws(PostgresError) {
        let wasInTransaction = isInTransaction
        if let isAlive = handle?.isAliveWhileIdle() {
            if isAlive { return }
            close()
            logger.info(
                "postgres connection lost while idle",
                metadata: ["address": "\(configuration.address)"])
        }
        if wasInTransaction {
            throw .unavailable(
                "\(configuration.address): lost inside a transaction, which was rolled back")
        }
        let deadline = ContinuousClock.now + configuration.reconnectTimeout
        var pause = Duration.milliseconds(20)
        while let loss = open() {
            let now = ContinuousClock.now
            guard !interrupt.isRaised, now < deadline else {
                throw .unavailable("\(configuration.address): \(loss.reason)")
            }
            // The pause is random, at least half its length, so that many connections do not return
            // together.
            interrupt.sleep(for: min(deadline - now, pause * Double.random(in: 0.5...1)))
            pause = min(pause * 2, .seconds(1))
        }
    }

    private func open() -> Loss? {
        for _ in 0..<configuration.hosts.count {
            let first = configuration.hosts.first
            do {
                try open(firstHost: first)
                return nil
            } catch {
                guard case .timedOut = error else { return error }
                configuration.hosts.passOver(first)
            }
        }
        return .timedOut
    }

    private func open(firstHost: Int) throws(Loss) {
        let opened = try ConnectionHandle(configuration, firstHost: firstHost, interrupt: interrupt)
        try opened.finishConnecting(until: .now + configuration.connectTimeout)
        opened.watchForInterrupt()
        isPooled = true
        if !configuration.isPooled {
            isPooled = try setUp(opened, until: .now + configuration.connectTimeout)
        }
        handle = consume opened
    }
}
