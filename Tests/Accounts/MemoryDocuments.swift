import Accounts
import ListCRDT
import Synchronization

/// Takes the place of the ring.
final class MemoryDocuments: UnloggedDocuments {
    private struct State {
        var documents: [DocumentID: Document] = [:]
        var counters: [DocumentID: UInt64] = [:]
        var isReachable = true
        /// While this is set, reads are answered from it: they began before the writes since.
        var frozen: [DocumentID: Document]?
    }

    private let state = Mutex(State())

    var all: [DocumentID: Document] {
        get { state.withLock { $0.documents } }
        set { state.withLock { $0.documents = newValue } }
    }

    func isReachable(_ isReachable: Bool) { state.withLock { $0.isReachable = isReachable } }

    /// Nothing in `body` sees what the rest of it has written.
    func concurrently<Result>(_ body: () async throws -> Result) async rethrows -> Result {
        state.withLock { $0.frozen = $0.documents }
        defer { state.withLock { $0.frozen = nil } }
        return try await body()
    }

    func read(_ id: DocumentID, entries keys: [EntryKey]?) async -> Document? {
        state.withLock { state in
            guard state.isReachable else { return nil }
            let whole = (state.frozen ?? state.documents)[id] ?? Document(kind: .account)
            guard let keys else { return whole }
            let part = (keys + [.head]).compactMap { key in whole.entries[key].map { (key, $0) } }
            return Document(
                kind: .account, context: Context(), entries: Dictionary(uniqueKeysWithValues: part))
        }
    }

    func dots(_ count: Int, in id: DocumentID) -> [Dot] {
        state.withLock { state in
            (0..<count).map { _ in
                state.counters[id, default: 0] += 1
                return Dot(ReplicaID(rawValue: 1), state.counters[id, default: 0])
            }
        }
    }

    func write(_ delta: Delta, to id: DocumentID) async -> Bool {
        state.withLock { _ = $0.documents[id, default: Document(kind: .account)].merge(delta) }
        return true
    }
}
