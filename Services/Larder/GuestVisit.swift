import Foundation
import ListCRDT
import ReplicaStore

/// How a data folder comes to use a list by its link, and passes it on to an account.
struct GuestVisit {
    let folder: DataFolder

    private func current() async throws -> ReplicaStore? {
        folder.currentUser == nil ? nil : try await ReplicaStore.current(in: folder)
    }

    /// Joins with the account that is logged in, or else as a guest.
    func follow(_ link: ServerLink, name: String?) async throws -> (ReplicaStore, DocumentID) {
        let store = try await current()
        let known = try await store?.gateway().server
        let server = link.server ?? known ?? EntryOptions.usualServer
        let pass = try await store?.guestPass()
        if let store, pass == nil { return (store, try await join(link, as: store, at: server)) }
        // The pass goes only to the server that has issued it.
        let earlier = known == GatewayClient(server: server).server ? pass : nil
        let found = try await SignIn.visit(link.token, at: server, after: earlier)
        if let store {
            if found.user?.id == store.user.hex {
                let visit =
                    name == nil
                    ? found
                    : try await SignIn.visit(link.token, at: server, after: earlier, name: name)
                return try await SignIn.enter(folder, server: server, as: visit)
            }
            try await deliver(store)
        }
        let visit = try await SignIn.visit(link.token, at: server, name: name ?? Self.askedName())
        return try await SignIn.enter(folder, server: server, as: visit)
    }

    private func join(_ link: ServerLink, as store: ReplicaStore, at server: String) async throws
        -> DocumentID
    {
        let own = try await store.gateway().server
        // One server may have several addresses, so the account's own is asked in any case.
        do { return try await store.join(byLink: link.token) } catch let error as DeviceError
            where error.code == "link_not_found" && GatewayClient(server: server).server != own
        {
            throw DeviceError.refused(
                error.code,
                "You are logged in at \(own), which does not know this link. To be a guest at \(server), choose another folder with --data."
            )
        }
    }

    private static func askedName() -> String {
        guard isatty(STDIN_FILENO) == 1 else { return "Somebody" }
        Terminal.err("What should the others call you?")
        return readLine().flatMap { $0.isEmpty ? nil : $0 } ?? "Somebody"
    }

    /// The server of the folder's current account, if that is a guest.
    func server() async throws -> String? {
        guard let store = try await current(), try await store.guestPass() != nil else {
            return nil
        }
        return try await store.gateway().server
    }

    /// If the folder's current account is a guest of this server, sends their edits, and returns the
    /// token with which an account can take the list over.
    func handOver(at server: String) async throws -> String? {
        guard let store = try await current(), let pass = try await store.guestPass() else {
            return nil
        }
        try await deliver(store)
        return try await store.gateway().server == GatewayClient(server: server).server ? pass : nil
    }

    /// Gives an account the list that its person had as a guest.
    func takeOver(_ pass: String, as store: ReplicaStore) async throws {
        do { _ = try await store.join(byLink: pass) } catch let error as DeviceError
            where error.code.hasPrefix("link")
        {
            Terminal.err("The link to the list that you had as a guest no longer works.")
        }
    }

    /// Nothing leads back to a guest who is not the current account, so nothing may wait there.
    func deliver(_ guest: ReplicaStore) async throws {
        guard try await guest.pendingCount() > 0 else { return }
        let report = try await guest.sync(.pending, patience: .seconds(3), limit: .seconds(15))
        guard try await guest.pendingCount() > 0 else { return }
        throw DeviceError.refused(
            "unsent_edits",
            "Your edits as a guest have not reached the server. \(report.outcome.words ?? "") A new link to the list sends them. To go on without them, copy them with larder export, then: larder logout --discard"
        )
    }
}
