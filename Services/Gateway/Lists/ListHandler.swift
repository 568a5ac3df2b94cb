internal import Accounts
internal import Foundation
internal import ListCRDT
internal import Ring

/// What the routes for a single list share: checks that the list exists and that the person has the
/// necessary role.
struct ListHandler: Sendable {
    let library: Library
    let shelves: ShelfKeeper
    let keyed: KeyedRequests
    /// Where people reach the gateway. Links begin with it. A function, because it may be known
    /// only after the server has started.
    let address: PublicAddress

    /// The caller's role in the list. Throws if there is no such list or it is not shared with
    /// them.
    static func role(of caller: Caller, in reading: DocumentReading) throws -> Role {
        guard reading.exists else { throw APIError(.listNotFound, "There is no such list.") }
        guard let role = reading.document.role(of: caller) else {
            throw APIError(.forbidden, "This list is not shared with you.")
        }
        return role
    }

    @discardableResult
    static func editor(_ caller: Caller, in reading: DocumentReading) throws -> Role {
        let role = try role(of: caller, in: reading)
        guard role.canEdit else {
            if caller.guest?.isNamed == false {
                throw APIError(.forbidden, "A guest without a name may only look at the list.")
            }
            throw APIError(
                .forbidden,
                "You may look at this list, but not change it. Its owner can make you an editor.")
        }
        return role
    }

    static func owner(_ caller: Caller, in reading: DocumentReading) throws {
        guard try role(of: caller, in: reading).canManage else {
            throw APIError(.forbidden, "Only an owner of the list may do this.")
        }
    }

    func answer(_ list: DocumentID, for caller: Caller, today: String? = nil) async throws
        -> ListAnswer
    {
        let day = try ItemPlan.day(today, now: library.now())
        let reading = try await library.whole(list, trace: caller.trace)
        return ListAnswer(list, reading, role: try Self.role(of: caller, in: reading), today: day)
    }

    func edit(
        _ list: DocumentID, at key: EntryKey, reading what: ReadPayload.What = .access,
        by caller: Caller,
        _ change: (inout DocumentEdit) throws -> Void
    ) async throws -> DocumentReading {
        try await library.edit(list, at: key, reading: what, by: caller, change)
    }

    /// Makes the caller a member, with the role that is offered. Never lowers one that they have.
    func join(_ list: DocumentID, as caller: Caller, offered: (DocumentEdit) throws -> Role)
        async throws -> ListAnswer
    {
        let key = EntryKey(.members, caller.user)
        _ = try await edit(list, at: key, by: caller) { edit in
            let role = try offered(edit)
            guard role.rawValue < edit.document.role(of: caller)?.rawValue ?? .max else { return }
            edit.change(
                key,
                [.set(.role, .int(role.rawValue)), .set(.memberName, .string(caller.username))])
        }
        try await shelves.keep(caller.user, list, username: caller.username, by: caller)
        return try await answer(list, for: caller)
    }

    /// Checks a name that a person entered, and removes white space around it.
    static func name(_ text: String, of what: String) throws -> Value {
        let trimmed = text.trimmingCharacters(in: .whitespacesAndNewlines)
        guard !trimmed.isEmpty else {
            throw APIError(.invalidField, "The field `name` is empty: \(what) needs a name.")
        }
        return .string(trimmed)
    }
}

extension Identifier {
    /// A random id, from the system's secure source. Ids that are reserved for accounts and shelves
    /// are left out.
    static func random() -> Identifier {
        while true {
            let id = Identifier(high: .random(in: .min ... .max), low: .random(in: .min ... .max))
            if !id.isDerived { return id }
        }
    }
}
