internal import Accounts
internal import GatewayDocuments
internal import GatewayHTTP
internal import ListCRDT
internal import Ring
internal import Synchronization

/// Decides whose a replica id of version 0.1.0 is. Such an id is random and names no account, so it
/// belongs to the account that used it first.
///
/// Each id has a document of claims in the ring, with the earliest known use by each account. A use
/// is a push, or an operation in the log of a document that is synced under the id. So whoever has
/// read another's id in a shared list, and pushes under it elsewhere before its device is back,
/// loses the id when that device syncs.
final class LegacyReplicas: Sendable {
    private struct Claim {
        let user: UserID
        let atMilliseconds: UInt64
    }

    private struct Log: Hashable {
        let document: DocumentID
        let replica: ReplicaID
    }

    private static let searchedLogsMax = 10_000

    private let library: Library
    /// The logs whose evidence is among the claims already.
    private let searched = Mutex(GenerationCache<Log, Bool>(countMax: searchedLogsMax))

    init(library: Library) {
        self.library = library
    }

    /// Whether the id is the caller's. They get it if it is nobody's yet.
    func acquire(_ replica: ReplicaID, for caller: Caller) async throws -> Bool {
        let claims = try await claims(on: replica, caller)
        if let owner = Self.owner(in: claims) { return owner == caller.user }
        try await record(Claim(user: caller.user, atMilliseconds: library.now()), replica, caller)
        // Another gateway may have recorded a claim meanwhile.
        return Self.owner(in: try await self.claims(on: replica, caller)) == caller.user
    }

    /// Records who first used the id according to the newest operations in a document's log.
    func searchLog(
        of document: DocumentID, _ access: Access, for replica: ReplicaID, _ caller: Caller
    ) async throws {
        let log = Log(document: document, replica: replica)
        guard caller.guest == nil, replica.mayBeLegacy(for: caller.user, in: access),
            access.context.highest(of: replica) > 0,
            searched.withLock({ $0.value(for: log) }) == nil
        else { return }
        let question = ReadPayload(access.document.kind, .history(limit: ReadPayload.historyMax))
        let result = await library.ring.read(document, question, trace: caller.trace)
        guard result.status == .found else { throw APIError.notConfirmed }
        library.rates.charge(
            caller.user, bytes: result.operations.reduce(0) { $0 + $1.encodedDelta.count })
        if let first = result.operations.last(where: { $0.dot.replica == replica }) {
            let claim = Claim(user: first.author, atMilliseconds: first.atMilliseconds)
            try await record(claim, replica, caller)
        }
        searched.withLock { $0.insert(true, for: log) }
    }

    /// Adds a claim, unless its account has an earlier one or the id is of today's form.
    private func record(_ claim: Claim, _ replica: ReplicaID, _ caller: Caller) async throws {
        if try await Directory(library: library).hasOwner(of: replica, askedBy: caller) { return }
        let key = EntryKey(.items, claim.user)
        let time = Int64(clamping: claim.atMilliseconds)
        _ = try await library.edit(
            .replicaClaims(replica), .account, at: key, reading: .whole, by: caller
        ) { edit in
            guard time < Self.firstUse(edit.document.entries[key]) else { return }
            edit.change(key, [.set(.createdMilliseconds, .int(time))])
            library.rates.wrote(edit.delta, by: caller.user, now: edit.now)
        }
    }

    private func claims(on replica: ReplicaID, _ caller: Caller) async throws -> Document {
        try await library.whole(.replicaClaims(replica), .account, trace: caller.trace).document
    }

    private static func owner(in claims: Document) -> UserID? {
        claims.entries.min { (firstUse($0.value), $0.key) < (firstUse($1.value), $1.key) }?.key.id
    }

    private static func firstUse(_ entry: Entry?) -> Int64 {
        entry?.versions.compactMap { $0.fields[.createdMilliseconds]?.integer }.min() ?? .max
    }
}

extension ReplicaID {
    /// Whether the id names neither this user, nor a member of the document, nor a gateway.
    func mayBeLegacy(for user: UserID, in access: Access) -> Bool {
        !belongs(to: user) && !Self.ofServers.contains(rawValue)
            && !access.document.entries.keys.contains {
                $0.collection == .members && belongs(to: $0.id)
            }
    }
}
