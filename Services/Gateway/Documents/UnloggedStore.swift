internal import Accounts
package import ListCRDT
internal import Ring

/// The documents of sessions, personal tokens and keyed requests on the ring. Their writes are not announced.
package struct UnloggedStore: UnloggedDocuments {
    package let library: Library
    private let unused = UnloggedDots()

    package init(library: Library) { self.library = library }

    package func read(_ id: DocumentID, entries keys: [EntryKey]?) async -> Document? {
        try? await library.read(id, .account, keys.map { .entries($0) } ?? .whole, trace: 0)
            .document
    }

    package func dots(_ count: Int, in id: DocumentID) -> [Dot] { unused.next(count, in: id) }

    package func write(_ delta: Delta, to id: DocumentID) async -> Bool {
        let submission = Submission(
            author: .zero, username: "", replica: ReplicaID(rawValue: 0), trace: 0,
            writes: [Submission.Write(document: id, delta: delta, isLogged: false)])
        return await library.ring.write(submission).first?.status == .committed
    }
}
