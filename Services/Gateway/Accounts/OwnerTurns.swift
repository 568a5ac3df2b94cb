internal import Accounts
package import GatewayDocuments
package import GatewayHTTP
package import ListCRDT
internal import Ring

extension AccountHandler {
    /// Makes an edit that may take an owner from a list. Owners take turns across all gateways,
    /// because two who leave at once would each count on the other. Others take no turn, so they
    /// cannot keep an owner waiting.
    package func editOwners(
        of list: DocumentID, at key: EntryKey, by caller: Caller,
        _ change: (inout DocumentEdit) throws -> Void
    ) async throws -> DocumentReading {
        let before = try await library.read(list, .list, .access, trace: caller.trace)
        let isOwner = before.document.role(of: caller.user) == .owner
        // A list's id has the form of a name.
        return try await inTurn(isOwner ? [try Username(list.hex)] : []) {
            try await library.edit(list, at: key, reading: .access, by: caller) { edit in
                guard isOwner || edit.document.role(of: caller.user) != .owner else {
                    throw APIError(.busy, "Your role has just changed. Try again.")
                }
                try change(&edit)
            }
        }
    }
}
