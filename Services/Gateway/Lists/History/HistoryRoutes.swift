internal import Accounts
internal import Bus
internal import GatewayDocuments
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ListCRDT
internal import Ring

/// The route `/v1/lists/{list}/history`: who changed what, newest first.
package struct HistoryRoutes: Sendable {
    private struct Answer: Encodable {
        var changes: [ChangeHistory.Change]
        /// Set if older changes are no longer known.
        @Nullable var knownSince: String?
    }

    private static let untoldBytesMax = 8 << 20
    /// Moves to further lists are told without their names.
    private static let otherListsMax = 32

    let handler: ListHandler

    package init(handler: ListHandler) {
        self.handler = handler
    }

    package var routes: [Route] {
        [
            .signedIn(.get, ListRoutes.path + "/history") { call, caller in
                let limit = try call.number(
                    "limit", in: 1...ReadPayload.historyMax, orElse: GatewayLimits.historyDefault)
                let subject = try call.subject
                return .json(try await history(of: call.list, subject, limit, for: caller))
            }
        ]
    }

    /// Shards cannot filter, so all that they know is read, and what is not wanted left out here.
    ///
    /// - Parameter subject: the item or member whose changes are wanted, or nil for all.
    private func history(
        of list: DocumentID, _ subject: EntryID?, _ limit: Int, for caller: Caller
    ) async throws -> Answer {
        let result = await handler.library.ring.read(
            list, ReadPayload(.list, .history(limit: ReadPayload.historyMax)),
            trace: caller.trace)
        let reading = try DocumentReading(result, .list)
        _ = try Require.role(of: caller, in: reading)
        let operations = try await readPastUntold(result, of: list, for: caller)
        let view = reading.document.guestView(of: caller)
        var history = ChangeHistory(operations, reading.document, view: view)
        let older = try await LogPart(
            history.unreadDots, of: list, in: handler.library, for: caller)
        history.noteReplaced(older.operations)
        let changes = history.changes(
            of: subject, naming: await names(of: history.destinations(of: subject), for: caller),
            today: caller.today(at: handler.library.now()))
        let since = result.knownSinceMilliseconds
        return Answer(
            changes: Array(changes.prefix(limit)), knownSince: since > 0 ? timeText(since) : nil)
    }

    /// Only of those that the caller may read, and that can be reached.
    private func names(of lists: [DocumentID], for caller: Caller) async -> [DocumentID: String] {
        let asked = Array(
            lists.filter { !$0.isDerived && caller.covers($0) }.prefix(Self.otherListsMax))
        let names = await asked.concurrentMap(atOnce: GatewayLimits.readsAtOnceMax) {
            id -> String? in
            let list = try? await handler.library.read(id, .list, .access, trace: caller.trace)
            guard let list, list.document.permits(caller, .read) else { return nil }
            return list.document.entries[.head]?.shown[.name]?.text
        }
        return Dictionary(uniqueKeysWithValues: zip(asked, names)).compactMapValues { $0 }
    }

    /// A change of kind and a compaction make an operation for each item, and people are told of none. So
    /// these do not count towards the length of the history.
    private func readPastUntold(_ first: ReadResult, of list: DocumentID, for caller: Caller)
        async throws -> [LoggedOperation]
    {
        var operations = first.operations
        var page = first.operations
        var unread = first.context
        var toldCount = 0
        var bytes = 0
        while true {
            let untoldCount = page.count(where: \.mayBeUntold)
            toldCount += page.count - untoldCount
            unread.subtract(WritePayload(kind: .list, operations: page).dots)
            let isEnough = toldCount >= ReadPayload.historyMax || bytes >= Self.untoldBytesMax
            guard untoldCount > 0, !unread.isEmpty, !isEnough else { break }

            let result = await handler.library.ring.read(
                list, ReadPayload(.list, .log(unread)), trace: caller.trace)
            guard result.status == .found else { throw APIError.notConfirmed }
            // The others are from before the history begins.
            page = result.operations.filter { $0.atMilliseconds > 0 }
            operations += page
            bytes += result.operations.reduce(0) { $0 + $1.encodedDelta.count }
        }
        handler.library.rates.charge(caller.rated, bytes: bytes)
        return operations
    }
}

extension Call {
    /// The item or member that the query names, if any.
    fileprivate var subject: EntryID? {
        get throws {
            guard let text = try query("item") else { return nil }
            guard let id = EntryID(hex: text) else {
                throw APIError(
                    .invalidField, "The parameter `item` is 32 lowercase hexadecimal digits.")
            }
            return id
        }
    }
}
