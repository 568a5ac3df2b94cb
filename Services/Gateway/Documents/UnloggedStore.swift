internal import Accounts
internal import ListCRDT
internal import Ring

/// The documents of sessions and of keyed requests on the ring. Their writes are not announced.
struct UnloggedStore: UnloggedDocuments {
    let library: Library
    /// A replica of its own that outlives unconfirmed writes: each incarnation stays in the context of
    /// the documents that it wrote, and these have no counters that it would have to know.
    private let replica = GatewayReplica()

    init(library: Library) { self.library = library }

    func read(_ id: DocumentID, entries keys: [EntryKey]?) async -> Document? {
        try? await library.read(id, .account, keys.map { .entries($0) } ?? .whole, trace: 0)
            .document
    }

    func dots(_ count: Int, in id: DocumentID) -> [Dot] {
        let life = replica.current()
        return (0..<count).map { _ in life.mint(on: id, after: nil, known: 0, now: 0).dot }
    }

    func write(_ delta: Delta, to id: DocumentID) async -> Bool {
        let submission = Submission(
            author: .zero, username: "", replica: ReplicaID(rawValue: 0), trace: 0,
            writes: [Submission.Write(document: id, delta: delta, isLogged: false)])
        return await library.ring.write(submission).first?.status == .committed
    }
}
