internal import Accounts
package import GatewayDocuments
package import GatewayHTTP
package import ItemRules
package import ListCRDT
package import ListCommands
package import PlainText
package import ReplicaCore

/// What a request has read, as `ListEditor` uses it. Only the list of `edit` is written: a shelf
/// follows its list through `ShelfKeeper`.
package struct RequestStore: InMemoryListStore {
    var edit: DocumentEdit
    /// The id of a gateway's entry does not tell who has added it, so a field does.
    let author: ReplicaID
    package var outline: ListOutline?
    /// Lists that are only read, such as the source of a transfer.
    var others: [DocumentID: Document] = [:]
    /// If set, new items get the ids that follow it.
    package var lastID: EntryID?
    package var pendingMoves: [PendingMove] = []

    package func document(_ list: DocumentID) -> Document {
        list == edit.id ? edit.document : others[list] ?? Document(kind: .list)
    }

    package func syncState(of list: DocumentID) -> StoredDocument? { nil }

    /// What is written must be later than all that it depends on.
    package mutating func entry(_ key: EntryKey, in list: DocumentID) -> Entry? {
        let entry = document(list).entry(key)
        if list != edit.id { edit.observe(entry?.shown.latestStamp) }
        return entry
    }

    package func itemIDs(for things: [Text]?, in list: DocumentID) -> [EntryID] {
        if list == edit.id, let things, let outline { return outline.ids(for: things) }
        return document(list).list.items.map(\.id)
    }

    package func products(for things: [Text]?, in list: DocumentID) -> Products {
        guard edit.hiddenProducts.isEmpty else {
            return Products(of: document(list).without(edit.hiddenProducts))
        }
        return outline?.products ?? Products(of: document(list))
    }

    package func wishesForGuessing(_ things: [Text], in list: DocumentID) -> [Wish] {
        outline?.wishesForGuessing(things) ?? document(list).list.items.map(Wish.init)
    }

    package func lastPosition(in list: DocumentID) -> [UInt8] {
        outline?.lastPosition ?? document(list).lastPosition
    }

    package mutating func perform(_ given: EntryWrite) -> (key: EntryKey, dot: Dot)? {
        guard given.list == edit.id else { return nil }
        var write = given
        if let id = write.key?.id {
            // An item that comes back has to be later than a `StoredRecord` of its move.
            edit.observe(edit.document.entries[EntryKey(.moved, id)]?.shown.latestStamp)
        } else if case .change(let changes) = write.intent {
            lastID = lastID.map { EntryID(high: $0.high, low: $0.low + 1) }
            write.key = lastID.map { EntryKey(.items, $0) }
            write.intent = .change(changes + [.text(.author, author.hex)])
        }
        var made: (key: EntryKey, dot: Dot)?
        edit.operate(write.key) { document, dot, stamp in
            let (key, intent) = write.resolved(with: dot)
            let delta = document.perform(intent, on: key, dot: dot, stamp: stamp)
            made = delta.isEmpty ? nil : (key, dot)
            return delta
        }
        return made
    }

    /// Products, and of the rest as much as one push has room for. On a full account a product may still
    /// let go of its photo, or that would never be deleted.
    package func accepts(optional change: EntryEdit) -> Bool {
        guard edit.hasProducts, change.key.collection == .products || !edit.isFull else {
            return false
        }
        let entry = edit.document.entries[change.key]
        let isHidden = entry?.versions.contains { edit.hiddenProducts.contains($0.dot) } == true
        if isHidden { return false }
        let had = entry?.shown
        return edit.hasRoom
            || (change.changes ?? []).allSatisfy {
                guard case .set(let field, let value) = $0, had?[field]?.text != nil else {
                    return false
                }
                return value == .null || field == .photo
            }
    }
}

extension DocumentEdit {
    /// Whether it has as many operations as one push holds.
    var isFull: Bool { delta.operationCount(of: life.replica) >= ListLimits.operationsInPush }

    /// Runs list commands on this list.
    ///
    /// - Parameter today: as the request gives it.
    package mutating func run<Found>(
        by caller: Caller, today: String? = nil,
        _ commands: (ListEditor<RequestStore>, DocumentID) throws -> Found
    ) throws -> Found {
        let author = Author(caller.user, on: try caller.today(today, at: now))
        let editor = ListEditor(RequestStore(edit: self, author: author.person), by: author)
        // Also after an error, because the dots that were taken have to be given back.
        defer { self = editor.store.edit }
        do {
            let found = try commands(editor, id)
            editor.commit()
            return found
        } catch CommandError.tooManyItems {
            throw APIError.tooManyItems
        } catch CommandError.shopExists {
            throw APIError(.invalidField, "Another shop of this list has this `name`.")
        } catch CommandError.noItems {
            throw APIError(.invalidField, "The field `text` has no item.")
        } catch CommandError.invalidAmount {
            throw APIError.unitDoesNotFit
        }
    }

    /// - Parameter outline: that of this list, if the request has read all of it.
    @discardableResult
    mutating func run(
        _ command: ListCommand, by caller: Caller, today: String? = nil, outline: ListOutline? = nil
    ) throws -> ListCommandResult {
        try run(by: caller, today: today) { editor, list in
            editor.store.outline = outline
            return try editor.run(command, on: list)
        }
    }
}

extension APIError {
    static let unitDoesNotFit = APIError(
        .invalidField, "The field `unit` does not go with the amount in `text`.")
    static let tooManyItems = APIError(
        .limitExceeded, "A list holds at most \(ListLimits.items) items.")
}
