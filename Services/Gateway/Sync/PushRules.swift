internal import Accounts
internal import GatewayDocuments
package import GatewayHTTP
package import ListCRDT
package import Ring
package import SyncProtocol

/// Whether a push may be written.
package enum PushVerdict: Hashable, Sendable {
    case allowed
    case refused(SyncStatus, String)
    /// The push replaces operations of others that are not known to be durable. The document has to
    /// be read again, and if they are still unknown, the push is invalid. Otherwise anyone could
    /// suppress operations that others have yet to make.
    case unknownDots
}

package struct PushRules: Sendable {
    package let caller: Caller
    package let replica: ReplicaID
    package let now: UInt64
    /// The time of the document's latest stamp, if it was looked up. It is in the future if a
    /// server's clock was wrong. Edits must be stamped later, and are not to blame for that.
    var latestMilliseconds: UInt64 = 0

    package init(caller: Caller, replica: ReplicaID, now: UInt64) {
        self.caller = caller
        self.replica = replica
        self.now = now
    }

    /// Judges a push. Pure: everything that the verdict depends on is passed in.
    ///
    /// - Parameter access: the access to this document. If it is a shelf (a person's list of
    ///   lists), the caller has made sure that it is their own.
    package func judge(_ delta: Delta, to document: DocumentID, against access: Access)
        -> PushVerdict
    {
        if caller.isReadOnly { return .refused(.forbidden, "the token may only read") }
        if delta.kind == .list, !access.exists {
            guard caller.guest == nil, founds(delta) else {
                return .refused(.gone, "there is no such list")
            }
            guard !document.isDerived else {
                return .refused(.invalid, "an account or a shelf belongs there")
            }
            guard document.mayBeFounded(by: caller.user) else {
                return .refused(.gone, "somebody else has founded this list")
            }
        } else if delta.kind == .list, !may(delta, access.document) {
            return .refused(.forbidden, "the role does not allow it")
        }
        guard replica.belongs(to: caller.user) else {
            return .refused(.staleReplica, "its replica is another's")
        }
        do { try delta.checkPush(from: replica) } catch { return .refused(.invalid, "\(error)") }
        guard isHeadLight(delta, access) else { return .refused(.invalid, "its head is too large") }
        guard caller.guest == nil || keepsContextShort(delta, access) else {
            return .refused(.invalid, "too many devices have written to the list")
        }
        if let stamp = delta.latestStamp, isAhead(stamp) {
            return .refused(.clockAhead, "stamped \(stamp.milliseconds - now) ms ahead")
        }
        let foreign = delta.foreignDots(of: replica)
        guard foreign.isEmpty || foreign.isSubset(of: access.context) else { return .unknownDots }
        return .allowed
    }

    func isAhead(_ stamp: Stamp) -> Bool {
        let limit = now + GatewayLimits.stampAheadMillisecondsMax
        return stamp.milliseconds > (latestMilliseconds > limit ? latestMilliseconds + 1 : limit)
    }

    private func keepsContextShort(_ delta: Delta, _ access: Access) -> Bool {
        access.context.union(delta.context).rangeCount
            <= max(GatewayLimits.guestRangesMax, access.context.rangeCount)
    }

    private func isHeadLight(_ delta: Delta, _ access: Access) -> Bool {
        guard let change = delta[.head] else { return true }
        let before = access.document.entries[.head] ?? Entry()
        var after = before
        after.merge(change, seen: access.context)
        return after.weight <= max(GatewayLimits.headWeightMax, before.weight)
    }

    /// Whether the push creates a list. It has to bring the list's head and exactly one member: the
    /// sender, as owner, under their own user name.
    private func founds(_ delta: Delta) -> Bool {
        guard delta[.head]?.versions.isEmpty == false else { return false }
        let members = delta.entries.filter { $0.key.collection == .members }
        guard members.count == 1, let owner = members.first, owner.key.id == caller.user else {
            return false
        }
        return !owner.value.versions.isEmpty
            && owner.value.versions.allSatisfy {
                $0.fields[.role] == .int(Role.owner.rawValue)
                    && $0.fields[.memberName] == .string(caller.username)
            }
    }

    private func may(_ delta: Delta, _ document: Document) -> Bool {
        let party = document.party(of: caller)
        return party.may(.read)
            && delta.entries.allSatisfy { key, change in
                AccessRules.may(party, change, at: key, was: document.entries[key])
            }
    }
}
