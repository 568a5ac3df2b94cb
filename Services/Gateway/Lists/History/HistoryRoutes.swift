internal import Accounts
internal import Bus
internal import GatewayDocuments
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ListCRDT
internal import ListCommands
internal import Ring

/// The route `/v1/lists/{list}/history`: who changed what, newest first.
package struct HistoryRoutes: Sendable {
    private struct Answer: Encodable {
        var changes: [ChangeHistory.Change]
        /// Set if older changes are no longer known.
        @Nullable var knownSince: String?
    }

    private static let conversionBytesMax = 8 << 20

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
        let operations = try await readPastConversions(result, of: list, for: caller)
        let view = reading.document.guestView(of: caller)
        var history = ChangeHistory(operations, reading.document, view: view)
        // An older version may have left the list before a guest's link was made.
        if view == nil {
            let older = try await LogPart(
                history.unreadDots, of: list, in: handler.library, for: caller)
            history.noteReplaced(older.operations)
        }
        let changes = history.changes(of: subject).prefix(limit)
        let since = result.knownSinceMilliseconds
        return Answer(changes: Array(changes), knownSince: since > 0 ? timeText(since) : nil)
    }

    /// A change of kind makes an operation for each item, and people are told of none. So these do not count
    /// towards the length of the history.
    private func readPastConversions(_ first: ReadResult, of list: DocumentID, for caller: Caller)
        async throws -> [LoggedOperation]
    {
        var operations = first.operations
        var page = first.operations
        var unread = first.context
        var toldCount = 0
        var bytes = 0
        while true {
            let conversionCount = page.count {
                $0.delta.versions.contains { ConversionRecord($0) != nil }
            }
            toldCount += page.count - conversionCount
            unread.subtract(WritePayload(kind: .list, operations: page).dots)
            let isEnough = toldCount >= ReadPayload.historyMax || bytes >= Self.conversionBytesMax
            guard conversionCount > 0, !unread.isEmpty, !isEnough else { break }

            let result = await handler.library.ring.read(
                list, ReadPayload(.list, .log(unread)), trace: caller.trace)
            guard result.status == .found else { throw APIError.notConfirmed }
            page = result.operations
            operations += page
            bytes += page.reduce(0) { $0 + $1.encodedDelta.count }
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
