internal import Accounts
package import GatewayDocuments
package import GatewayHTTP
package import ListCRDT
internal import Ring

/// The copies of lists that wait for an owner's consent after a restore.
///
/// A return that `ReturnRules` refuses is noted in a document of each of the list's owners, its
/// inbox. When one of them accepts it, the device's next return is taken like an owner's, unless it
/// changes rights in a way that the owner was not shown. The consent ends when the list has the
/// missing operations, when its giver is no longer an owner, or after seven days. Each change of
/// rights is allowed once, so that a holder who is removed afterwards cannot repeat it.
package struct OfferedCopies: Sendable {
    /// What an inbox has of one person's copy of one list.
    struct Record {
        var waiting, accepted: OfferedCopy?
    }

    /// Accepting moves an offer to another entry, so that a concurrent renewal cannot undo it.
    private static let waiting = DocumentCollection.items
    private static let accepted = DocumentCollection.retired
    /// What waits in an inbox from one person, and what may wait there before it takes offers only
    /// from members. Each offer counts as at least `offerBytesMin`. The rest is noted later.
    private static let holderBytesMax = 128 << 10
    private static let inboxBytesMax = 1 << 20
    private static let offerBytesMin = 1 << 10
    /// How long a consent lasts once it has been used.
    private static let laterPartsMilliseconds: UInt64 = 3_600_000

    private let library: Library
    private let documents: UnloggedStore
    let shelves: ShelfKeeper

    package init(library: Library, shelves: ShelfKeeper) {
        self.library = library
        self.shelves = shelves
        documents = UnloggedStore(library: library)
    }

    // MARK: For devices

    /// The inboxes of those who decide about a list: its owners or, if it is lost as a whole, the
    /// founder. If its id names none, anybody could found it anew, so the copy may say who owns it.
    static func inboxes(for id: DocumentID, _ access: Access, copy: Document) -> [DocumentID] {
        let isLost = access.document.members.isEmpty
        if isLost, id.namesSomeFounder { return [.offeredCopies(toFounderOf: id)] }
        let list = access.exists ? access.document : copy
        return list.members.keys.sorted().filter { list.role(of: $0) == .owner }
            .map { .offeredCopies(to: $0) }
    }

    /// - Parameter held: the context of the list.
    func record(of list: DocumentID, by holder: UserID, in inbox: DocumentID, held: Context)
        async throws -> Record
    {
        let id = EntryID.offeredCopy(of: list, by: holder)
        let keys = [EntryKey(Self.waiting, id), EntryKey(Self.accepted, id)]
        let document = try await read(inbox, keys)
        let open = keys.map { key in
            offer(at: key, in: document).flatMap { $0.missing.isSubset(of: held) ? nil : $0 }
        }
        return Record(waiting: open[0], accepted: open[1])
    }

    /// Puts an offer into an inbox, in the place of the holder's earlier one.
    func note(
        _ offer: OfferedCopy, replacing earlier: OfferedCopy?, in inbox: DocumentID, isMember: Bool
    )
        async throws
    {
        var offer = offer
        if let earlier, earlier.effects == offer.effects {
            if earlier.isRecent(now: library.now()) { return }
            offer.id = earlier.id
        }
        let document = try await read(inbox, nil)
        let key = Self.key(Self.waiting, offer)
        guard hasRoom(for: offer, at: key, in: document, isMember: isMember) else { return }
        library.rates.charge(offer.holder, documents: offer.changes.count, bytes: 0)
        let named = await offer.changes.concurrentMap(atOnce: GatewayLimits.readsAtOnceMax) {
            try? await self.named($0)
        }
        offer.changes = named.compactMap(\.self)
        guard offer.changes.count == named.count else { throw APIError.notConfirmed }
        let expired = document.entries.keys.filter {
            $0 != key && self.offer(at: $0, in: document) == nil
        }
        try await write([(key, offer)] + expired.map { ($0, nil) }, over: document, in: inbox)
    }

    /// Notes that an accepted copy has been returned, or the first part of a long one.
    func spend(_ consent: OfferedCopy, on effects: Set<RightsChange.Effect>, in inbox: DocumentID)
        async throws
    {
        var rest = consent
        rest.changes.removeAll { effects.contains($0.effect) }
        rest.expiresMilliseconds = min(
            consent.expiresMilliseconds, library.now() + Self.laterPartsMilliseconds)
        let key = Self.key(Self.accepted, consent)
        try await write([(key, rest)], over: read(inbox, [key]), in: inbox)
    }

    private func hasRoom(
        for offer: OfferedCopy, at key: EntryKey, in inbox: Document, isMember: Bool
    ) -> Bool {
        var ofHolder = 0
        var ofAll = 0
        for other in inbox.entries.keys where other.collection == Self.waiting && other != key {
            guard let waiting = self.offer(at: other, in: inbox) else { continue }
            let bytes = max(Self.offerBytesMin, waiting.encoded().count)
            ofAll += bytes
            if waiting.holder == offer.holder { ofHolder += bytes }
        }
        return ofHolder < Self.holderBytesMax && (isMember || ofAll < Self.inboxBytesMax)
    }

    /// A copy can give anybody any name, so an account is shown under its own, and a name that no
    /// account confirms is marked.
    private func named(_ change: RightsChange) async throws -> RightsChange {
        guard change.isOfPerson else { return change }
        var change = change
        if let account = try await Directory(library: library).listed(change.id, trace: 0) {
            change.subject = .member
            change.name = account.username
        } else if change.subject == .member {
            change.name += " (?)"
        } else if !change.name.hasSuffix(Guest.mark) {
            change.name += change.name.isEmpty ? Guest.mark : " \(Guest.mark)"
        }
        return change
    }

    // MARK: For owners

    /// The copies that wait for this person's consent, by list and holder. Forgets those that have
    /// come back in another way, or about which the person no longer decides.
    package func waiting(for owner: Caller) async throws -> [OfferedCopy] {
        let inbox = DocumentID.offeredCopies(to: owner.user)
        let document = try await read(inbox, nil)
        let offers = document.entries.keys.filter { $0.collection == Self.waiting }
            .compactMap { offer(at: $0, in: document) }.filter { owner.covers($0.list) }
        library.rates.charge(owner.rated, documents: offers.count, bytes: 0)
        let lists = await offers.concurrentMap(atOnce: GatewayLimits.readsAtOnceMax) {
            try? await library.read($0.list, .list, .access, trace: owner.trace)
        }
        var open: [OfferedCopy] = []
        var ended: [EntryKey] = []
        for (offer, list) in zip(offers, lists) {
            guard let list else { throw APIError.notConfirmed }
            if Self.decides(owner, about: offer, list), !offer.missing.isSubset(of: list.context) {
                open.append(offer)
            } else {
                ended.append(Self.key(Self.waiting, offer))
            }
        }
        try await write(ended.map { ($0, nil) }, over: document, in: inbox)
        return open.sorted {
            ($0.listName, $0.list, $0.holderName) < ($1.listName, $1.list, $1.holderName)
        }
    }

    /// Can be repeated.
    package func accept(_ id: Identifier, by owner: Caller) async throws {
        let inbox = DocumentID.offeredCopies(to: owner.user)
        let document = try await read(inbox, nil)
        let key = document.entries.keys.last { key in
            offer(at: key, in: document).map { $0.id == id && owner.covers($0.list) } == true
        }
        if key?.collection == Self.accepted { return }
        guard let key, var offer = self.offer(at: key, in: document) else {
            throw APIError(
                .notFound, "No such copy waits for you. It may have changed, or be back already.")
        }
        let reading = try await library.read(offer.list, .list, .access, trace: owner.trace)
        guard Self.decides(owner, about: offer, reading) else {
            throw APIError(.forbidden, "Only an owner of the list may do this.")
        }
        // Somebody without a device has no shelf that could come back.
        if reading.document.members.isEmpty, let role = offer.role(givenTo: owner.user) {
            try await shelves.expect(offer.list, named: offer.listName, as: role, by: owner)
        }
        offer.expiresMilliseconds = library.now() + OfferedCopy.lifetimeMilliseconds
        try await write(
            [(key, nil), (Self.key(Self.accepted, offer), offer)],
            over: document, in: inbox)
    }

    /// Removes the offers of a deleted list, which have its name and those of its members.
    ///
    /// - Parameter people: all who may have been its owners.
    @Sendable package func forget(_ list: DocumentID, of people: [UserID]) async throws {
        let inboxes = people.map { DocumentID.offeredCopies(to: $0) }
        for inbox in Set(inboxes + [.offeredCopies(toFounderOf: list)]).sorted() {
            let document = try await read(inbox, nil)
            let ended = document.entries.keys.filter {
                let offer = offer(at: $0, in: document)
                return offer == nil || offer?.list == list
            }
            try await write(ended.map { ($0, nil) }, over: document, in: inbox)
        }
    }

    private static func decides(_ owner: Caller, about offer: OfferedCopy, _ list: DocumentReading)
        -> Bool
    {
        list.document.members.isEmpty
            ? offer.list.mayBeFounded(by: owner.user) : list.document.role(of: owner) == .owner
    }

    // MARK: Storage

    private static func key(_ collection: DocumentCollection, _ offer: OfferedCopy) -> EntryKey {
        EntryKey(collection, .offeredCopy(of: offer.list, by: offer.holder))
    }

    /// Nil also if it has expired, or a later release wrote it. Its device then offers it again.
    private func offer(at key: EntryKey, in inbox: Document) -> OfferedCopy? {
        guard let bytes = inbox.entries[key]?.shown[.content]?.data,
            let offer = try? OfferedCopy(decoding: bytes), library.now() < offer.expiresMilliseconds
        else { return nil }
        return offer
    }

    private func read(_ inbox: DocumentID, _ keys: [EntryKey]?) async throws -> Document {
        guard let document = await documents.read(inbox, entries: keys) else {
            throw APIError.notConfirmed
        }
        return document
    }

    private func write(
        _ offers: [(key: EntryKey, offer: OfferedCopy?)], over read: Document, in inbox: DocumentID
    ) async throws {
        let contents = offers.map { key, offer -> EntryContent in
            guard let offer else { return (key, []) }
            return (key, [(.content, .bytes(offer.encoded()))])
        }
        guard await documents.replace(contents, over: read, in: inbox) else {
            throw APIError.notConfirmed
        }
    }
}

extension DocumentID {
    /// A list's id names a founder if somebody may not found it, or if it names that person.
    fileprivate var namesSomeFounder: Bool { !mayBeFounded(by: .zero) || isOfList(by: .zero) }
}
