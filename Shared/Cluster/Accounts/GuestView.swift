internal import ItemRules
package import ListCRDT
internal import PlainText

/// What a guest gets of a list: nothing that had left it before their link was made.
///
/// A list's present state tells of its past in five places:
///
/// | Place | A guest gets |
/// |---|---|
/// | items that have left | those that have left since the link; see `GuestView+LeftItems.swift` |
/// | their records, from releases up to 0.6.0 | those made since the link |
/// | products | those of the items that they may see; see `ListedThings` |
/// | a value that has lost against a concurrent one | the winning value in its place |
/// | the task that a CalDAV client has sent | none, once its name or note is overwritten |
///
/// “Since the link” compares stamps. A link is stamped later than everything on its list, so a
/// device whose clock is ahead does not move an old record past it.
///
/// What is left out is told as loose dots, like operations that were removed. So the guest's
/// context equals the server's, and their device does not ask again. For the same reason such a
/// copy must never be merged into a full one: it would delete what it lacks.
///
/// A guest always gets the versions that they made themselves. Their device looks for these after
/// a lost response.
package struct GuestView: Sendable {
    package let linkKey: EntryKey
    /// When the link was made, by the server's clock.
    package let linkMilliseconds: UInt64
    let user: UserID
    let linkStamp: Stamp

    /// Nil for somebody who may read the list's past.
    ///
    /// - Parameter list: at least its members.
    package init?(of user: UserID, guest: Guest?, in list: Document) {
        guard let guest, !Party(list.role(of: user, guest: guest), isGuest: true).may(.readPast)
        else { return nil }
        self.init(of: user, guest: guest, link: list.entries[EntryKey(.members, guest.link)])
    }

    /// - Parameter link: nil if it has just been revoked. Everything then counts as older.
    init(of user: UserID, guest: Guest, link: Entry?) {
        let fields = link?.shown
        self.user = user
        linkKey = EntryKey(.members, guest.link)
        linkMilliseconds =
            fields?[.createdMilliseconds]?.integer.map { UInt64(clamping: $0) } ?? .max
        linkStamp =
            fields?.register(.linkRole)?.stamp ?? Stamp(time: .max, replica: ReplicaID(rawValue: 0))
    }

    /// The dots of the product versions that the guest does not get.
    package func hiddenProducts(of list: Document) -> Context {
        let products = list.entries[list.entries.range(of: .products)]
        guard !products.isEmpty else { return Context() }
        let things = listedThings(list.stored.map { ($0.key, $0.value.versions) })
        let hidden = products.flatMap { key, entry in
            entry.versions.filter { !shows($0, at: key, things) }
        }
        return Context(hidden.map(\.dot))
    }

    /// - Parameter delta: has only current versions. If it has others' products, it is the whole list.
    func filtering(_ delta: Delta) -> Delta {
        let things =
            delta.touches(.products)
            ? listedThings(delta.entries.map { ($0.key, $0.value.versions) }) : ListedThings()
        let entries = delta.entries.map { key, change in
            if change.isOfLeftItem(at: key) {
                let versions = versions(ofLeftItem: change)
                return (
                    key,
                    EntryDelta(covered: Context(), replaced: change.replaced, versions: versions)
                )
            }
            if shows(change, at: key, things) { return (key, redacting(change)) }
            let versions = change.versions.filter { shows($0, at: key, things) }
            return (key, EntryDelta(covered: Context(), versions: versions))
        }
        return Delta(kind: delta.kind, entries: entries, loose: delta.context)
    }

    /// Nil if the guest gets all of a live change as it is. Whether they get a product depends on
    /// the whole list, so its dot is left out too. Their device then sees the gap, and syncs.
    func filtering(live delta: Delta) -> Delta? {
        let shown = delta.entries.filter { shows($0.value, at: $0.key, ListedThings()) }
        let entries = shown.map { key, change in
            let passed = change.isOfLeftItem(at: key) ? live(ofLeftItem: change) : redacting(change)
            return (key: key, value: passed)
        }
        if entries.elementsEqual(delta.entries, by: ==) { return nil }
        return Delta(kind: delta.kind, entries: entries, loose: delta.loose)
    }

    // MARK: Entries

    /// The id of a product is a hash of its name, so even its removal would tell of it.
    private func shows(_ change: EntryDelta, at key: EntryKey, _ things: ListedThings) -> Bool {
        if key.collection == .products, change.versions.isEmpty { return change.isMade(by: user) }
        return change.versions.allSatisfy { shows($0, at: key, things) }
    }

    private func shows(_ version: Version, at key: EntryKey, _ things: ListedThings) -> Bool {
        if version.dot.replica.belongs(to: user) { return true }
        switch key.collection {
        case .head, .members, .items, .shops: return true
        case .retired, .moved: return version.fields.latestStamp ?? .zero > linkStamp
        case .products:
            guard let name = version.fields[.name]?.text else { return false }
            let thing = Sameness.thing(Text(name))
            let isNew = version.fields.registers.allSatisfy { $0.content.stamp > linkStamp }
            return things.before.contains(thing) || isNew && things.since.contains(thing)
        default: return false
        }
    }

    // MARK: Products

    /// The things that are on the list, or were cleared from it since the link.
    ///
    /// A thing that was added since the link brings only a product that is as new. Otherwise a guest
    /// could add “pregnancy test” to learn whether it was ever bought, and read its note.
    private struct ListedThings {
        var before: Set<Text> = []
        var since: Set<Text> = []
    }

    private func listedThings(_ entries: [(key: EntryKey, versions: [Version])]) -> ListedThings {
        var things = ListedThings()
        for (key, versions) in entries where [.items, .retired].contains(key.collection) {
            let entry = Entry(versions: versions.filter { shows($0, at: key, ListedThings()) })
            let fields = entry.shown
            let isHere = key.collection == .retired || entry.isListed
            guard isHere || fields[.checked]?.truth == true && hasLeftSinceLink(entry),
                let name = fields.register(.name)
            else { continue }
            let thing = Wish(ItemView(key.id, entry)).draft.thing
            if name.stamp > linkStamp {
                things.since.insert(thing)
            } else {
                things.before.insert(thing)
            }
        }
        // An item that is listed under an alias has the product to which that leads.
        for (key, versions) in entries where key.collection == .products {
            guard let alias = Product(key.id, Entry(versions: versions)),
                let target = alias.mergedInto,
                things.before.contains(Sameness.thing(Text(alias.details.name)))
            else { continue }
            things.before.insert(Sameness.thing(Text(target)))
        }
        return things
    }

    // MARK: Overwritten values

    private func redacting(_ change: EntryDelta) -> EntryDelta {
        let hasSentTask = change.versions.contains { $0.fields[.calendarState] != nil }
        guard hasSentTask || change.versions.count > 1, !change.isMade(by: user) else {
            return change
        }
        let shown = Entry(versions: change.versions).shown
        var versions = change.versions.map { replacingLosers(in: $0, by: shown) }
        // The rules for amounts may read a name that has lost.
        if Entry(versions: versions).shown != shown { versions = change.versions }
        return EntryDelta(
            covered: change.covered, replaced: change.replaced,
            versions: versions.map { droppingOutdatedTask(in: $0, shown: shown) })
    }

    private func replacingLosers(in version: Version, by shown: Fields) -> Version {
        guard !version.dot.replica.belongs(to: user) else { return version }
        var fields = version.fields
        for field in [Field.name, .note, .category, .photo] {
            guard let own = fields.register(field), let winner = shown.register(field),
                own.stamp < winner.stamp, winner.stamp < linkStamp
            else { continue }
            fields.apply(.set(field, winner.value), stamp: winner.stamp)
        }
        return Version(dot: version.dot, fields: fields)
    }

    /// If the guest then edits the item, task apps get it made from its fields, with its alarms.
    private func droppingOutdatedTask(in version: Version, shown: Fields) -> Version {
        let overwritten =
            [Field.name, .note].compactMap { shown.register($0)?.stamp }.max() ?? .zero
        var fields = version.fields
        for field in Field.calendarText {
            guard let text = fields.register(field), text.stamp < min(overwritten, linkStamp)
            else { continue }
            fields.apply(.set(field, .null), stamp: overwritten)
        }
        return Version(dot: version.dot, fields: fields)
    }
}

extension EntryDelta {
    func isMade(by user: UserID) -> Bool {
        !covered.isEmpty && covered.ranges.allSatisfy { $0.replica.belongs(to: user) }
    }
}

extension Document {
    /// The list as if the versions with these dots had been removed.
    package func without(_ dots: Context) -> Document {
        var rest = self
        rest.merge(Delta(kind: kind, entries: [], loose: dots))
        return rest
    }
}
