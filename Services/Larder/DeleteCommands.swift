import ArgumentParser
import ListCRDT
import ReplicaStore
import SyncProtocol

struct DeleteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete a list that is in the trash for good.",
        discussion: """
            For owners. It asks first, and needs the server. Of a list that is no longer shared with you, it removes this \
            device's copy and the changes that wait.
            """)
    @OptionGroup var options: DeletionOptions
    @Argument(help: "The list.") var list: String

    func run() async throws {
        let store = try await options.openSynced()
        let id = try await store.list(named: list, to: .deleteForGood, exactly: false)
        let found = try await store.lists().first { $0.id == id }
        if let found, found.trouble == .forbidden {
            return try await options.discard(found, in: store)
        }
        guard let found, found.trashed else {
            throw DeviceError.refused(
                "not_in_trash", "This list is not in the trash. First: larder trash \(id.hex)")
        }
        try await options.delete([found], in: store)
    }
}

struct EmptyTrashCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "empty-trash",
        abstract: "Delete all lists in the trash for good of which you are an owner.",
        discussion: "It asks first, and needs the server.")
    @OptionGroup var options: DeletionOptions

    func run() async throws {
        let store = try await options.openSynced()
        let lists = try await store.lists().filter {
            $0.trashed && $0.role == .owner && $0.trouble == nil
        }
        try await options.delete(lists, in: store)
    }
}

struct DeletionOptions: ParsableArguments {
    @OptionGroup var device: DeviceOptions
    @Flag(help: "Do not ask.") var yes = false

    private struct Report: Encodable {
        var lists: [String]
        /// Absent if the server has deleted nothing.
        var goneAt: JSONTime?
    }

    /// The server has to know what this device has put into the trash, and the device what others have
    /// taken out.
    fileprivate func openSynced() async throws -> ReplicaStore {
        let store = try await device.open()
        guard let failure = try await store.sync(.everything, patience: .zero).outcome.words else {
            return store
        }
        // The edits of a list that the server refuses would wait for ever.
        let waiting = try await store.lists().filter { $0.pending > 0 }
        guard !waiting.isEmpty, waiting.allSatisfy({ $0.trouble != nil }) else {
            throw DeviceError.tryAgain("not_synced", "Nothing was deleted. \(failure)")
        }
        return store
    }

    /// Deletes them one by one, so that no list goes that the question has not named.
    fileprivate func delete(_ lists: [ListSummary], in store: ReplicaStore) async throws {
        let names = lists.map { "“\($0.name.visible)”" }.joined(separator: ", ")
        if !lists.isEmpty { try confirm("This deletes \(names) for all members.") }
        var farewell: FarewellAnswer?
        for list in lists {
            farewell = try await store.deleteForGood(list.id)
            try await store.discardCopy(of: list.id)
        }
        _ = try await store.sync(.only([Shelf.document(of: store.user)]), patience: .zero)
        try device.write(
            Report(lists: lists.map(\.id.hex), goneAt: farewell?.goneAt),
            farewell.map { "Deleted for good: \(names). \($0.words)" }
                ?? "The trash has no list of yours.")
    }

    fileprivate func discard(_ list: ListSummary, in store: ReplicaStore) async throws {
        let changes = counted(try await store.pendingChanges(of: list.id).count, "unsent change")
        let copy = "this device's copy of “\(list.name.visible)”, with \(changes)"
        try confirm("The list is no longer shared with you. This removes \(copy).")
        try await store.discardCopy(of: list.id)
        try device.write(Report(lists: [list.id.hex]), "Removed \(copy).")
    }

    private func confirm(_ consequence: String) throws {
        let warning = "\(consequence) Nobody can undo that."
        if yes || Terminal.canAsk && Terminal.asks("\(warning) Go on?") { return }
        throw DeviceError(
            .usage, "not_confirmed",
            Terminal.canAsk ? "Nothing was deleted." : "\(warning) To do it, add --yes.")
    }
}
