extension EntryTable {
    /// An entry that has changed is both gone and come. Entries that two copies of a document share
    /// are not read.
    package func changes(to new: EntryTable, in collection: DocumentCollection)
        -> (gone: [EntryID], come: [EntryID])
    {
        let (oldKeys, oldValues, newKeys, newValues) = (keys, values, new.keys, new.values)
        var (gone, come) = ([EntryID](), [EntryID]())
        let olds = range(of: collection)
        var old = olds.lowerBound
        for index in new.range(of: collection) {
            let id = newKeys[index].id
            while old < olds.upperBound, oldKeys[old].id < id {
                gone.append(oldKeys[old].id)
                old += 1
            }
            if old < olds.upperBound, oldKeys[old].id == id {
                defer { old += 1 }
                if oldValues[old].versions == newValues[index].versions { continue }
                gone.append(id)
            }
            come.append(id)
        }
        return (gone + oldKeys[old..<olds.upperBound].map { $0.id }, come)
    }

}
