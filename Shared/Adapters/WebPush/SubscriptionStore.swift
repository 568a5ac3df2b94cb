package import Accounts
internal import Foundation
package import ListCRDT

/// Keeps subscriptions on the ring: a document for each person with an entry for each session, and
/// rosters of the people who have any. A subscription counts only while its session lives.
package struct SubscriptionStore: Sendable {
    package static let perPersonMax = 20

    package enum Failure: Error, Equatable {
        /// Too few shards have answered.
        case unconfirmed
        case tooMany
    }

    private let documents: any UnloggedDocuments
    private let now: @Sendable () -> UInt64

    package init(documents: any UnloggedDocuments, now: @escaping @Sendable () -> UInt64) {
        self.documents = documents
        self.now = now
    }

    /// The subscriptions of the person's living sessions, sorted by session.
    package func all(of user: UserID) async throws -> [(session: Identifier, to: Subscription)] {
        try await living(in: try await read(.subscriptionsDocument(of: user)), of: user)
    }

    /// Replaces the session's subscription, and any other of the person with the same endpoint.
    package func keep(_ subscription: Subscription, of session: Identifier, _ user: UserID)
        async throws
    {
        let (home, key) = (DocumentID.subscriptionsDocument(of: user), EntryKey(.items, session))
        let document = try await read(home)
        let isNew = document.entries[key]?.versions.map { Self.decode($0.fields) } != [subscription]
        if isNew {
            let others = try await living(in: document, of: user)
                .filter { $0.session != session && $0.to.endpoint != subscription.endpoint }
            guard others.count < Self.perPersonMax else { throw Failure.tooMany }
            let json = Array(try JSONEncoder().encode(subscription))
            let gone = Self.removals(in: document, but: others.map(\.session) + [session])
            try await replace([(key, [(.subscription, .bytes(json))])] + gone, document, home)
        }
        // A new version in the roster outlives a `tidy` that has not seen the subscription.
        let (roster, line) = (DocumentID.roster(of: user), EntryKey(.items, user))
        let listed = try await read(roster, [line])
        if isNew || listed.entries[line] == nil {
            try await replace([(line, [(.userID, .bytes(user.bytes))])], listed, roster)
        }
    }

    /// Nil if the session has none, or has ended.
    package func subscription(of session: Identifier, _ user: UserID) async throws -> Subscription?
    {
        try await all(of: user).first { $0.session == session }?.to
    }

    /// Notes that the push service has ended the subscription, unless it has another endpoint by now.
    package func noteGone(_ endpoint: String, of session: Identifier, _ user: UserID) async throws {
        guard var gone = try await subscription(of: session, user), gone.endpoint == endpoint else {
            return
        }
        gone.isGone = true
        try await keep(gone, of: session, user)
    }

    package func remove(of session: Identifier, _ user: UserID) async throws {
        let (home, key) = (DocumentID.subscriptionsDocument(of: user), EntryKey(.items, session))
        let document = try await read(home, [key])
        guard document.entries[key] != nil else { return }
        try await replace([(key, [])], document, home)
    }

    /// Everybody who may have a subscription.
    package func subscribers() async throws -> [UserID] {
        var users: [UserID] = []
        for roster in DocumentID.rosters {
            users += try await read(roster).entries.keys.map(\.id)
        }
        return users
    }

    /// Like `all`, but deletes those of ended sessions, and takes a person who has no others off the
    /// roster.
    package func tidy(_ user: UserID) async throws -> [(session: Identifier, to: Subscription)] {
        let (roster, line) = (DocumentID.roster(of: user), EntryKey(.items, user))
        let listed = try await read(roster, [line])
        let home = DocumentID.subscriptionsDocument(of: user)
        let document = try await read(home)
        let kept = try await living(in: document, of: user)
        try await replace(Self.removals(in: document, but: kept.map(\.session)), document, home)
        if kept.isEmpty, listed.entries[line] != nil {
            try await replace([(line, [])], listed, roster)
        }
        return kept
    }

    private func living(in document: Document, of user: UserID) async throws
        -> [(session: Identifier, to: Subscription)]
    {
        if document.entries.isEmpty { return [] }
        let named = document.entries.keys.map(\.id)
        guard let live = await documents.liveSessions(among: named, of: user, now: now()) else {
            throw Failure.unconfirmed
        }
        return document.entries.filter { live.contains($0.key.id) }.compactMap { key, entry in
            Self.decode(entry.shown).map { (key.id, $0) }
        }
    }

    private static func removals(in document: Document, but kept: [Identifier]) -> [EntryContent] {
        document.entries.keys.filter { !kept.contains($0.id) }.map { ($0, []) }
    }

    private static func decode(_ fields: Fields) -> Subscription? {
        fields[.subscription]?.data.flatMap {
            try? JSONDecoder().decode(Subscription.self, from: Data($0))
        }
    }

    private func read(_ id: DocumentID, _ keys: [EntryKey]? = nil) async throws -> Document {
        guard let document = await documents.read(id, entries: keys) else {
            throw Failure.unconfirmed
        }
        return document
    }

    private func replace(_ contents: [EntryContent], _ read: Document, _ id: DocumentID)
        async throws
    {
        guard await documents.replace(contents, over: read, in: id) else {
            throw Failure.unconfirmed
        }
    }
}
