internal import ListCRDT
internal import Ring

/// What a shard's response means for the request that it belongs to.
extension RouterCore {
    /// A longer full answer is passed on as it is. Decoding it would hold up all other requests.
    private static let decodedBytesMax = 16 << 10

    mutating func answered(
        _ kind: MessageKind, _ part: MessagePart, _ now: UInt64, _ effects: inout [Effect]
    ) {
        guard let index = asks.index(forKey: part.id) else { return }
        let ask = asks.values[index]
        guard operations[ask.operation]?.part.document == part.document else { return }
        asks.remove(at: index)
        // It may be an owner's last answer, so the request at hand does not count on more.
        defer { noteAnswer(of: ask.shard, now) }
        switch kind {
        case .applied:
            let result = (try? WriteResult(decoding: part.payload)) ?? WriteResult(.refused)
            if result.status == .staleEpoch { return isStale(ask, now, &effects) }
            applied(ask, result, now, &effects)
        case .fetched:
            let most = ask.purpose == .answer ? Self.decodedBytesMax : .max
            let result =
                (try? ReadResult(decoding: part.payload, deltaBytesMax: most))
                ?? ReadResult(.refused)
            if result.status == .staleEpoch { return isStale(ask, now, &effects) }
            latencies.add(now - min(now, ask.askedAt))
            fetched(ask, result, now, &effects)
        case .surveyed:
            let result = (try? SurveyResult(decoding: part.payload)) ?? .unknown
            advance(survey: ask.operation, .answered(ask.shard, result), now, &effects)
        case .changed:
            guard let result = try? ChangeResult(decoding: part.payload) else { return }
            changed(ask, result, now, &effects)
        default: break
        }
    }

    private mutating func applied(
        _ ask: Ask, _ result: WriteResult, _ now: UInt64, _ effects: inout [Effect]
    ) {
        let isCommitted = result.status == .committed
        if result.isRefusal {
            operations[ask.operation]?.refusals.append((ask.shard, result.status))
        }
        if ask.purpose == .mend {
            return advance(
                read: ask.operation,
                isCommitted ? .mended(ask.shard, result.context) : .failed(ask.shard), now,
                &effects)
        }
        if isCommitted { operations[ask.operation]?.contexts.append(result.context) }
        advance(
            write: ask.operation, isCommitted ? .committed(ask.shard) : .failed(ask.shard), now,
            &effects)
    }

    private mutating func fetched(
        _ ask: Ask, _ result: ReadResult, _ now: UInt64, _ effects: inout [Effect]
    ) {
        guard let operation = operations[ask.operation] else { return }
        if result.status == .refused { operation.refusals.append((ask.shard, .refused)) }
        if result.status == .partly {
            passOn(result.operations, of: operation, &effects)
            // A survey comes back for the rest. Anybody else is answered by the other shards.
            if operation.isJoin { advance(read: ask.operation, .deadline, now, &effects) }
            return
        }
        if ask.purpose != .missing || !operation.asksListedWeight {
            operation.weight = max(operation.weight, result.weight)
        }
        // A shard that is behind can be joined with others, but it has no vote.
        if result.status == .behind { operation.behind = result.context }
        guard result.status == .found || result.status == .behind && operation.isJoin else {
            return advance(read: ask.operation, .failed(ask.shard), now, &effects)
        }
        let delta = result.delta ?? Delta(kind: operation.kind)
        let event: ReadQuorum.Event
        switch ask.purpose {
        case .context:
            operation.history?.add(result)
            event = .context(ask.shard, result.context)
        case .missing:
            operation.missing += result.operations
            var told = Delta(kind: operation.kind, joining: result.operations)
            if let state = result.delta {
                told.merge(state)
                if operation.state?.merge(state) == nil { operation.state = state }
            }
            event = .missing(ask.shard, told)
        case .answer, .apply, .mend, .survey, .change:
            operation.history?.add(result)
            if let bytes = result.encodedDelta { operation.encodedAnswers[ask.shard] = bytes }
            event = .answered(ask.shard, context: result.context, delta: delta)
        }
        advance(read: ask.operation, event, now, &effects)
    }

    /// Handles a response that holds only some of the operations that another shard lacks, because
    /// all of them are too large for one message.
    ///
    /// These operations are sent to all of the document's shards, so that the next read finds fewer
    /// missing. The current read goes on as if this shard had not responded.
    private mutating func passOn(
        _ operations: [LoggedOperation], of operation: Operation, _ effects: inout [Effect]
    ) {
        var part = operation.part.with(
            payload: WritePayload(kind: operation.kind, operations: operations).encoded)
        part.deadlineMilliseconds = 0
        for shard in placement?.holders(of: Partition(of: part.document)) ?? []
        where !absent.contains(shard) {
            part.id = takeID()
            effects.append(.send(.mend, part, to: .shard(shard), epoch: epoch))
        }
    }

    /// Handles a shard's response that the router's placement table is out of date. If the router
    /// has read a newer table since it asked, the operation starts again at once. Otherwise it
    /// starts again when the newer table arrives.
    private mutating func isStale(_ ask: Ask, _ now: UInt64, _ effects: inout [Effect]) {
        if ask.epoch < epoch { return restart(ask.operation, now, &effects) }
        operations[ask.operation]?.isStale = true
        effects.append(.refreshPlacement)
    }
}
