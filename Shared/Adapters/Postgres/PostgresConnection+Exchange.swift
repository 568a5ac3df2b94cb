/// Sends statements and reads their results.
extension PostgresConnection {
    func carryOut(
        _ steps: [(Statement, [PostgresParameter])], resultBytesMax: Int,
        on connection: borrowing ConnectionHandle,
        until deadline: ContinuousClock.Instant
    ) throws(ExchangeFailure) -> [PostgresResult] {
        guard isPooled, !connection.isInTransaction else {
            return try run(steps, resultBytesMax, on: connection, until: deadline)
        }
        // No query may come before the choice of an isolation level.
        let place = steps[0].0.sql.hasPrefix("BEGIN") ? 1 : 0
        var steps = steps
        steps.insert((session.forTransaction, []), at: place)
        var results = try run(steps, resultBytesMax, on: connection, until: deadline)
        results.remove(at: place)
        return results
    }

    /// Gives a new connection our settings. Returns whether it leads to a pooler instead.
    func setUp(_ connection: borrowing ConnectionHandle, until deadline: ContinuousClock.Instant)
        throws(Loss) -> Bool
    {
        var failure: PostgresError?
        parameters.fill([])
        try connection.execute(
            sql: session.forSession(toldProcess: connection.toldProcess), types: [], &parameters)
        try connection.sync()
        let answer = try connection.nextOutcome(until: deadline, failure: &failure)
        try connection.finishSync(until: deadline, failure: &failure)
        if let failure { throw .broken("\(failure)") }
        do { return try answer?.rows.first?[0].text() != "false" } catch {
            throw .broken("\(error)")
        }
    }

    private func run(
        _ steps: [(Statement, [PostgresParameter])], _ resultBytesMax: Int,
        on connection: borrowing ConnectionHandle, until deadline: ContinuousClock.Instant
    ) throws(ExchangeFailure) -> [PostgresResult] {
        defer { statements.forgetUnconfirmed() }
        let plan: [PreparedStatements.Resolution]
        do { plan = try resolve(steps) } catch { throw .refused(error) }
        do {
            try send(steps, plan, on: connection)
            return try receive(plan, resultBytesMax, on: connection, until: deadline).get()
        } catch let loss as Loss {
            throw .lost(loss)
        } catch let error as PostgresError {
            throw .refused(error)
        } catch {
            throw .lost(.broken("\(error)"))
        }
    }

    /// Checks every step before any is sent, so that a mistake in one leaves nothing half done.
    private func resolve(
        _ steps: [(Statement, [PostgresParameter])]
    ) throws(PostgresError) -> [PreparedStatements.Resolution] {
        var plan: [PreparedStatements.Resolution] = []
        plan.reserveCapacity(steps.count)
        for (statement, values) in steps {
            try ParameterBuffer.check(values)
            let isUnnamed = isPooled || statement.name.isEmpty
            plan.append(isUnnamed ? .unnamed : try statements.resolve(statement, values))
        }
        return plan
    }

    private func send(
        _ steps: [(Statement, [PostgresParameter])], _ plan: [PreparedStatements.Resolution],
        on connection: borrowing ConnectionHandle
    ) throws(Loss) {
        for (index, (statement, values)) in steps.enumerated() {
            parameters.fill(values)
            switch plan[index] {
            case .prepared(let name): try connection.execute(name, &parameters)
            case .prepare(let name, let types):
                try connection.prepare(name, statement.sql, types: types)
                try connection.execute(name, &parameters)
            case .unnamed:
                try connection.execute(sql: statement.sql, types: values.map(\.typeID), &parameters)
            }
        }
        try connection.sync()
    }

    /// Reads to the end of the pipeline even after a failure, so that the connection can be used
    /// again.
    private func receive(
        _ plan: [PreparedStatements.Resolution], _ resultBytesMax: Int,
        on connection: borrowing ConnectionHandle,
        until deadline: ContinuousClock.Instant
    ) throws(Loss) -> Result<[PostgresResult], PostgresError> {
        var results: [PostgresResult] = []
        var bytes = 0
        results.reserveCapacity(plan.count)
        var failure: PostgresError?
        for resolution in plan {
            if case .prepare(let serverName, _) = resolution {
                let prepared = try connection.nextOutcome(until: deadline, failure: &failure)
                if prepared != nil { statements.confirm(serverName: serverName) }
            }
            guard let result = try connection.nextOutcome(until: deadline, failure: &failure) else {
                continue
            }
            bytes += result.byteCount
            if bytes > resultBytesMax {
                (results, failure) = ([], failure ?? .tooMuch(bytesMax: resultBytesMax))
            } else {
                results.append(result)
            }
        }
        try connection.finishSync(until: deadline, failure: &failure)
        if let failure { return .failure(failure) }
        guard results.count == plan.count else {
            throw .broken("\(results.count) results for \(plan.count) steps")
        }
        return .success(results)
    }

    func executeSimply(
        _ sql: String, on connection: borrowing ConnectionHandle,
        until deadline: ContinuousClock.Instant
    ) throws(ExchangeFailure) {
        var failure: PostgresError?
        do {
            try connection.beginSimple(
                isPooled && !connection.isInTransaction ? session.local + sql : sql)
            _ = try connection.nextOutcome(until: deadline, failure: &failure)
            try connection.endSimple()
        } catch {
            throw .lost(error)
        }
        if let failure { throw .refused(failure) }
    }
}

extension ConnectionHandle {
    /// Reads all results of one statement (or of one SQL text) and returns the last. Returns nil if
    /// it was refused or skipped. The first refusal is stored in `failure`.
    fileprivate func nextOutcome(
        until deadline: ContinuousClock.Instant, failure: inout PostgresError?
    ) throws(Loss) -> PostgresResult? {
        var outcome: PostgresResult?
        while let result = try nextResult(until: deadline) {
            guard !result.isCopy else { throw .broken("COPY cannot be used here") }
            if let refusal = result.failure {
                failure = failure ?? refusal
            } else if !result.isSkipped {
                outcome = result.copied()
            }
        }
        return outcome
    }

    /// Reads the end of a pipeline. Only here does the server report a commit that failed, for
    /// example because of a deferred constraint or a full disk.
    fileprivate func finishSync(
        until deadline: ContinuousClock.Instant, failure: inout PostgresError?
    ) throws(Loss) {
        var blanks = 0
        while blanks < 3 {
            guard let result = try nextResult(until: deadline) else {
                blanks += 1
                continue
            }
            if result.isSync { return }
            failure = failure ?? result.failure
        }
        throw .broken("the pipeline did not end")
    }
}
