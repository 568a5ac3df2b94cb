package import ListCRDT
package import Ring

/// How gateways and bridges get what they send to a guest's device.
extension GuestView {
    /// Reads what a copy with the context `since` lacks, as far as its holder may have it.
    ///
    /// Shards answer from their log, and a device can claim any context. With one that lacks only
    /// the addition of an item, it would get that item although it was removed long ago. So a guest
    /// gets operations from the log only if their versions are still current, and otherwise the
    /// difference to the whole list.
    package static func readMissing(
        since: Context, for user: UserID, guest: Guest?,
        from read: (ReadPayload.What) async -> ReadResult
    ) async -> ReadResult {
        var result = await read(.missing(since: since))
        guard let guest, result.status == .found, let delta = result.delta else { return result }
        func view(_ members: Delta?) -> GuestView {
            let link = members?[EntryKey(.members, guest.link)]
            return GuestView(
                of: user, guest: guest, link: link.map { Entry(versions: $0.versions) })
        }
        if since.isEmpty || result.context.isSubset(of: delta.context) {
            result.delta = view(delta).filtering(delta)
            return result
        }

        let ofOthers = delta.entries.filter { !$0.value.isMade(by: user) }
        let written = ofOthers.filter { !$0.value.versions.isEmpty }
        let hasProducts = ofOthers.contains { $0.key.collection == .products }
        if !hasProducts, written.count <= ReadPayload.entriesMax {
            if written.isEmpty { return result }
            let current = await read(.entries(written.map(\.key)))
            guard current.status == .found else { return current }
            if written.allSatisfy({ current.delta?[$0.key]?.versions == $0.value.versions }) {
                result.delta = view(current.delta).filtering(delta)
                return result
            }
        }

        result = await read(.whole)
        guard let whole = result.delta else { return result }
        var copy = Document(kind: whole.kind)
        copy.merge(view(whole).filtering(whole))
        result.delta = copy.delta(since: since)
        return result
    }

    /// What a guest gets of a live change.
    package enum Passing: Sendable {
        case all
        case part(LiveChange)
        case nothing
    }

    package func passing(_ change: LiveChange) -> Passing {
        // A change may have waited in a queue since before the link was made.
        guard change.atMilliseconds > linkMilliseconds else { return .nothing }
        guard let delta = filtering(live: change.delta) else { return .all }
        if delta.isEmpty { return .nothing }
        var part = change
        part.delta = delta
        part.dots = delta.context
        return .part(part)
    }
}
