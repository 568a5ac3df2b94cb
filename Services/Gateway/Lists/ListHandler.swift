internal import Accounts
package import GatewayDocuments
package import GatewayHTTP
package import ListCRDT
package import Ring

/// What the routes for a single list share: reading, editing and joining it.
package struct ListHandler: Sendable {
    package let library: Library
    package let shelves: ShelfKeeper
    let keyed: KeyedRequests
    /// Where people reach the gateway. Links begin with it. A function, because it may be known
    /// only after the server has started.
    package let address: PublicAddress

    package init(
        library: Library, shelves: ShelfKeeper, keyed: KeyedRequests, address: PublicAddress
    ) {
        self.library = library
        self.shelves = shelves
        self.keyed = keyed
        self.address = address
    }

    func answer(_ list: DocumentID, for caller: Caller, today: String? = nil) async throws
        -> ListAnswer
    {
        let day = try caller.today(today, at: library.now())
        let reading = try await library.whole(list, trace: caller.trace)
        return ListAnswer(
            list, reading, role: try Require.role(of: caller, in: reading), today: day)
    }

    package func edit(
        _ list: DocumentID, at key: EntryKey, reading what: ReadPayload.What = .access,
        by caller: Caller,
        _ change: (inout DocumentEdit) throws -> Void
    ) async throws -> DocumentReading {
        try await library.edit(list, at: key, reading: what, by: caller, change)
    }

    /// Makes the caller a member, with the role that is offered. Never lowers one that they have.
    ///
    /// - Parameter guest: who the caller was until they logged in.
    package func join(
        _ list: DocumentID, as caller: Caller, formerly guest: UserID? = nil,
        offered: (DocumentEdit) throws -> Role
    ) async throws -> ListAnswer {
        let key = EntryKey(.members, caller.user)
        _ = try await edit(list, at: key, by: caller) { edit in
            let role = try offered(edit)
            if role.rawValue < edit.document.role(of: caller)?.rawValue ?? .max {
                edit.change(
                    key,
                    [.set(.role, .int(role.rawValue)), .set(.memberName, .string(caller.username))])
            }
            if let guest { edit.noteFormerGuest(guest, of: caller.user) }
        }
        try await shelves.keep(caller.user, list, username: caller.username, by: caller)
        return try await answer(list, for: caller)
    }

}
