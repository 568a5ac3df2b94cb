import Bus
import Foundation
import GatewayDocuments
import ListCRDT
import Ring
import Synchronization

/// A document store in memory that takes the place of the ring. It commits every write at once,
/// unless a test has made the document unreachable or one of the dots already stands for another
/// operation.
final class MemoryDocumentStore: DocumentStore {
    private struct Kept {
        var document: Document
        var log: [LoggedOperation] = []
        var horizon: UInt64 = 0

        func isNew(_ operation: LoggedOperation) -> Bool {
            !document.context.contains(operation.dot)
        }

        func has(_ operation: LoggedOperation) -> Bool {
            log.contains {
                $0.dot == operation.dot && $0.key == operation.key && $0.delta == operation.delta
            }
        }
    }

    private struct State {
        var kept: [DocumentID: Kept] = [:]
        var unreachable: Set<DocumentID> = []
        var unwritable: Set<DocumentID> = []
        /// How many more writes a document takes before it becomes unwritable.
        var writesLeft: [DocumentID: Int] = [:]
        var takesReturns = true
        var reads: [ReadPayload] = []
        var submissions: [Submission] = []
        var clock: UInt64 = 0
    }

    private let state = Mutex(State())
    let rounds = RingRounds()

    var reads: [ReadPayload] { state.withLock { $0.reads } }
    var submissions: [Submission] { state.withLock { $0.submissions } }

    func document(_ id: DocumentID) -> Document? { state.withLock { $0.kept[id]?.document } }

    /// When the next write is logged.
    var nextTime: String {
        let time = state.withLock { $0.clock + 1 }
        return
            "\(timeText(time / 1_000 * 1_000).dropLast(4))\(String(format: "%03d", Int(time % 1_000)))Z"
    }

    func isReachable(_ id: DocumentID, _ reachable: Bool) {
        state.withLock { state in
            if reachable { state.unreachable.remove(id) } else { state.unreachable.insert(id) }
        }
    }

    func isWritable(_ id: DocumentID, _ writable: Bool) {
        state.withLock { state in
            if writable { state.unwritable.remove(id) } else { state.unwritable.insert(id) }
        }
    }

    func failWrites(of id: DocumentID, after count: Int) {
        state.withLock { $0.writesLeft[id] = count }
    }

    /// Sets whether devices may return what the ring has lost, as if it had been restored.
    func takesReturns(_ taken: Bool) { state.withLock { $0.takesReturns = taken } }

    /// Empties the document's log, as shards do with what is old.
    func forgetLog(of id: DocumentID) {
        state.withLock { state in
            state.kept[id]?.log = []
            state.kept[id]?.horizon = state.clock
        }
    }

    /// Loses a document, as if it had been made after the backup that was restored.
    func lose(_ id: DocumentID) { state.withLock { $0.kept[id] = nil } }

    /// Puts a document back to what a backup had.
    func restore(_ id: DocumentID, to backup: Document?) {
        state.withLock { state in
            let log = state.kept[id]?.log ?? []
            state.kept[id] = backup.map { Kept(document: $0) }
            state.kept[id]?.log = log.filter { backup?.context.contains($0.dot) == true }
        }
    }

    func forgetCounts() {
        state.withLock { state in
            state.reads = []
            state.submissions = []
        }
    }

    func read(_ id: DocumentID, _ question: ReadPayload, trace: UInt64) async -> ReadResult {
        await withCheckedContinuation { turn in rounds.enter { turn.resume() } }
        return state.withLock { state in
            state.reads.append(question)
            if state.unreachable.contains(id) { return ReadResult(.unreachable) }
            guard let kept = state.kept[id] else { return ReadResult(.found) }
            guard kept.document.kind == question.kind else { return ReadResult(.refused) }
            var result = Self.answer(kept, question.what)
            let counted =
                question.what == .listedWeight ? kept.document.entries : kept.document.stored
            result.weight = counted.values.reduce(0) { $0 + $1.weight }
            return result
        }
    }

    private static func answer(_ kept: Kept, _ what: ReadPayload.What) -> ReadResult {
        let context = kept.document.context
        switch what {
        case .context, .listedWeight: return ReadResult(.found, context: context)
        case .missing(let since):
            let missing = context.subtracting(since)
            let operations = kept.log.filter { !$0.isReturned && missing.contains($0.dot) }
            let logged = Delta(kind: kept.document.kind, joining: operations)
            let isWhole = since.isEmpty || !missing.isSubset(of: logged.covered)
            return ReadResult(
                .found, context: context,
                delta: isWhole ? kept.document.delta(since: since) : logged)
        case .operations: return ReadResult(.refused)
        case .access: return ReadResult(.found, context: context, delta: part(kept.document, []))
        case .entries(let keys) where keys.count > ReadPayload.entriesMax:
            return ReadResult(.refused)
        case .entries(let keys):
            return ReadResult(.found, context: context, delta: part(kept.document, keys))
        case .log(let dots):
            let among = kept.log.reversed().filter { dots.contains($0.dot) }
            var result = ReadResult(
                .found, context: context, operations: Array(among.prefix(ReadPayload.historyMax)))
            result.knownSinceMilliseconds = kept.horizon
            return result
        case .history(let limit):
            var result = ReadResult(
                .found, context: context, delta: part(kept.document, []),
                operations: Array(kept.log.reversed().prefix(limit)))
            result.knownSinceMilliseconds = kept.horizon
            return result
        }
    }

    private static func part(_ document: Document, _ keys: [EntryKey]) -> Delta {
        let wanted = document.stored.filter {
            $0.key.collection == .head || $0.key.collection == .members || keys.contains($0.key)
        }
        return Delta(
            kind: document.kind,
            entries: wanted.map {
                ($0.key, EntryDelta(covered: Context(), versions: $0.value.versions))
            })
    }

    func write(_ submission: Submission, then: @escaping @Sendable ([WriteResult]) -> Void) {
        rounds.enter { then(self.written(submission)) }
    }

    private func written(_ submission: Submission) -> [WriteResult] {
        state.withLock { state in
            state.submissions.append(submission)
            return submission.writes.map { write in
                if let left = state.writesLeft.removeValue(forKey: write.document) {
                    if left > 0 {
                        state.writesLeft[write.document] = left - 1
                    } else {
                        state.unwritable.insert(write.document)
                    }
                }
                guard !state.unwritable.contains(write.document),
                    !state.unreachable.contains(write.document)
                else {
                    return WriteResult(.unconfirmed)
                }
                if write.isReturn, !state.takesReturns { return WriteResult(.refused) }
                state.clock += 1
                var kept =
                    state.kept[write.document] ?? Kept(document: Document(kind: write.delta.kind))
                let operations =
                    !write.isLogged || write.isReturn
                    ? []
                    : LoggedOperation.operations(
                        of: submission.replica, in: write.delta, author: submission.author,
                        atMilliseconds: state.clock)
                guard operations.allSatisfy({ kept.isNew($0) || kept.has($0) }) else {
                    return WriteResult(.staleReplica)
                }
                let returner = submission.payload(of: write, atMilliseconds: state.clock).returned
                kept.log += returner?.operations(joining: write.delta, into: kept.document) ?? []
                kept.document.merge(write.delta)
                kept.log += operations
                state.kept[write.document] = kept
                return WriteResult(.committed, context: kept.document.context)
            }
        }
    }
}
