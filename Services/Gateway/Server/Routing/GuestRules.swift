internal import Accounts
internal import GatewayHTTP
internal import GatewayLists
internal import HTTPTypes
internal import ListCRDT

/// The routes that take a guest's token. Each checks its `Permission`, and tells of the list's past
/// only through `GuestView`. Syncs are judged by `SyncHandler` and `PushRules`.
extension Guest {
    func require(_ route: Route, _ call: Call) throws {
        switch (route.method, route.path) {
        case (.get, "/v1/lists"), (.delete, "/v1/sessions"): return
        case (.get, ListRoutes.path), (.get, ListRoutes.path + "/history"),
            (.get, ListRoutes.path + "/room"),
            (.post, ItemRoutes.path), (.patch, ItemRoutes.path + "/{item}"),
            (.delete, ItemRoutes.path + "/{item}"), (.post, ClearRoutes.path),
            (.get, MemberRoutes.path),
            (.delete, MemberRoutes.path + "/{user}"), (.get, ProductRoutes.path),
            (_, ShopRoutes.path), (_, ShopRoutes.one), (_, PhotoRoutes.ofItem),
            (_, PhotoRoutes.all), (_, PhotoRoutes.byID):
            guard try call.list == list else {
                throw APIError(.forbidden, "A guest may use only the list of their link.")
            }
        default: throw APIError(.forbidden, "A guest may not do this. It needs an account.")
        }
    }

}
