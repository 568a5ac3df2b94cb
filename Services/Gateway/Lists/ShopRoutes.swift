internal import ListCommands
internal import Accounts
internal import GatewayDocuments
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ItemRules
internal import ListCRDT
internal import PlainText
internal import ReplicaCore
internal import Ring

/// The routes `/v1/lists/{list}/shops` and `/v1/lists/{list}/shops/{shop}`.
package struct ShopRoutes: Sendable {
    package static let path = ListRoutes.path + "/shops"
    package static let one = path + "/{shop}"

    private struct Named: Decodable {
        var name: String
    }

    /// The usual shop may have no name.
    private struct Renamed: Decodable {
        var name: String?
    }

    let handler: ListHandler

    package init(handler: ListHandler) {
        self.handler = handler
    }

    package var routes: [Route] {
        [
            .signedIn(.post, Self.path) { call, caller in
                let name = try Require.name(await call.json(Named.self).name, of: "a shop")
                var (id, isNew) = (EntryID.zero, false)
                let list = try await edit(call, by: caller) { edit, shops in
                    if let known = shops.named(name.text ?? "").first { return id = known.id }
                    guard shops.count < GatewayLimits.shopsMax else {
                        throw APIError(
                            .limitExceeded, "A list has at most \(GatewayLimits.shopsMax) shops.")
                    }
                    id = try edit.run(.addShop(name: name.text ?? ""), by: caller).created[0]
                    isNew = true
                }
                return .json(try Self.answer(id, in: list), status: isNew ? .created : .ok)
            },
            .signedIn(.patch, Self.one) { call, caller in
                let id = try call.identifier("shop", orElse: .shopNotFound)
                let given = try await call.json(Renamed.self).name
                let list = try await edit(call, by: caller) { edit, shops in
                    guard try Self.answer(id, in: shops).name != given else { return }
                    let name = try Require.name(given ?? "", of: "a shop")
                    try edit.run(.renameShop(id, to: name.text ?? ""), by: caller)
                }
                return .json(try Self.answer(id, in: list))
            },
            .signedIn(.delete, Self.one) { call, caller in
                let id = try call.identifier("shop", orElse: .shopNotFound)
                _ = try await edit(call, by: caller) { edit, shops in
                    _ = try Self.answer(id, in: shops)
                    guard id != .zero else {
                        throw APIError(.invalidField, "Every list keeps its usual shop.")
                    }
                    try edit.run(.write(.remove, to: EntryKey(.shops, id)), by: caller)
                }
                return .noContent
            },
        ]
    }

    private func edit(
        _ call: Call, by caller: Caller, _ change: (inout DocumentEdit, [ShopView]) throws -> Void
    ) async throws -> [ShopView] {
        let lock = EntryKey(.shops, .zero)
        return try await handler.edit(call.list, at: lock, reading: .whole, by: caller) { edit in
            try Require.editor(caller, in: edit.reading)
            try change(&edit, edit.document.list.allShops)
        }.document.list.allShops
    }

    private static func answer(_ id: EntryID, in shops: [ShopView]) throws -> ListAnswer.Shop {
        guard let shop = shops.first(where: { $0.id == id }) else {
            throw APIError(.shopNotFound, "This list has no such shop.")
        }
        return ListAnswer.Shop(id: id.hex, name: shop.name)
    }
}
