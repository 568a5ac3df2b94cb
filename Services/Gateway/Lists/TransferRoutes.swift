internal import Bus
internal import ListCommands
internal import Accounts
package import GatewayDocuments
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ItemRules
package import ListCRDT
internal import Ring

/// The route that moves or copies items to another list.
///
/// No write spans two lists. So the copies are committed first, and then `CommittedMove` takes the
/// items off their list. Whatever fails in between leaves an item on both lists.
package struct TransferRoutes: Sendable {
    private struct Transferred: JSONObject, Sendable {
        let items: [ItemAnswer]
        let stayed: [String]

        func writeFields(to json: inout JSONWriter) {
            json.field("items", items) { $0 }
            json.field("stayed", stayed)
        }
    }

    let handler: ListHandler
    let photos: PhotoStore

    package init(handler: ListHandler, photos: PhotoStore) {
        self.handler = handler
        self.photos = photos
    }

    package var routes: [Route] {
        [
            .signedIn(.post, ListRoutes.path + "/transfer") { call, caller in
                let (body, request) = try await call.keyedJSON(TransferBody.self, by: caller)
                return .json(try await transfer(body, from: call.list, once: request, by: caller))
            }
        ]
    }

    /// Returns false if an item has stayed on `source`.
    package func move(
        _ items: [EntryID], from source: DocumentID, to target: DocumentID, today: CivilDate,
        by caller: Caller
    ) async throws -> Bool {
        let body = TransferBody(moving: items, to: target, today: today)
        return try await transfer(body, from: source, once: nil, by: caller).stayed.isEmpty
    }

    private func transfer(
        _ body: TransferBody, from source: DocumentID, once request: KeyedRequest?,
        by caller: Caller
    ) async throws -> Transferred {
        let (target, library) = (try body.target(from: source), handler.library)
        try caller.requireScope(covering: target)
        _ = try caller.today(body.today, at: library.now())
        let ids = try body.entries()
        let before = try await library.whole(source, trace: caller.trace)
        _ =
            try body.copy
            ? Require.role(of: caller, in: before) : Require.editor(caller, in: before)
        let carried = ids.compactMap { before.document.item($0)?.photo }
        let lock = CommittedMove.lock(of: source)
        let edited = try await photos.copy(carried, from: source, to: target, by: caller) {
            try await handler.edit(
                once: request, target, at: lock, reading: .whole, by: caller
            ) { edit in
                try Require.editor(caller, in: edit.reading)
                return try edit.receive(body, from: source, before.document, by: caller)
            }
        }
        var there = try await handler.fullReading(after: edited, by: caller).document
        var stayed: [EntryID] = []
        if !body.copy {
            var move = CommittedMove(
                handler: handler, photos: photos, caller: caller, lists: [target: there])
            stayed = try await move.finish(ids, from: source, to: target)
            there = move.lists[target] ?? there
        }
        let moved = Set(ids.map { $0.moved(from: source, to: target) })
        let items = there.list.items.filter {
            body.copy ? $0.id.high == edited.key.id.high : moved.contains($0.id)
        }
        return Transferred(
            items: items.map { ItemAnswer($0, on: there.listKind, lastEditor: caller.username) },
            stayed: stayed.map(\.hex))
    }
}

extension PhotoStore {
    /// Stores the photos before the edit that refers to them. If it fails, they are deleted again.
    func copy<Edited>(
        _ carried: [Identifier], from source: DocumentID, to target: DocumentID, by caller: Caller,
        before edit: () async throws -> Edited
    ) async throws -> Edited {
        guard !carried.isEmpty else { return try await edit() }
        try Require.editor(
            caller, in: await library.read(target, .list, .access, trace: caller.trace))
        let had = try await Album(of: target, in: documents).photos.map(\.id)
        do {
            try await copy(carried, from: source, to: target, by: caller)
            return try await edit()
        } catch let error as APIError where error.code != .notConfirmed {
            try await discard(carried.filter { !had.contains($0) }, of: target)
            throw error
        }
    }
}

extension DocumentEdit {
    /// Returns the first entry. The ids of copies share their first half, by which a repeated
    /// request finds them.
    fileprivate mutating func receive(
        _ body: TransferBody, from source: DocumentID, _ items: Document, by caller: Caller
    ) throws -> EntryKey {
        guard document.trashed == nil else {
            throw APIError(.invalidField, "The field `to` names a list that is in the trash.")
        }
        let named = Set(try body.entries())
        let ids = items.list.items.map(\.id).filter(named.contains)
        guard ids.count == named.count else { throw APIError.noSuchItem }
        return try run(by: caller, today: body.today) {
            $0.store.others = [source: items]
            $0.store.lastID = EntryID(high: .random(in: ReplicaID.ofServers), low: 0)
            let command = ListCommand.transfer([ShownRow(ids)], to: $1, isCopy: body.copy)
            return EntryKey(.items, try $0.run(command, on: source).created[0])
        }
    }
}

/// The request body that moves or copies items.
private struct TransferBody: Decodable, Sendable {
    private enum Key: CodingKey { case to, items, copy, today }

    private let to: String
    private let items: [String]
    let copy: Bool
    let today: String?

    init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: Key.self)
        to = try fields.decode(String.self, forKey: .to)
        items = try fields.decode([String].self, forKey: .items)
        copy = try fields.present(Bool.self, .copy) ?? false
        today = try fields.present(String.self, .today)
    }

    init(moving ids: [EntryID], to target: DocumentID, today day: CivilDate) {
        to = target.hex
        items = ids.map(\.hex)
        copy = false
        today = day.text
    }

    func target(from source: DocumentID) throws -> DocumentID {
        guard let target = DocumentID(hex: to), target != source else {
            throw APIError(.invalidField, "The field `to` is the id of another list.")
        }
        return target
    }

    func entries() throws -> [EntryID] {
        let ids = items.compactMap { EntryID(hex: $0) }
        guard ids.count == items.count, Set(ids).count == ids.count,
            (1...GatewayLimits.wishesMax).contains(ids.count)
        else {
            throw APIError(
                .invalidField,
                "The field `items` has the ids of 1 to \(GatewayLimits.wishesMax) items, each once."
            )
        }
        return ids
    }
}
