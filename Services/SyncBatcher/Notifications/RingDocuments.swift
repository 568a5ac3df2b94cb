import Accounts
import Bus
import ListCRDT
import Ring

/// Reads lists and subscriptions from the ring, and deletes subscriptions.
struct RingDocuments: UnloggedDocuments {
    private static let patience: UInt64 = 5_000

    private let ring: RequestClient
    private let unused = UnloggedDots()

    init(ring: RequestClient) { self.ring = ring }

    func read(_ id: DocumentID, entries keys: [EntryKey]?) async -> Document? {
        let question = ReadPayload(.account, keys.map { .entries($0) } ?? .whole)
        return await ring.document(id, question, patienceMilliseconds: Self.patience)
    }

    func list(_ id: DocumentID, _ what: ReadPayload.What) async throws -> Document {
        try await require(id, ReadPayload(.list, what))
    }

    /// What a person's shelf says about a list.
    func place(of list: DocumentID, for user: UserID) async throws -> Fields? {
        let key = EntryKey(.items, list)
        return try await require(.shelfDocument(user), ReadPayload(.shelf, .entries([key])))
            .entries[key]?.shown
    }

    private func require(_ id: DocumentID, _ question: ReadPayload) async throws -> Document {
        let found = await ring.document(
            id, question, patienceMilliseconds: Self.patience)
        guard let found else { throw NotificationFailure("too few shards have answered") }
        return found
    }

    func dots(_ count: Int, in id: DocumentID) -> [Dot] { unused.next(count, in: id) }

    func write(_ delta: Delta, to id: DocumentID) async -> Bool {
        await ring.merge(delta, into: id, patienceMilliseconds: Self.patience)
    }
}

/// Why an attempt at a job has failed. Operators read it, so it has no endpoint.
struct NotificationFailure: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
}
