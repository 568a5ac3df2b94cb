internal import Accounts
internal import Crypto
internal import HTTPTypes
internal import Hummingbird
internal import ItemRules
internal import ListCRDT
internal import Ring

/// The route that moves or copies items to another list.
///
/// No write spans two lists. So the copies are committed first, and then those entries are removed
/// whose copies are there. Whatever fails in between leaves an item on both lists.
struct TransferRoutes: Sendable {
    private struct Transferred: Encodable, Sendable {
        let items: [ItemAnswer]
        let stayed: [String]
    }

    let handler: ListHandler

    var routes: [Route] {
        [
            .signedIn(.post, ListRoutes.path + "/transfer") { call, caller in
                let (body, request) = try await call.keyedJSON(TransferBody.self, by: caller)
                return .json(try await transfer(body, from: call.list, once: request, by: caller))
            }
        ]
    }

    private func transfer(
        _ body: TransferBody, from source: DocumentID, once request: KeyedRequest?,
        by caller: Caller
    ) async throws -> Transferred {
        let (target, library) = (try body.target(from: source), handler.library)
        try caller.requireScope(covering: target)
        let today = try ItemPlan.day(body.today, now: library.now())
        var parcel = Parcel(try body.entries(), of: source, today: today, isCopy: body.copy)
        let before = try await library.whole(source, trace: caller.trace)
        _ =
            try body.copy
            ? ListHandler.role(of: caller, in: before) : ListHandler.editor(caller, in: before)
        let edited = try await handler.edit(
            once: request, target, at: parcel.lock, reading: .whole, by: caller
        ) { edit in
            try ListHandler.editor(caller, in: edit.reading)
            return try edit.receive(parcel, from: before.document)
        }
        // A repeated request has read only its first entry.
        parcel.mark = edited.key.id.high
        let there =
            request == nil ? edited.reading : try await library.whole(target, trace: caller.trace)
        let items = there.document.list.items.filter { $0.id.high == parcel.mark }
        let stayed =
            body.copy ? [] : try await remove(parcel, from: source, there.document, by: caller)
        return Transferred(
            items: items.map { ItemAnswer($0, lastEditor: caller.username) },
            stayed: stayed.map(\.hex))
    }

    /// Returns the entries that are still on the list, because they were changed after they were
    /// copied, or because their copies are gone.
    private func remove(
        _ parcel: Parcel, from source: DocumentID, _ target: Document, by caller: Caller
    ) async throws -> [EntryID] {
        do {
            let after = try await handler.edit(source, at: parcel.lock, reading: .whole, by: caller)
            { edit in
                try ListHandler.editor(caller, in: edit.reading)
                guard target.trashed == nil else { return }
                for (row, copies) in parcel.rows(in: edit.document, for: target)
                where copies.allSatisfy({ target.entries[$0.key] != nil }) {
                    for wish in row.wishes { edit.remove(EntryKey(.items, wish.id)) }
                }
            }
            return parcel.ids.filter { after.document.item($0) != nil }
        } catch let error as APIError {
            throw APIError(
                error.code,
                "The items are on the other list, and may still be on this one. \(error.message)")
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

/// The entries that a request names, and the ids of their copies.
///
/// The first half of such an id marks the request, and the second is derived from the versions that
/// were copied. So a repeated move finds its copies, and an entry that has changed since has none.
private struct Parcel {
    typealias Copy = (key: EntryKey, draft: ItemDraft)

    let ids: [EntryID]
    var mark: UInt64
    private let today: CivilDate

    init(_ ids: [EntryID], of source: DocumentID, today: CivilDate, isCopy: Bool) {
        (self.ids, self.today) = (ids, today)
        let number = isCopy ? .random(in: .min ... .max) : Self.digest([source] + ids.sorted())
        // Devices tell who added an entry by this half of its id.
        mark = number | ReplicaID.ofServers.lowerBound
    }

    var lock: EntryKey { EntryKey(.items, EntryID(high: mark, low: 0)) }

    /// The rows of those entries that the list still has.
    func rows(in source: Document, for target: Document) -> [(row: ItemRow, copies: [Copy])] {
        let (named, list) = (Set(ids), source.list)
        let wishes = list.items.filter { named.contains($0.id) }.map(Wish.init)
        let transfer = Transfer(from: list, to: target.list)
        return ItemRow.all(wishes, today: today).map { row in
            let versions = row.wishes.flatMap {
                source.entries[EntryKey(.items, $0.id)]?.versions ?? []
            }
            let first = Self.digest(versions.map { Identifier(dot: $0.dot) }) >> 16
            let copies = zip(first..., transfer.drafts(of: row)).map { number, draft in
                (key: EntryKey(.items, EntryID(high: mark, low: number)), draft: draft)
            }
            return (row, copies)
        }
    }

    private static func digest(_ ids: [Identifier]) -> UInt64 {
        SHA256.hash(data: ids.flatMap(\.bytes)).prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    }
}

extension DocumentEdit {
    /// Adds those copies at the end that are not there yet. Returns the first of all.
    fileprivate mutating func receive(_ parcel: Parcel, from source: Document) throws -> EntryKey {
        guard document.trashed == nil else {
            throw APIError(.invalidField, "The field `to` names a list that is in the trash.")
        }
        let copies = parcel.rows(in: source, for: document).flatMap(\.copies)
        guard let first = copies.first, parcel.ids.allSatisfy({ source.item($0) != nil }) else {
            throw APIError(.itemNotFound, "There is no such item on this list.")
        }
        let fresh = copies.filter { document.entries[$0.key] == nil }
        let order = ItemOrder(document)
        try order.requireRoom(for: fresh.count)
        var last = try order.gap(after: nil).left
        for (key, draft) in fresh {
            change(key) { dot in
                let position = Position.between(last, nil, dot: dot)
                last = position
                return draft.changes + [.set(.position, .bytes(position))]
            }
        }
        return first.key
    }
}
