internal import Accounts
internal import GatewayDocuments
internal import GatewayHTTP
package import ListCRDT
package import Ring
internal import SyncProtocol

/// What a device may return of a document that the servers have lost, as a whole or in part.
///
/// Whether the servers take anything back is decided by the shards: only those do that were
/// restored to an older state. These rules say from whom.
///
/// - From an owner, everything.
/// - From an editor, everything too, unless somebody changed the members or the trash since the
///   backup, or edited through the HTTP API. Then an owner's device has to come first. Taking only
///   the items would be no help: what was removed or replaced comes without saying where, and the
///   list would take the rest for seen.
/// - From viewers, guests and all others, nothing.
///
/// The role is that which the restored list gives. So who has joined since the backup waits for an
/// owner's device. A list that is lost as a whole comes back from the person who founded it, whom
/// its id names.
extension PushRules {
    /// - Parameter access: the access to this document. If it is a shelf, the caller has made sure
    ///   that it is their own.
    package func judgeReturn(_ state: Delta, to document: DocumentID, against access: Access)
        -> PushVerdict
    {
        guard mayReturn(state, to: document, access) else {
            return .refused(
                access.exists ? .forbidden : .gone, "somebody else has to return it")
        }
        do { try state.checkFields() } catch { return .refused(.invalid, "\(error)") }
        if let stamp = state.latestStamp, isAhead(stamp) {
            return .refused(.clockAhead, "what it returns is stamped ahead")
        }
        // Nobody can tell whether these operations were ever made. A document takes what it knows for
        // seen, so high counters could keep out what a replica has yet to do.
        let isNear = state.context.ranges.allSatisfy { replica, range in
            range.upperBound
                <= access.context.highest(of: replica) + GatewayLimits.returnedOperationsMax
        }
        guard isNear else { return .refused(.invalid, "it returns too many operations") }
        return .allowed
    }

    private func mayReturn(_ state: Delta, to document: DocumentID, _ access: Access) -> Bool {
        if caller.isReadOnly || caller.guest != nil { return false }
        if state.kind != .list { return true }
        // Single edits of a lost list may be there: they were under way when the servers lost it.
        guard !access.document.members.isEmpty else {
            var found = Document(kind: .list)
            found.merge(state)
            let isWhole = state.isEmpty || found.role(of: caller.user)?.canManage == true
            return document.isOfList(by: caller.user) && isWhole
        }
        guard let role = access.document.role(of: caller.user), role.canEdit else { return false }
        return role.canManage || isEditors(state, access)
    }

    /// Whether an editor may have seen all of this happen without an owner. Members are changed by
    /// gateways alone.
    private func isEditors(_ state: Delta, _ access: Access) -> Bool {
        let unknown = state.context.subtracting(access.context)
        guard !unknown.ranges.contains(where: { ReplicaID.ofServers.contains($0.replica.rawValue) })
        else { return false }
        let before = access.document
        var after = before
        after.merge(state)
        guard let head = after.entries[.head] else { return false }
        let change = EntryDelta(covered: Context(), versions: head.versions)
        return AccessRules.changedFields(change, before.entries[.head]).isSubset(of: [.name])
            && after.members == before.members
    }
}

extension Document {
    fileprivate var members: [EntryID: Entry] {
        entries.reduce(into: [:]) { members, entry in
            if entry.key.collection == .members { members[entry.key.id] = entry.value }
        }
    }
}
