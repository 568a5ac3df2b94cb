internal import Accounts
internal import GatewayDocuments
internal import GatewayHTTP
internal import ListCRDT
internal import ListCommands
internal import Ring

/// The second half of a move, after its copies are committed. It does at once what a device does after
/// its syncs, because a list that only programs use has no such device.
struct CommittedMove {
    private static let carryingsMax = 3
    private static let otherListsMax = 16

    let handler: ListHandler
    let photos: PhotoStore
    let caller: Caller
    /// Each as it was last read or written. At first that is the target.
    var lists: [DocumentID: Document]

    /// Transfers from one list wait for one another. No item has the id of a list.
    static func lock(of source: DocumentID) -> EntryKey { EntryKey(.items, source) }

    /// Returns the items that are still on `source`.
    mutating func finish(_ ids: [EntryID], from source: DocumentID, to target: DocumentID)
        async throws -> [EntryID]
    {
        do {
            try await edit(source, ids) {
                $0.finishCommittedMove(of: ids, from: source, to: target)
            }
            // Of two writes at once, through different gateways, neither has read the other.
            try await read(source)
            let uncarried = await carry(ids, from: source, to: target)
            if !uncarried.isEmpty {
                try await edit(source, uncarried) { $0.keepUncarried(uncarried, on: source) }
            }
        } catch let error as APIError {
            throw APIError(
                error.code,
                "The items are on the other list, and may still be on this one. \(error.message)")
        }
        try await endEarlierMoves(of: ids, from: source)
        return ids.filter { lists[source]?.item($0) != nil }
    }

    /// Takes to `target` what was done to the items since they were copied. Returns those that it could not.
    private mutating func carry(_ ids: [EntryID], from source: DocumentID, to target: DocumentID)
        async -> [EntryID]
    {
        for _ in 0..<Self.carryingsMax {
            let late = uncarried(ids, from: source, to: target)
            guard !late.isEmpty else { return [] }
            let used = entries(late, on: source).compactMap { ItemView(.zero, $0).photo }
            let copies = late.map { $0.moved(from: source, to: target) }
            do {
                try await photos.copy(used, from: source, to: target, by: caller) {
                    try await edit(target, copies) { $0.carry(late, from: source, to: target) }
                }
                try await edit(source, late) {
                    $0.finishCommittedMove(of: late, from: source, to: target)
                }
            } catch { break }
        }
        return uncarried(ids, from: source, to: target)
    }

    private func uncarried(_ ids: [EntryID], from source: DocumentID, to target: DocumentID)
        -> [EntryID]
    {
        ids.filter { id in
            entries([id], on: source).contains { $0.needsCarrying && $0.shown.movedTo == target }
        }
    }

    /// Two moves at once have each made a copy, and `source` names both lists. The later move stands.
    private mutating func endEarlierMoves(of ids: [EntryID], from source: DocumentID) async throws {
        let named = entries(ids, on: source).map(\.shown).flatMap { fields in
            fields.movedTo == nil ? [] : fields.visitedLists.filter { $0 != fields.movedTo }
        }
        for list in Set(named).subtracting([source]).sorted().prefix(Self.otherListsMax) {
            guard try await mayEdit(list) else { continue }
            let copies = ids.map { $0.moved(from: source, to: list) }
            try await edit(list, copies) { $0.learnLaterMoves(of: ids, from: source, on: list) }
            let late = entries(copies, on: list).filter(\.needsCarrying)
            for home in Set(late.compactMap(\.shown.movedTo)).sorted().prefix(Self.otherListsMax) {
                if try await mayEdit(home) { _ = await carry(copies, from: list, to: home) }
            }
        }
    }

    // MARK: Reading and writing

    private func entries(_ ids: [EntryID], on list: DocumentID) -> [Entry] {
        ids.compactMap { lists[list]?.entry(EntryKey(.items, $0)) }
    }

    private mutating func read(_ list: DocumentID) async throws {
        lists[list] = try await handler.library.whole(list, trace: caller.trace).document
    }

    /// Any member may have written the id into an item.
    private func mayEdit(_ list: DocumentID) async throws -> Bool {
        guard !list.isDerived, caller.covers(list) else { return false }
        let head = try await handler.library.read(list, .list, .access, trace: caller.trace)
        return head.document.permits(caller, .editItems) && head.document.trashed == nil
    }

    private mutating func edit(
        _ list: DocumentID, _ items: [EntryID], _ commands: (ListEditor<RequestStore>) -> Void
    ) async throws {
        let (caller, others) = (caller, lists)
        let after = try await handler.library.edit(
            list, at: Self.lock(of: list), and: items.map { EntryKey(.items, $0) }, reading: .whole,
            by: caller
        ) { edit in
            try Require.editor(caller, in: edit.reading)
            try edit.run(by: caller) { editor, _ in
                editor.store.others = others
                commands(editor)
            }
        }
        lists[list] = after.document
    }
}
