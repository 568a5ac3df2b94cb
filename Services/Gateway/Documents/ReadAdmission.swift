internal import GatewayHTTP
package import ListCRDT
internal import Synchronization

/// Limits the memory that reads of documents take. Only a few heavy documents are read at a time,
/// in the order of the requests. Light documents do not wait.
package final class ReadAdmission: Sendable {
    private struct Read {
        let document: DocumentID
        let weight: Int
        let isWhole: Bool
        let turn: CheckedContinuation<Bool, Never>
    }

    private struct State {
        var free = GatewayLimits.readWeightMax
        var waiting: [Read] = []
        /// The weight of each document when it was last read.
        var weights: [DocumentID: Int] = [:]
    }

    private let state = Mutex(State())

    package init() {}

    /// Nil if the document has not been read lately.
    package func weight(of id: DocumentID) -> Int? { state.withLock { $0.weights[id] } }

    package func learn(_ weight: Int, of id: DocumentID) {
        state.withLock { state in
            if state.weights.count >= GatewayLimits.accessDocumentsMax, state.weights[id] == nil {
                state.weights = [:]
            }
            state.weights[id] = weight
        }
    }

    /// Waits until there is room for a read. Returns false, and reserves nothing, if too many reads
    /// are waiting already, in all or for this document.
    ///
    /// - Parameter isWhole: whether the read asks for the whole document. Other reads may be
    ///   answered with all of it too, and take as much room. Most are small and quick, though, so
    ///   more of them may wait.
    package func enter(_ weight: Int, for document: DocumentID, isWhole: Bool = true) async -> Bool
    {
        guard let weight = Self.taken(weight) else { return true }
        let most = isWhole ? GatewayLimits.readsWaitingOfOneMax : GatewayLimits.partsWaitingOfOneMax
        return await withCheckedContinuation { turn in
            let isIn = state.withLock { state -> Bool? in
                if state.waiting.isEmpty, state.free >= weight {
                    state.free -= weight
                    return true
                }
                guard state.waiting.count < GatewayLimits.readsWaitingMax,
                    state.waiting.count(where: { $0.document == document && $0.isWhole == isWhole })
                        < most
                else { return false }
                state.waiting.append(
                    Read(document: document, weight: weight, isWhole: isWhole, turn: turn))
                return nil
            }
            if let isIn { turn.resume(returning: isIn) }
        }
    }

    /// - Parameter weight: the same as in the call of `enter`.
    package func leave(_ weight: Int) {
        guard let weight = Self.taken(weight) else { return }
        let next = state.withLock { state in
            state.free += weight
            var next: [CheckedContinuation<Bool, Never>] = []
            while let first = state.waiting.first, state.free >= first.weight {
                state.free -= first.weight
                next.append(state.waiting.removeFirst().turn)
            }
            return next
        }
        for turn in next { turn.resume(returning: true) }
    }

    /// The room that a read takes: nil for a light document, and all there is for the heaviest.
    private static func taken(_ weight: Int) -> Int? {
        weight < GatewayLimits.lightWeightMax ? nil : min(weight, GatewayLimits.readWeightMax)
    }
}
