import Accounts
package import Bus
package import ListCRDT
import Ring

/// The documents of sessions and personal tokens. The bridge writes only when a token was last used.
package struct AccountDocuments: UnloggedDocuments {
    private let access: LiveAccess
    private let requestClient: RequestClient
    private let unused = UnloggedDots()

    package init(access: LiveAccess, requestClient: RequestClient) {
        self.access = access
        self.requestClient = requestClient
    }

    package func read(_ id: DocumentID, entries keys: [EntryKey]?) async -> Document? {
        await access.read(id, entries: keys)
    }

    package func dots(_ count: Int, in id: DocumentID) -> [Dot] { unused.next(count, in: id) }

    package func write(_ delta: Delta, to id: DocumentID) async -> Bool {
        let payload = WritePayload(kind: .account, operations: [], state: delta)
        let answer = await withCheckedContinuation { continuation in
            requestClient.ask(
                .write, id, payload.encoded, trace: 0,
                deadlineMilliseconds: BusClock.now + LiveAccess.patienceMilliseconds
            ) { continuation.resume(returning: $0) }
        }
        return answer.flatMap { try? WriteResult(decoding: $0) }?.status == .committed
    }
}
