internal import GatewayDocuments
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ListCRDT
internal import ListCommands
internal import Ring

/// The route that clears away what is ticked.
package struct ClearRoutes: Sendable {
    package static let path = ListRoutes.path + "/clear"

    /// Requests to clear a list wait for one another, so that no purchase is counted twice.
    private static let lock = EntryKey(.items, .zero)

    private struct Body: Decodable, Sendable {
        private enum Key: CodingKey { case wishes, today }

        /// The items that the caller saw as ticked. Nil for all.
        let wishes: [EntryID]?
        let today: String?

        init(from decoder: any Decoder) throws {
            let fields = try decoder.container(keyedBy: Key.self)
            wishes = try fields.present([String].self, .wishes).map {
                try entries(named: $0, atMost: ListLimits.items)
            }
            today = try fields.present(String.self, .today)
        }
    }

    let handler: ListHandler

    package init(handler: ListHandler) { self.handler = handler }

    package var routes: [Route] {
        [
            .signedIn(.post, Self.path) { call, caller in
                let (body, request) = try await call.keyedJSON(Body.self, by: caller)
                return .json(try await clear(call.list, body, once: request, by: caller))
            }
        ]
    }

    private func clear(
        _ list: DocumentID, _ body: Body, once request: KeyedRequest?, by caller: Caller
    ) async throws -> ListAnswer {
        let today = try caller.today(body.today, at: handler.library.now())
        let command = ListCommand.clearTicked(body.wishes.map { [ShownRow($0)] })
        let edited = try await handler.edit(
            once: request, list, at: Self.lock, reading: .whole, by: caller
        ) { edit in
            try Require.editor(caller, in: edit.reading)
            try edit.run(command, by: caller, today: body.today)
            return Self.lock
        }
        let reading = try await handler.fullReading(after: edited, by: caller)
        return ListAnswer(
            list, reading, role: try Require.role(of: caller, in: reading), today: today)
    }
}
