package import ListCRDT
internal import GRDB
internal import NIOHTTP1
internal import ReplicaCore

extension ReplicaStore {
    /// Has the server delete a list that it has in the trash.
    package func deleteForGood(_ list: DocumentID) async throws -> FarewellAnswer {
        try await ask(.DELETE, "/v1/trash/\(list.hex)")
    }

    /// Removes this device's copy of a list that the server refuses, with the changes that wait.
    package func discardCopy(of list: DocumentID) async throws {
        try await edit { writer in
            try writer.db.run("DELETE FROM operation WHERE document = ?", [list.blob])
            try writer.replace(list, by: Document(kind: .list))
            try writer.change(list) { $0.acknowledged = Context() }
        }
    }
}
