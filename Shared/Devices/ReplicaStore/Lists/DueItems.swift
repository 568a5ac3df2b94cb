internal import GRDB
package import ItemRules
package import ListCRDT

/// An open item whose date has come, and the list that it is on.
package struct DueItem: Sendable {
    package let list: DocumentID
    package let listName: String
    package let item: ItemRow
    package let date: CivilDate
    /// The user names of the members who are to do it.
    package let assignees: [String]
}

extension ReplicaStore {
    /// What is due until `day`, the oldest first. Leaves out lists in the trash and in the archive,
    /// and templates.
    package func dueItems(until day: CivilDate) async throws -> [DueItem] {
        let user = user
        return try await read { db in
            let shelf = try DocumentRow.load(db, Shelf.document(of: user)).map(db.view)
            let rows = try db.rows(
                """
                SELECT * FROM document WHERE \(Database.shownLists)
                ORDER BY name COLLATE NOCASE, id
                """)
            let due = try rows.flatMap { row -> [DueItem] in
                let document = try DocumentRow(row)
                let place = shelf?.entries[EntryKey(.items, document.id)]?.shown
                let list = try db.view(of: document).list
                return Agenda.includes(list, place: place)
                    ? list.due(until: day, in: document.id) : []
            }
            // Sorting keeps the order of the lists among the items of one day.
            return due.sorted {
                ($0.date, $0.item.details.time?.minutes ?? .max) < (
                    $1.date, $1.item.details.time?.minutes ?? .max
                )
            }
        }
    }
}

extension ListView {
    fileprivate func due(until day: CivilDate, in list: DocumentID) -> [DueItem] {
        rows.compactMap { item in
            guard let date = Agenda.date(of: item.details), date <= day else {
                return nil
            }
            return DueItem(
                list: list, listName: name, item: item, date: date,
                assignees: item.details.responsible(on: day).compactMap(self.name))
        }
    }
}
