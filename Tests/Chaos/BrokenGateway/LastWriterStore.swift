import GatewayDocuments
import ListCRDT
import Ring
import Synchronization

/// Treats a list as the property of the replica that was the last to begin writing it. The edits of
/// earlier writers are dropped from then on, but acknowledged as if they had been written.
final class LastWriterStore: DocumentStore {
    private let ring: any DocumentStore
    private let writers = Mutex<[DocumentID: ReplicaID]>([:])

    init(_ ring: any DocumentStore) { self.ring = ring }

    func read(_ document: DocumentID, _ question: ReadPayload, trace: UInt64) async -> ReadResult {
        await ring.read(document, question, trace: trace)
    }

    func write(_ submission: Submission, then: @escaping @Sendable ([WriteResult]) -> Void) {
        Task {
            var results: [WriteResult] = []
            for write in submission.writes {
                results.append(await self.write(write, of: submission))
            }
            then(results)
        }
    }

    private func write(_ write: Submission.Write, of submission: Submission) async -> WriteResult {
        if isDropped(write, of: submission.replica) {
            return WriteResult(.committed, context: write.delta.context)
        }
        var alone = submission
        alone.writes = [write]
        return await ring.write(alone).first ?? WriteResult(.unconfirmed)
    }

    private func isDropped(_ write: Submission.Write, of replica: ReplicaID) -> Bool {
        guard write.delta.kind == .list, write.delta.touches(.items) else { return false }
        return writers.withLock { writers in
            if write.delta.context.contains(Dot(replica, 1)) { writers[write.document] = replica }
            return writers[write.document, default: replica] != replica
        }
    }
}
