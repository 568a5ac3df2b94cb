internal import Accounts
internal import Bus
internal import GatewayDocuments
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ItemRules
internal import ListCRDT
internal import Ring

/// A plan, with what was read for it.
struct PreparedRevert {
    let plan: RevertPlan
    /// The list as it will be, with the version that it has now.
    let result: DocumentReading
    /// The heads of the lists to which its items have moved.
    let lists: [DocumentID: Document]
}

/// The route `/v1/lists/{list}/revert`: `GET` shows what `POST` would make of the list.
package struct RevertRoutes: Sendable {
    private static let path = ListRoutes.path + "/revert"
    /// Items that have moved to further lists come back.
    private static let otherListsMax = 32

    private let handler: ListHandler
    /// A log takes much memory, so a gateway reads one at a time.
    private let turns = KeyedLock()

    package init(handler: ListHandler) { self.handler = handler }

    package var routes: [Route] {
        [
            .signedIn(.get, Self.path) { call, caller in
                let request = try RevertRequest(since: call.query("since"), by: call.query("by"))
                let prepared = try await prepare(request, for: call.list, by: caller)
                let today = caller.today(at: handler.library.now())
                let list = ListAnswer(try call.list, prepared.result, role: .owner, today: today)
                return .json(RevertAnswer(list, prepared))
            },
            .signedIn(.post, Self.path) { call, caller in
                let list = try call.list
                let (request, key) = try await call.keyedJSON(RevertRequest.self, by: caller)
                let writer = RevertWriter(handler: handler, list: list, key: key, caller: caller)
                guard try await handler.earlierEdit(of: key, by: caller) == nil else {
                    var answer = RevertAnswer(try await handler.answer(list, for: caller))
                    answer.undo = try await writer.recordedOperations()
                    return .json(answer)
                }
                let prepared = try await prepare(request, for: list, by: caller)
                let written = try await writer.write(prepared.plan)
                var answer = RevertAnswer(try await handler.answer(list, for: caller), prepared)
                answer.undo = written
                return .json(answer)
            },
        ]
    }

    private func prepare(_ request: RevertRequest, for list: DocumentID, by caller: Caller)
        async throws -> PreparedRevert
    {
        var reading = try await handler.library.whole(list, trace: caller.trace)
        try Require.owner(caller, in: reading)
        var plan = try await turns.withLock(.init(document: .zero, entry: .head)) {
            let log = try await ListLog(
                of: list, reading.document, in: handler.library, for: caller)
            var plan = RevertPlan(
                reverting: try request.selection(in: log), in: log.operations, of: reading.document,
                by: Author(caller.user, on: caller.today(at: handler.library.now())))
            plan.unknown.formUnion(try request.doubtful(in: log))
            return plan
        }

        var lists: [DocumentID: Document] = [:]
        for other in plan.otherLists.prefix(Self.otherListsMax) {
            lists[other] = try await usableList(other, for: caller)
        }
        plan.leaveItems(movedTo: Set(lists.keys))

        reading.document = plan.applied(to: reading.document)
        guard reading.document.entries.range(of: .items).count <= ListLimits.items else {
            throw APIError.tooManyItems
        }
        return PreparedRevert(plan: plan, result: reading, lists: lists)
    }

    /// Nil if it is in the trash, or the caller could not move anything back from there.
    private func usableList(_ id: DocumentID, for caller: Caller) async throws -> Document? {
        guard !id.isDerived, caller.covers(id) else { return nil }
        let document = try await handler.library.read(id, .list, .access, trace: caller.trace)
            .document
        let isUsable = document.role(of: caller)?.canEdit == true && document.trashed == nil
        return isUsable ? document : nil
    }
}
