public import Foundation
internal import ItemRules
internal import ListCRDT
package import ReplicaStore

/// One account's lists on this device, in a folder.
///
/// Reading and editing never use the network. An edit is on disk when its call returns, and
/// ``sync(patience:)`` brings it to the server. Tasks and processes may share a folder.
public struct LarderStore: Sendable {
    let replica: ReplicaStore
    let history = UndoHistory()

    package init(replica: ReplicaStore) { self.replica = replica }

    /// The name of the account.
    public var username: String { replica.username }

    /// Opens the account that last logged in with this folder, without the network.
    public static func open(in folder: URL) async throws(LarderError) -> LarderStore {
        try await LarderError.catching {
            LarderStore(replica: try await ReplicaStore.current(in: DataFolder(folder)))
        }
    }

    /// Logs in and syncs. The folder is made if need be, and keeps the session but no password.
    public static func logIn(to server: URL, username: String, password: String, in folder: URL)
        async throws(LarderError) -> LarderStore
    {
        try await synced {
            try await SignIn.enter(
                DataFolder(folder), server: server.absoluteString, username: username,
                password: password, registering: false)
        }
    }

    /// Logs in with a personal token and syncs. The folder is made if need be, and keeps the token.
    public static func logIn(to server: URL, token: String, in folder: URL)
        async throws(LarderError) -> LarderStore
    {
        try await synced {
            try await SignIn.enter(
                DataFolder(folder), server: server.absoluteString,
                token: token.trimmingCharacters(in: .whitespacesAndNewlines))
        }
    }

    private static func synced(_ enter: () async throws -> ReplicaStore) async throws(LarderError)
        -> LarderStore
    {
        let store = LarderStore(replica: try await LarderError.catching(enter))
        try await store.sync()
        return store
    }

    /// All lists, also those in the trash, sorted by name.
    public func lists() async throws(LarderError) -> [List] {
        try await LarderError.catching { try await replica.lists().map(List.init) }
    }

    /// Finds a list by its name or id, or by the beginning of either, as the command line does.
    public func list(named name: String) async throws(LarderError) -> List.ID {
        try await LarderError.catching { List.ID(try await replica.list(named: name)) }
    }

    /// The rows of a list in its order, open and done.
    public func rows(of list: List.ID) async throws(LarderError) -> [Row] {
        try await LarderError.catching {
            try await document(list).list.rows.map { Row($0, in: list) }
        }
    }

    func document(_ list: List.ID) async throws -> Document {
        guard let document = try await replica.document(list.document), document.kind == .list
        else {
            throw DeviceError.refused("unknown_list", "There is no list \(list) here.")
        }
        return document
    }
}

extension DataFolder {
    fileprivate init(_ folder: URL) throws {
        guard folder.isFileURL else {
            throw DeviceError.refused("data_folder", "\(folder) is not a file URL.")
        }
        try self.init(path: folder.path)
    }
}
