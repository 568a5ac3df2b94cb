internal import Accounts
package import GatewayDocuments
package import GatewayHTTP
package import ListCRDT
internal import Redis
package import Ring

/// Edits that must happen once, however often their request is sent.
///
/// A repeat does not edit again. It submits the operations of the first attempt, which shards take
/// only once, so it does not matter whether that attempt was committed, lost, or is still under way.
extension ListHandler {
    /// What a request has edited, and how that is now.
    package struct Edited {
        package let list: DocumentID
        package let key: EntryKey
        package let reading: DocumentReading
        /// If so, `reading` has only the head, the members and `key`, unless that is the head.
        package let isRepeat: Bool
    }

    /// Ends an attempt that has turned out to be a repeat.
    private struct Repeat: Error {
        let earlier: KeyedRequests.Edit
    }

    /// - Parameter what: nil for a list whose id has just been drawn, so that there is nothing to read.
    /// - Parameter change: returns the entry that the answer is about.
    /// - Parameter check: may refuse the request, whether or not it is a repeat.
    package func edit(
        once request: KeyedRequest?, _ list: DocumentID, at lock: EntryKey,
        and others: [EntryKey] = [], reading what: ReadPayload.What? = .access, by caller: Caller,
        _ change: (inout DocumentEdit) throws -> EntryKey,
        check: (DocumentReading) throws -> Void = { _ in }
    ) async throws -> Edited {
        var made = KeyedRequests.Edit(list: list, key: lock)
        var lookup: KeyedRequests.Lookup?
        var isClaimed = false
        func read() async throws -> DocumentReading {
            var reading = DocumentReading(absent: .list)
            if let what { reading = try await library.read(list, .list, what, trace: caller.trace) }
            try check(reading)
            return reading
        }
        let reading: DocumentReading
        do {
            reading = try await library.edit(
                list, .list, locking: [lock] + others, isWhole: what == .whole, by: caller
            ) {
                guard let request else { return try await read() }
                let (reading, found) = try await lookUp(request, by: caller, during: read)
                lookup = found
                return reading
            } change: { edit in
                made = KeyedRequests.Edit(list: list, key: try change(&edit))
            } beforeWriting: { edit in
                guard let request, let lookup else { return }
                made.unconfirmed = (edit.delta, edit.life.replica)
                do {
                    // In this order, or losing Redis could double the edit: claim, receipt, edit.
                    isClaimed = try await keyed.claim(made, for: request, after: lookup)
                    if isClaimed {
                        try await keyed.keepReceipt(
                            of: made, edit.delta, for: request, in: lookup.book)
                    }
                } catch  where isClaimed || error is RedisError {
                    // Redis may have the operations, and then a repeat will submit them.
                    library.replica.end(edit.life)
                    throw error
                }
                guard isClaimed else { throw APIError.notConfirmed }
            }
        } catch {
            guard let request, !isClaimed else { throw error }
            var earlier = (error as? Repeat)?.earlier
            // Another attempt may have come since the lookup.
            if lookup != nil { earlier = try await keyed.recall(request) }
            guard let earlier else { throw error }
            return try await finish(earlier, of: request, by: caller)
        }
        if let request, isClaimed {
            keyed.confirm(made, for: request)
        } else if let request, let lookup {
            // It has changed nothing, and neither may a repeat once the list has changed.
            _ = try await keyed.claim(made, for: request, after: lookup)
        }
        return Edited(list: list, key: made.key, reading: reading, isRepeat: false)
    }

    /// Throws `Repeat` if an earlier attempt has made the edit.
    private func lookUp(
        _ request: KeyedRequest, by caller: Caller, during read: () async throws -> DocumentReading
    ) async throws -> (DocumentReading, KeyedRequests.Lookup) {
        async let looking = keyed.lookUp(request, by: caller)
        let reading = try await read()
        let lookup = try await looking
        let earlier = try await earlierEdit(of: request, lookup.recalled, lookup.book, by: caller)
        if let earlier { throw Repeat(earlier: earlier) }
        return (reading, lookup)
    }

    /// All that the edit has read, or the whole list if it was a repeat.
    func fullReading(after edited: Edited, by caller: Caller) async throws -> DocumentReading {
        edited.isRepeat ? try await library.whole(edited.list, trace: caller.trace) : edited.reading
    }

    /// Nil unless the request is a repeat.
    func earlierEdit(of request: KeyedRequest?, by caller: Caller) async throws -> Edited? {
        guard let request else { return nil }
        async let book = keyed.receipts.book(of: request)
        let recalled = try await keyed.recall(request)
        guard let earlier = try await earlierEdit(of: request, recalled, book, by: caller) else {
            return nil
        }
        return try await finish(earlier, of: request, by: caller)
    }

    /// If Redis has forgotten the request, its edit counts only if the operations have arrived.
    private func earlierEdit(
        of request: KeyedRequest, _ recalled: KeyedRequests.Edit?, _ book: KeyedReceipts.Book,
        by caller: Caller
    ) async throws -> KeyedRequests.Edit? {
        if let recalled { return recalled }
        for receipt in try keyed.receipts.receipts(of: request, in: book) {
            try request.requireRepeat(of: receipt.fingerprint)
            let list = try await library.read(
                receipt.edit.list, .list, .access, trace: caller.trace)
            if receipt.operations.isSubset(of: list.context) { return receipt.edit }
        }
        return nil
    }

    private func finish(_ edit: KeyedRequests.Edit, of request: KeyedRequest, by caller: Caller)
        async throws -> Edited
    {
        if let (delta, replica) = edit.unconfirmed {
            let before = try await library.read(edit.list, .list, .access, trace: caller.trace)
            if !delta.context.isSubset(of: before.context) {
                if before.exists || edit.key != .head { try Require.editor(caller, in: before) }
                let book = try await keyed.receipts.book(of: request)
                try await keyed.keepReceipt(of: edit, delta, for: request, in: book)
                _ = try await library.write(delta, to: edit.list, as: replica, by: caller)
            }
            keyed.confirm(edit, for: request)
        }
        let what: ReadPayload.What = edit.key == .head ? .whole : .entries([edit.key])
        let reading = try await library.read(edit.list, .list, what, trace: caller.trace)
        _ = try Require.role(of: caller, in: reading)
        return Edited(list: edit.list, key: edit.key, reading: reading, isRepeat: true)
    }
}
