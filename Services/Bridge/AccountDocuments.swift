import Accounts
import Bus
import ListCRDT
import Ring

/// The documents of sessions and personal tokens. The bridge writes only when a token was last used.
struct AccountDocuments: UnloggedDocuments {
    let ring: RequestClient
    private let unused = UnloggedDots()

    func read(_ id: DocumentID, entries keys: [EntryKey]?) async -> Document? {
        let question = ReadPayload(.account, keys.map { .entries($0) } ?? .whole)
        return await ring.document(
            id, question, patienceMilliseconds: LiveAccess.patienceMilliseconds)
    }

    func dots(_ count: Int, in id: DocumentID) -> [Dot] { unused.next(count, in: id) }

    func write(_ delta: Delta, to id: DocumentID) async -> Bool {
        await ring.merge(delta, into: id, patienceMilliseconds: LiveAccess.patienceMilliseconds)
    }
}
