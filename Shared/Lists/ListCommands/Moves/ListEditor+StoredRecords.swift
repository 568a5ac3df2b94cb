internal import ItemRules
internal import ListCRDT
internal import ReplicaCore

/// Late edits of items that a release up to 0.6.0 has deleted. See `StoredRecord`.
extension ListEditor {
    func hasStoredRecord(_ address: ItemAddress) -> Bool {
        StoredRecord.collections.contains {
            store.entry(EntryKey($0, address.id), in: address.list) != nil
        }
    }

    /// Puts what the records say into the item's own fields, and deletes them.
    func mergeStoredRecords(of address: ItemAddress) {
        let list = address.list
        for collection in StoredRecord.collections {
            let key = EntryKey(collection, address.id)
            guard let record = StoredRecord(store.entry(key, in: list), in: collection),
                let entry = store.entry(address.key, in: list)
            else { continue }
            let isOutdated = record.isOutdated(by: entry)
            let canFollow = isOutdated || record.movedTo.map { canCarry(address, to: $0) } ?? true
            // After a missed live update, a version that it has replaced looks like a late edit.
            guard isRepairable(list), entry.replaced.isEmpty, canFollow else {
                postpone(address)
                continue
            }
            let step = undoStep
            if !isOutdated {
                if let change = record.change(of: entry) { upkeep([change], of: address) }
                if case .takenOff = record { takeOffRecipe([ShownRow([address.id])], from: list) }
            }
            write(.remove, to: key, in: list)
            undoStep = step
        }
    }
}
