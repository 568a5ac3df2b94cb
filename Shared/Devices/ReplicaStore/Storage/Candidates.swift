internal import GRDB
internal import ListCRDT
internal import ListCommands

/// The candidates for `ListEditor.followUp`. The table `candidate` has those that no query of the
/// entries finds: what a merge has changed, and what an earlier call has left unresolved.
extension Database {
    /// Does nothing if this device does not know the list.
    func addCandidate(_ address: ItemAddress) throws {
        try run(
            "INSERT OR IGNORE INTO candidate SELECT id, ? FROM document WHERE id = ?",
            [address.id.blob, address.list.blob])
    }

    /// Adds an item that `hasMoved`. The editor would find its entries on other lists by itself, but
    /// would then write to them in another order than a store that passes all moved items.
    func addCandidates(of entry: Entry, at key: EntryKey, in list: DocumentID) throws {
        guard key.collection == .items, entry.hasMoved else { return }
        for other in Set(entry.shown.visitedLists + [list]) {
            try addCandidate(ItemAddress(other, key.id.moved(from: list, to: other)))
        }
    }

    /// Returns those on the person's lists, in ascending order, and takes them out of the table.
    func takeCandidates() throws -> [ItemAddress] {
        let records = StoredRecord.collections.map { String($0.rawValue) }.joined(separator: ", ")
        let lists = "document IN (SELECT id FROM document WHERE shelved)"
        let found = try rows(
            """
            SELECT document, id FROM candidate WHERE \(lists)
            UNION SELECT document, id FROM entry INDEXED BY entryToCarry
                WHERE needsCarrying AND \(lists)
            UNION SELECT document, id FROM entry AS record
                WHERE \(lists) AND collection IN (\(records)) AND EXISTS (
                    SELECT 1 FROM entry WHERE document = record.document AND id = record.id
                        AND collection = \(DocumentCollection.items.rawValue))
            ORDER BY document, id
            """, []
        ) { ItemAddress(try $0.identifier("document"), try $0.identifier("id")) }
        if !found.isEmpty { try run("DELETE FROM candidate WHERE \(lists)") }
        return found
    }
}
