internal import GRDB
package import ListCRDT

/// Where a list is that is not in everyday use.
package enum ListPlace: Sendable {
    case trash, template, archive

    /// Ends the sentence “This list is …”.
    package var words: String {
        switch self {
        case .trash: "in the trash"
        case .template: "a template"
        case .archive: "archived"
        }
    }
}

extension ReplicaStore {
    package func place(of list: DocumentID) async throws -> ListPlace? {
        try await read { db in try db.place(of: list) }
    }
}

extension Database {
    func place(of list: DocumentID) throws -> ListPlace? {
        if try DocumentRow.load(self, list)?.trashed == true { return .trash }
        let shelf = Shelf.document(of: try DeviceRow.load(self).user)
        let shelved = try EntryRow.load(self, shelf, EntryKey(.items, list))?.shown
        if shelved?[.template]?.truth == true { return .template }
        return shelved?[.archived]?.truth == true ? .archive : nil
    }
}
