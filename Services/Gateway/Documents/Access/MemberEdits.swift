package import Accounts
internal import GatewayHTTP
package import ListCRDT

/// Edits of a list's members, invitations and links that several routes make.
extension DocumentEdit {
    /// Removes a member, with a note that wins over edits that have not seen it. The oldest such
    /// notes make room.
    package mutating func depart(_ member: EntryKey) {
        remove(member)
        let departures = document.entries.filter {
            $0.key.collection == .members && $0.value.shown.isDeparture
        }.sorted { $0.value.shown.latestStamp ?? .zero > $1.value.shown.latestStamp ?? .zero }
        for (key, _) in departures.dropFirst(GatewayLimits.departuresMax - 1) { remove(key) }
        change(member, [.set(.departed, .null)])
    }

    package mutating func endInvitations() {
        let now = now
        for invitation in document.list.invitations where now < invitation.expiresMilliseconds ?? 0
        {
            remove(EntryKey(.members, invitation.id))
        }
    }

    /// Removes links, and all guests who are left without one.
    package mutating func endLinks(where ends: (ListLink) -> Bool) {
        for link in document.links where ends(link) { remove(EntryKey(.members, link.id)) }
        let left = Set(document.links.map(\.id))
        for member in document.list.members where member.link.map(left.contains) == false {
            remove(EntryKey(.members, member.user))
        }
    }

    /// Drops the earliest guests of the busiest link from the members. They lose nothing but their
    /// name in rows, and are entered again at their next refresh.
    package mutating func makeRoomForGuest() {
        var guests = document.list.members.compactMap { member in
            member.link.map { (link: $0, since: document.joined(member.user), user: member.user) }
        }.sorted { ($0.since, $0.user) < ($1.since, $1.user) }
        while guests.count >= GatewayLimits.guestsMax {
            let counts = Dictionary(guests.map { ($0.link, 1) }, uniquingKeysWith: +)
            let most = counts.values.max()
            let first = guests.firstIndex { counts[$0.link] == most } ?? 0
            remove(EntryKey(.members, guests.remove(at: first).user))
        }
    }
}

extension Document {
    /// The time of the oldest stamp that the member still has: their name or role may have changed.
    package func joined(_ user: UserID) -> UInt64 {
        let shown = entries[EntryKey(.members, user)]?.shown
        return [Field.memberName, .role].compactMap { shown?.register($0)?.stamp.time }.min() ?? 0
    }
}
