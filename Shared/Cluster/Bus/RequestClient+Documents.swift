package import ListCRDT
import Observability
package import Ring

/// Single documents, for services that keep no state of them. The waits can be cancelled, so that a
/// silent ring does not keep a program from stopping.
extension RequestClient {
    /// Returns nil if too few shards answer. A document of another kind counts as empty.
    package func document(_ id: DocumentID, _ question: ReadPayload, patienceMilliseconds: UInt64)
        async -> Document?
    {
        let result = await ReadResult(
            answer: answer(.read, id, question.encoded, patienceMilliseconds))
        guard [.found, .refused].contains(result.status) else { return nil }
        var document = Document(kind: question.kind)
        if let delta = result.delta { document.merge(delta) }
        return document
    }

    /// Has the shards merge a delta without logging it. Returns false if that is not confirmed.
    package func merge(_ delta: Delta, into id: DocumentID, patienceMilliseconds: UInt64) async
        -> Bool
    {
        let payload = WritePayload(kind: delta.kind, operations: [], state: delta)
        let answer = await answer(.write, id, payload.encoded, patienceMilliseconds)
        return answer.flatMap { try? WriteResult(decoding: $0) }?.status == .committed
    }

    private func answer(
        _ kind: MessageKind, _ id: DocumentID, _ payload: [UInt8], _ patienceMilliseconds: UInt64
    ) async -> [UInt8]? {
        let arrival = OneShot<[UInt8]?>()
        ask(kind, id, payload, trace: 0, deadlineMilliseconds: BusClock.now + patienceMilliseconds)
        {
            arrival.settle(.success($0))
        }
        return try? await arrival.value()
    }
}
