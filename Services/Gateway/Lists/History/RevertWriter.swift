internal import Bus
internal import GatewayDocuments
internal import GatewayHTTP
internal import ListCRDT
internal import ReplicaCore
internal import Ring

/// Writes a `RevertPlan` in batches, and keeps track of its operations, which are the token that undoes it.
///
/// Only the last batch takes the request's key, so that a repeat finishes a partial revert. The earlier ones
/// have a receipt of their own, so that the token also covers those of earlier attempts.
struct RevertWriter {
    let handler: ListHandler
    let list: DocumentID
    let key: KeyedRequest?
    let caller: Caller

    /// Returns the operations of all attempts.
    func write(_ plan: RevertPlan) async throws -> Context {
        var written = try await operations(recordedFor: key?.companion)
        var rest = plan.steps[...]
        do {
            while case let batch = Self.nextBatch(of: rest), batch.count < rest.count {
                written = try await write(batch, after: written)
                rest = rest.dropFirst(batch.count)
            }
            written.formUnion(try await writeLast(rest))
        } catch let error as APIError where rest.startIndex > 0 {
            throw APIError(
                error.code,
                "Only a part is reverted. Repeat the request for the rest, or take that part back with the "
                    + "`undo` \(written.base64). \(error.message)")
        }
        if plan.steps.contains(where: { $0.key == .head }) {
            try await handler.shelves.keep(caller.user, list, username: caller.username, by: caller)
        }
        return written
    }

    /// Those of the earlier attempts of a keyed request.
    func recordedOperations() async throws -> Context {
        var all = try await operations(recordedFor: key?.companion)
        all.formUnion(try await operations(recordedFor: key))
        return all
    }

    /// Returns `earlier` with its own operations.
    private func write(_ batch: ArraySlice<RevertPlan.Step>, after earlier: Context) async throws
        -> Context
    {
        var written = earlier
        do {
            _ = try await handler.library.edit(
                list, at: .head, and: batch.map(\.key), reading: .whole, by: caller
            ) { edit in
                try perform(batch, in: &edit)
            } beforeWriting: { edit in
                written.formUnion(edit.delta.context)
                try await record(written)
            }
        } catch let error as APIError where error.code != .notConfirmed && written != earlier {
            // The dots of a refused write go to other edits.
            try await record(earlier)
            throw error
        }
        return written
    }

    private func writeLast(_ batch: ArraySlice<RevertPlan.Step>) async throws -> Context {
        var written = Context()
        _ = try await handler.edit(
            once: key, list, at: .head, and: batch.map(\.key), reading: .whole, by: caller
        ) { edit in
            try perform(batch, in: &edit)
            written = edit.delta.context
            return .head
        }
        // Another attempt may have taken the key meanwhile.
        return key == nil ? written : try await operations(recordedFor: key)
    }

    private func perform(_ batch: ArraySlice<RevertPlan.Step>, in edit: inout DocumentEdit) throws {
        try Require.owner(caller, in: edit.reading)
        for step in batch {
            guard step.applies(to: edit.document.entry(step.key)) else { continue }
            edit.observe(step.last.shown.latestStamp)
            edit.operate(step.key) { $0.perform(step.intent, on: step.key, dot: $1, stamp: $2) }
        }
    }

    /// A third of what one push holds, since other edits of these entries wait for it.
    private static func nextBatch(of steps: ArraySlice<RevertPlan.Step>) -> ArraySlice<
        RevertPlan.Step
    > {
        var bytes = 0
        return steps.prefix(ListLimits.operationsInPush / 3).prefix { step in
            defer { bytes += (step.result ?? step.last).weight }
            return bytes < GatewayLimits.bodyBytesMax / 2
        }
    }

    // MARK: Receipts

    private func record(_ operations: Context) async throws {
        guard let request = key?.companion else { return }
        let edit = KeyedRequests.Edit(list: list, key: .head)
        let receipt = KeyedReceipts.Receipt(
            fingerprint: request.fingerprint, edit: edit, operations: operations)
        try await handler.keyed.receipts.keep(receipt, of: request)
    }

    private func operations(recordedFor request: KeyedRequest?) async throws -> Context {
        guard let request else { return Context() }
        var all = Context()
        for receipt in try await handler.keyed.receipts.receipts(of: request) {
            try request.requireRepeat(of: receipt.fingerprint)
            all.formUnion(receipt.operations)
        }
        return all
    }
}
