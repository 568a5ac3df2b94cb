internal import Accounts
internal import GatewayDocuments
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ItemRules
internal import ListCRDT
internal import ListCommands
internal import Ring

/// The routes that add the ingredients of a kept recipe to a list, and take a recipe off it.
package struct RecipeRoutes: Sendable {
    private struct Body: Decodable, Sendable {
        let recipe: String
        let servings: Int64?
    }

    let handler: ListHandler

    package init(handler: ListHandler) { self.handler = handler }

    package var routes: [Route] {
        [
            .signedIn(.post, ListRoutes.path + "/ingredients") { call, caller in
                let (body, request) = try await call.keyedJSON(Body.self, by: caller)
                if try await handler.earlierEdit(of: request, by: caller) == nil {
                    try await add(body, to: call.list, once: request, by: caller)
                }
                return .json(try await handler.answer(call.list, for: caller))
            },
            .signedIn(.delete, ListRoutes.path + "/ingredients/{recipe}") { call, caller in
                let recipe: Identifier = try call.identifier("recipe", orElse: .itemNotFound)
                try await takeOff(recipe, from: call.list, by: caller)
                return .noContent
            },
        ]
    }

    private func takeOff(_ recipe: Identifier, from list: DocumentID, by caller: Caller)
        async throws
    {
        func openItems(of document: Document) throws -> [EntryID] {
            let ids = document.list.items.filter { $0.recipeID == recipe && !$0.checked }.map(\.id)
            guard !ids.isEmpty else {
                throw APIError(.itemNotFound, "Nothing on this list is open for that recipe.")
            }
            return ids
        }
        // The first reading says which items to lock.
        let first = try await handler.library.whole(list, trace: caller.trace)
        try Require.editor(caller, in: first)
        let keys = try openItems(of: first.document).map { EntryKey(.items, $0) }
        _ = try await handler.library.edit(
            list, at: keys[0], and: keys, reading: .whole, by: caller
        ) { edit in
            try Require.editor(caller, in: edit.reading)
            try edit.run(.takeOffRecipe([ShownRow(openItems(of: edit.document))]), by: caller)
        }
    }

    private func add(
        _ body: Body, to list: DocumentID, once request: KeyedRequest?, by caller: Caller
    ) async throws {
        try ListSettingsBody.check(servings: body.servings)
        let noRecipe = APIError(
            .invalidField,
            "The field `recipe` is the id of another list, a recipe with 1 to \(GatewayLimits.textLinesMax) things to buy."
        )
        guard let id = DocumentID(hex: body.recipe), id != list else { throw noRecipe }
        try caller.requireScope(covering: id)
        let source = try await handler.library.whole(id, trace: caller.trace)
        _ = try Require.role(of: caller, in: source)
        let rows = source.document.list.rows(on: caller.today(at: handler.library.now()))
        guard rows.count <= GatewayLimits.textLinesMax else { throw noRecipe }
        let command = ListCommand.add(NewItems(.ingredients(of: id, servings: body.servings)))
        do {
            _ = try await handler.edit(
                once: request, list, at: EntryKey(.items, .random()), reading: .whole, by: caller
            ) { edit in
                try Require.editor(caller, in: edit.reading)
                let outline = handler.library.outline(of: edit.document, list)
                return try edit.run(by: caller) { editor, list in
                    editor.store.outline = outline
                    editor.store.others = [id: source.document]
                    return EntryKey(.items, try editor.run(command, on: list).added[0].item)
                }
            }
        } catch CommandError.noRecipe {
            throw noRecipe
        }
    }
}
