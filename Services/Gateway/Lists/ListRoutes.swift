internal import Accounts
internal import GatewayDocuments
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ItemRules
package import ListCRDT
internal import ListCommands
internal import Ring

/// The routes `/v1/lists` and `/v1/lists/{list}`.
package struct ListRoutes: Sendable {
    package static let path = "/v1/lists/{list}"

    private struct NewListBody: Decodable {
        var name: String
        var id: String?
        var settings: ListSettingsBody

        enum Key: String, CodingKey { case name, id }

        init(from decoder: any Decoder) throws {
            let fields = try decoder.container(keyedBy: Key.self)
            settings = try ListSettingsBody(from: decoder)
            name = try fields.decode(String.self, forKey: .name)
            id = try fields.present(String.self, .id)
        }
    }

    private struct Changes: Decodable {
        var name: String?
        var trashed: Bool?
        var settings: ListSettingsBody

        enum Key: String, CodingKey { case name, trashed }

        init(from decoder: any Decoder) throws {
            let fields = try decoder.container(keyedBy: Key.self)
            settings = try ListSettingsBody(from: decoder)
            name = try fields.present(String.self, .name)
            trashed = try fields.present(Bool.self, .trashed)
        }
    }

    private struct ListsAnswer: Encodable {
        var lists: [ListSummaryAnswer]
    }

    let handler: ListHandler

    package init(handler: ListHandler) {
        self.handler = handler
    }

    package var routes: [Route] {
        [
            .signedIn(.get, "/v1/lists") {
                .json(ListsAnswer(lists: try await summaries(for: $1)))
            },
            .signedIn(.post, "/v1/lists") { call, caller in
                let (list, request) = try await call.keyedJSON(NewListBody.self, by: caller)
                return .json(try await create(list, once: request, by: caller), status: .created)
            },
            .signedIn(.get, Self.path) { call, caller in
                let today = try call.query("today")
                return .json(try await handler.answer(call.list, for: caller, today: today))
            },
            .signedIn(.patch, Self.path) { call, caller in
                let list = try call.list
                let changes = try await call.json(Changes.self)
                try await change(
                    list, name: changes.name, settings: changes.settings, trashed: changes.trashed,
                    by: caller)
                return .json(try await handler.answer(list, for: caller))
            },
            .signedIn(.delete, Self.path) { call, caller in
                try await change(call.list, trashed: true, by: caller)
                return .noContent
            },
            .signedIn(.get, Self.path + "/room") {
                .json(["hasRoom": try await hasRoom(in: $0.list, for: $1)])
            },
        ]
    }

    /// Summaries of all lists on the caller's shelf that are still shared with them.
    private func summaries(for caller: Caller) async throws -> [ListSummaryAnswer] {
        let shelf = try await handler.library.whole(
            .shelfDocument(caller.user), .shelf, trace: caller.trace)
        let lists =
            caller.guest.map { [$0.list] }
            ?? shelf.document.entries.keys.filter { $0.collection == .items }.map(\.id)
            .filter(caller.covers).sorted()
        let results = await lists.concurrentMap(atOnce: GatewayLimits.readsAtOnceMax) { list in
            let place = shelf.document.entries[EntryKey(.items, list)]?.shown ?? Fields()
            return await summary(of: list, at: place, for: caller)
        }
        return try results.compactMap { try $0.get() }
    }

    private func summary(of list: DocumentID, at place: Fields, for caller: Caller) async -> Result<
        ListSummaryAnswer?, APIError
    > {
        do {
            let reading = try await handler.library.whole(list, trace: caller.trace)
            return .success(
                reading.document.role(of: caller).map {
                    ListSummaryAnswer(
                        list, reading.document, role: $0, place: place,
                        today: caller.today(at: handler.library.now()))
                })
        } catch { return .failure(APIError(error)) }
    }

    private func create(_ wanted: NewListBody, once request: KeyedRequest?, by caller: Caller)
        async throws -> ListAnswer
    {
        let name = try Require.name(wanted.name, of: "a list").text ?? ""
        let settings = try wanted.settings.ofNewList()
        let own = DocumentID(ofListBy: caller.user, random: .random(in: .min ... .max))
        guard let list = wanted.id.map({ DocumentID(hex: $0) }) ?? own else {
            throw APIError(.invalidField, "The field `id` is 32 lowercase hexadecimal digits.")
        }
        guard !list.isDerived else {
            throw APIError(
                .invalidField, "The field `id` names an account or a shelf: choose another.")
        }
        guard list.mayBeFounded(by: caller.user) else {
            throw APIError(.listExists, "The field `id` names a list of another person.")
        }
        let isDrawn = wanted.id == nil
        async let shelf = isDrawn ? handler.shelves.shelf(for: list, of: caller) : nil
        let made = try await handler.edit(
            once: request, list, at: .head, reading: isDrawn ? nil : .access, by: caller
        ) { edit in
            guard !edit.reading.exists else {
                throw APIError(.listExists, "There is a list with this id already.")
            }
            let new = NewList(
                named: name, settings: settings, owner: caller.user, username: caller.username,
                shelf: .shelfDocument(caller.user), createdMilliseconds: Int64(clamping: edit.now))
            try edit.run(.createList(new), by: caller)
            return .head
        }
        if let shelf = await shelf, !made.isRepeat {
            try await handler.shelves.keep(founded: list, made.reading, on: shelf, by: caller)
        } else {
            try await handler.shelves.keep(
                caller.user, made.list, username: caller.username, by: caller)
        }
        return ListAnswer(
            made.list, made.reading, role: try Require.role(of: caller, in: made.reading),
            today: caller.today(at: handler.library.now()))
    }

    /// Changes all fields or none. An editor may send `trashed` along, as it is.
    private func change(
        _ list: DocumentID, name: String? = nil, settings: ListSettingsBody? = nil, trashed: Bool?,
        by caller: Caller
    )
        async throws
    {
        let checked = try name.map { try Require.name($0, of: "a list") }
        // Another kind may change every item.
        let what: ReadPayload.What = settings?.hasKind == true ? .whole : .access
        var isFinished = false
        func change(_ edit: inout DocumentEdit) throws {
            isFinished = true
            let head = edit.document.entries[.head]?.shown
            var changes: [FieldChange] = []
            if let trashed, trashed != (head?[.trashed]?.truth ?? false) {
                changes.append(.set(.trashed, .bool(trashed)))
            }
            if !changes.isEmpty || trashed != nil && name == nil && settings?.isEmpty != false {
                try Require.owner(caller, in: edit.reading)
            }
            if let checked {
                try Require.editor(caller, in: edit.reading, to: .editSettings)
                if checked != head?[.name], name != head?[.name]?.text {
                    changes.append(.set(.name, checked))
                }
            }
            if let settings, !settings.isEmpty {
                try Require.editor(caller, in: edit.reading, to: .editSettings)
                changes += try settings.changes(
                    to: ListSettings(head: edit.document.entries[.head]))
            }
            guard !changes.isEmpty else { return }
            for case .set(.kind, let name) in changes {
                try edit.run(.convertItems(to: ListKind(named: name.text)), by: caller)
            }
            isFinished = !edit.isFull
            if isFinished { try edit.run(.changeSettings(changes), by: caller) }
        }
        // One write holds only a part of a long list's conversion.
        for _ in 0...(ListLimits.items / ListLimits.operationsInPush) where !isFinished {
            _ = try await handler.edit(list, at: .head, reading: what, by: caller, change)
        }
        guard isFinished else { throw APIError.notConfirmed }
        if name != nil {
            try await handler.shelves.keep(caller.user, list, username: caller.username, by: caller)
        }
    }

    /// Whether one more item of any length fits. Devices ask before they send again what was refused.
    private func hasRoom(in list: DocumentID, for caller: Caller) async throws -> Bool {
        let reading = try await handler.library.whole(list, trace: caller.trace)
        try Require.editor(caller, in: reading)
        return await handler.library.storage?.room(of: caller.payer) ?? .plenty == .plenty
            && reading.document.entries.range(of: .items).count < ListLimits.items
            && reading.listedWeight + 2 * ListLimits.valueBytes < ListLimits.weight
            && reading.context.rangeCount < ListLimits.contextRanges
    }
}

extension Call {
    package var list: DocumentID { get throws { try identifier("list", orElse: .listNotFound) } }
}
