internal import Bus
internal import GatewayDocuments
internal import PlainText
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ItemRules
internal import ListCRDT
internal import ReplicaCore
internal import Ring

/// The route `/v1/lists/{list}/revert`: `GET` shows what `POST` would make of the list.
package struct RevertRoutes: Sendable {
    private struct Reverted: JSONObject {
        let list: ListAnswer
        var restored: [String] = []
        var changed: [String] = []
        var removed: [String] = []
        var edits = 0
        var unknown = 0
        var undo: String?

        func writeFields(to json: inout JSONWriter) {
            json.field("changed", changed)
            json.field("edits", Int64(edits))
            json.field("list", list)
            json.field("removed", removed)
            json.field("restored", restored)
            json.field("undo", undo)
            json.field("unknown", Int64(unknown))
        }
    }

    private static let path = ListRoutes.path + "/revert"

    private let handler: ListHandler
    /// A log takes much memory, so a gateway reads one at a time.
    private let turns = KeyedLock()

    package init(handler: ListHandler) { self.handler = handler }

    package var routes: [Route] {
        [
            .signedIn(.get, Self.path) { call, caller in
                let query = call.request.uri.queryParameters
                let request = RevertRequest(since: query.get("since"), by: query.get("by"))
                let (plan, reading) = try await plan(request, for: call.list, by: caller)
                return .json(
                    Self.answer(
                        ListAnswer(try call.list, reading, role: .owner, today: today), plan))
            },
            .signedIn(.post, Self.path) { call, caller in
                let list = try call.list
                let (request, key) = try await call.keyedJSON(RevertRequest.self, by: caller)
                guard try await handler.earlierEdit(of: key, by: caller) == nil else {
                    return .json(Reverted(list: try await handler.answer(list, for: caller)))
                }
                let (plan, _) = try await plan(request, for: list, by: caller)
                let written = try await write(plan, to: list, once: key, by: caller)
                var answer = Self.answer(try await handler.answer(list, for: caller), plan)
                answer.undo = written.isEmpty ? nil : written.base64
                return .json(answer)
            },
        ]
    }

    private var today: CivilDate { CivilDate(milliseconds: handler.library.now()) }

    /// Also returns the list as it will be, with the version that it has now.
    private func plan(_ request: RevertRequest, for list: DocumentID, by caller: Caller)
        async throws -> (RevertPlan, DocumentReading)
    {
        var reading = try await handler.library.whole(list, trace: caller.trace)
        try Require.owner(caller, in: reading)
        let plan = try await turns.withLock(.init(document: .zero, entry: .head)) {
            let log = try await ListLog(
                of: list, reading.document, in: handler.library, for: caller)
            return RevertPlan(
                reverting: try request.selection(in: log), in: log.operations, of: reading.document,
                by: Author(caller.user, on: today))
        }
        reading.document = plan.applied(to: reading.document)
        guard reading.document.entries.range(of: .items).count <= ListLimits.items else {
            throw APIError.tooManyItems
        }
        return (plan, reading)
    }

    /// Returns the operations. Only the last write takes the key, so that a repeat finishes a partial revert.
    private func write(
        _ plan: RevertPlan, to list: DocumentID, once key: KeyedRequest?, by caller: Caller
    ) async throws -> Context {
        var (rest, written) = (plan.steps[...], Context())
        repeat {
            let batch = Self.nextBatch(of: rest)
            rest = rest.dropFirst(batch.count)
            do {
                _ = try await handler.edit(
                    once: rest.isEmpty ? key : nil, list, at: .head, and: batch.map(\.key),
                    reading: .whole, by: caller
                ) { edit in
                    try Require.owner(caller, in: edit.reading)
                    for step in batch { edit.perform(step) }
                    written.formUnion(edit.delta.context)
                    return .head
                }
            } catch let error as APIError where batch.startIndex > 0 {
                throw APIError(
                    error.code,
                    "Only a part is reverted; repeat the request for the rest. \(error.message)")
            }
        } while !rest.isEmpty
        if plan.steps.contains(where: { $0.key == .head }) {
            try await handler.shelves.keep(caller.user, list, username: caller.username, by: caller)
        }
        return written
    }

    /// As much as one push holds. A step takes up to three operations.
    private static func nextBatch(of steps: ArraySlice<RevertPlan.Step>) -> ArraySlice<
        RevertPlan.Step
    > {
        var bytes = 0
        return steps.prefix(ListLimits.operationsInPush / 3).prefix { step in
            defer { bytes += step.result?.weight ?? 0 }
            return bytes < GatewayLimits.bodyBytesMax / 2
        }
    }

    private static func answer(_ list: ListAnswer, _ plan: RevertPlan) -> Reverted {
        var answer = Reverted(list: list, edits: plan.steps.count, unknown: plan.unknownCount)
        for step in plan.steps where step.key.collection != .products {
            let names: WritableKeyPath<Reverted, [String]> =
                step.isRestoring ? \.restored : step.intent.removes ? \.removed : \.changed
            // The amount tells apart the items of one row.
            let (name, amount) = Wish(ItemView(step.key.id, step.result ?? step.last)).draft.said
            if !name.isEmpty {
                answer[keyPath: names].append(
                    (amount.map { $0.words.string + " " } ?? "") + name.string)
            }
        }
        return answer
    }
}

extension DocumentEdit {
    fileprivate mutating func perform(_ step: RevertPlan.Step) {
        // Somebody has removed or restored it since the plan was made.
        guard step.isRestoring == (document.entries[step.key] == nil) else { return }
        observe(step.last.shown.latestStamp)
        operate(step.key) { $0.perform(step.intent, on: step.key, dot: $1, stamp: $2) }
        guard step.isRestoring, step.key.collection == .items else { return }
        // Devices would take it for a late edit of an item that has left.
        for key in [EntryKey(.retired, step.key.id), EntryKey(.moved, step.key.id)]
        where document.entries[key] != nil {
            remove(key)
        }
    }
}
