internal import ListCommands
internal import Accounts
package import GatewayDocuments
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ItemRules
internal import ListCRDT
internal import NIOCore
internal import Ring

/// The photo of an item, and for devices that sync, the photos of a list by their ids.
package struct PhotoRoutes: Sendable {
    package static let ofItem = ItemRoutes.path + "/{item}/photo"
    package static let all = ListRoutes.path + "/photos"
    package static let byID = all + "/{photo}"
    private static let type = "image/jpeg"

    let handler: ListHandler
    let store: PhotoStore

    package init(handler: ListHandler, store: PhotoStore) {
        self.handler = handler
        self.store = store
    }

    package var routes: [Route] { itemRoutes + listRoutes }

    private var itemRoutes: [Route] {
        [
            .signedIn(.get, Self.ofItem) { call, caller in
                let reading = try await handler.library.whole(call.list, trace: caller.trace)
                _ = try Require.role(of: caller, in: reading)
                let row = try row(call.item, reading.document, for: caller)
                return try await answer(row.details.photo, call.list)
            },
            .signedIn(.put, Self.ofItem) { call, caller in
                let (list, item) = try (call.list, call.item)
                let reading = try await handler.library.whole(list, trace: caller.trace)
                try Require.editor(caller, in: reading)
                _ = try row(item, reading.document, for: caller)
                let photo = try await Self.body(of: call).anonymous
                try await store.keep(photo, in: list, by: caller)
                return .json(try await set(photo.id, on: item, of: list, by: caller))
            },
            .signedIn(.delete, Self.ofItem) { call, caller in
                _ = try await set(nil, on: call.item, of: call.list, by: caller)
                return .noContent
            },
        ]
    }

    private var listRoutes: [Route] {
        [
            .signedIn(.get, Self.all) { call, caller in
                let isVisible = try await visibility(in: call, to: caller)
                let album = try await Album(of: call.list, in: store.documents)
                return .json(["photos": album.photos.map(\.id).filter(isVisible).map(\.hex)])
            },
            .signedIn(.get, Self.byID) { call, caller in
                let isVisible = try await visibility(in: call, to: caller)
                let photo = try call.identifier("photo", orElse: .photoNotFound)
                return try await answer(isVisible(photo) ? photo : nil, call.list)
            },
            .signedIn(.put, Self.byID) { call, caller in
                try await Require.editor(caller, in: access(call))
                let photo = try await Self.body(of: call)
                guard try photo.id == call.identifier("photo", orElse: .photoNotFound) else {
                    throw APIError(.malformed, "A photo's id is the first 16 bytes of its SHA-256.")
                }
                try await store.keep(photo, in: call.list, by: caller)
                return .noContent
            },
        ]
    }

    /// Removed photos are kept for the members' history. Guests get only those in use.
    private func visibility(in call: Call, to caller: Caller) async throws -> (Identifier) -> Bool {
        let isGuest = caller.guest != nil
        let reading = try await handler.library.read(
            call.list, .list, isGuest ? .whole : .access, trace: call.trace)
        _ = try Require.role(of: caller, in: reading)
        let list = reading.document
        if list.permits(caller, .readPast) { return { _ in true } }
        return list.without(list.hiddenProducts(from: caller)).usedPhotos.contains
    }

    private func access(_ call: Call) async throws -> DocumentReading {
        try await handler.library.read(call.list, .list, .access, trace: call.trace)
    }

    private static func body(of call: Call) async throws -> JPEG {
        let tooLarge = APIError(
            .tooLarge,
            "A photo has at most \(ListLimits.photoBytes >> 10) KiB. Scale it to 1,024 pixels first."
        )
        let length = call.request.headers[.contentLength].flatMap { Int($0) }
        guard length ?? 0 <= ListLimits.photoBytes else { throw tooLarge }
        _ = try call.request.headers.bodyType(type)
        do {
            let body = try await call.request.body.collect(upTo: ListLimits.photoBytes)
            return try JPEG(Array(body.readableBytesView))
        } catch is NIOTooManyBytesError { throw tooLarge }
    }

    private func answer(_ photo: Identifier?, _ list: DocumentID) async throws -> Response {
        guard let photo, let bytes = try await store.content(of: photo, in: list) else {
            throw APIError(.photoNotFound, "There is no such photo, or it has not arrived yet.")
        }
        var answer = Answer(bytes, Self.type)
        answer.headers[.xContentTypeOptions] = "nosniff"
        return answer.response
    }

    private func row(_ item: EntryID, _ list: Document, for caller: Caller) throws -> ItemRow {
        let today = caller.today(at: handler.library.now())
        let rows = list.list.rows(on: today)
        guard let row = rows.first(where: { $0.wishes.contains { $0.id == item } }) else {
            throw APIError.noSuchItem
        }
        return row
    }

    private func set(_ photo: Identifier?, on item: EntryID, of list: DocumentID, by caller: Caller)
        async throws -> ItemAnswer
    {
        let key = EntryKey(.items, item)
        let reading = try await handler.edit(list, at: key, reading: .whole, by: caller) { edit in
            try Require.editor(caller, in: edit.reading)
            let row = try row(item, edit.document, for: caller)
            guard photo != nil || row.details.photo != nil else { return }
            let change = RowEdit(details: [.text(.photo, photo?.hex)])
            try edit.run(.edit([ShownRow(row)], change), by: caller)
        }
        guard let view = reading.document.item(item) else { throw APIError.noSuchItem }
        return ItemAnswer(view, on: reading.document.listKind, lastEditor: caller.username)
    }
}
