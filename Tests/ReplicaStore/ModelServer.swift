import ListCRDT
import ReplicaStore
import SyncProtocol
import Synchronization
import TestSupport

/// The simplest server that keeps the promises of sync: whole documents in memory, and one request
/// after another.
final class ModelServer: Sendable {
    static let aheadMillisecondsMax: UInt64 = 60_000

    let clock = TestClock()
    private let documents = Mutex<[DocumentID: Document]>([:])
    /// All pushes, as they came.
    private let log = Mutex<[DocumentID: [Delta]]>([:])
    private let refusals = Mutex<[DocumentID: SyncStatus]>([:])
    private let strange = Mutex<Set<DocumentID>>([])
    private let purged = Mutex<Set<DocumentID>>([])
    private let takesReturns: Bool
    /// Whether a replica that does not know all of its operations is told them at once.
    private let tellsUnheard = Mutex(true)

    /// - Parameter takesReturns: whether devices may return what the server has lost.
    init(takesReturns: Bool = false) { self.takesReturns = takesReturns }

    /// Everything that the server holds, as a backup contains it.
    var backup: [DocumentID: Document] { documents.withLock { $0 } }

    func restore(_ backup: [DocumentID: Document]) {
        documents.withLock { $0 = backup }
        log.withLock { log in
            for (id, pushes) in log {
                let kept = backup[id]?.context ?? Context()
                log[id] = pushes.filter { $0.context.isSubset(of: kept) }
            }
        }
    }

    func document(_ id: DocumentID) -> Document? { documents.withLock { $0[id] } }

    /// Answers pushes to a document with this status from now on. Requests without a push are still
    /// answered.
    func refuse(_ id: DocumentID, _ status: SyncStatus?) { refusals.withLock { $0[id] = status } }

    /// Sets whether users have no role in a document, in which case they are told nothing of it.
    func shutOut(_ id: DocumentID, _ isStrange: Bool) {
        strange.withLock { if isStrange { $0.insert(id) } else { $0.remove(id) } }
    }

    /// Removes all entries, as after 30 days in the trash. Only offers are still answered.
    func purge(_ id: DocumentID) {
        guard var list = document(id) else { return }
        let server = ReplicaID(rawValue: 1)
        for key in Array(list.stored.keys) {
            _ = list.remove(key, dot: Dot(server, list.context.highest(of: server) + 1))
        }
        documents.withLock { $0[id] = list }
        purged.withLock { _ = $0.insert(id) }
    }

    /// Deletes the entries of all items that have left a list.
    func compact(_ id: DocumentID) {
        guard var list = document(id) else { return }
        let server = ReplicaID(rawValue: 1)
        for key in Array(list.hidden.keys) {
            _ = list.remove(key, dot: Dot(server, list.context.highest(of: server) + 1))
        }
        documents.withLock { $0[id] = list }
    }

    func tellsUnheard(_ tells: Bool) { tellsUnheard.withLock { $0 = tells } }

    func answer(_ request: SyncRequest, of user: UserID) -> SyncResponse {
        let parts = request.documents.map { part in
            if part.delta != nil, !request.replica.belongs(to: user) {
                return SyncResponse.Part(id: part.id, status: .staleReplica)
            }
            return documents.withLock { answer(part, from: request.replica, &$0) }
        }
        return SyncResponse(serverTimeMilliseconds: clock.now, documents: parts)
    }

    private func answer(
        _ part: SyncRequest.Part, from sender: ReplicaID, _ documents: inout [DocumentID: Document]
    ) -> SyncResponse.Part {
        var document = documents[part.id] ?? Document(kind: part.kind)
        let known = document.context.highest(of: sender)
        func answer(_ status: SyncStatus) -> SyncResponse.Part {
            if status == .forbidden || status == .gone { return .init(id: part.id, status: status) }
            let delta = document.delta(since: part.context)
            return .init(
                id: part.id, status: status, context: document.context,
                delta: (status == .ok || part.isReturn) && !delta.isEmpty ? delta : nil,
                knownCounter: known)
        }
        if strange.withLock({ $0.contains(part.id) }) { return answer(.forbidden) }
        if part.isReturn, let returned = part.delta {
            guard takesReturns else { return answer(.invalid) }
            if part.isStale(knownCounter: known) { return unheard(by: sender, part, document) }
            guard returned.latestStamp?.milliseconds ?? 0 <= clock.now + Self.aheadMillisecondsMax
            else {
                return answer(.invalid)
            }
            document.merge(returned)
            if !returned.isEmpty { documents[part.id] = document }
            return answer(.ok)
        }
        if purged.withLock({ $0.contains(part.id) }) { return answer(.forbidden) }
        if let delta = part.delta {
            guard part.kind == .shelf || documents[part.id] != nil || delta[.head] != nil else {
                return answer(.gone)
            }
            if let status = refusals.withLock({ $0[part.id] }) { return answer(status) }
            if part.isStale(knownCounter: known) { return unheard(by: sender, part, document) }
            let seen = delta.foreignDots(of: sender)
            guard (try? delta.checkPush(from: sender)) != nil, seen.isSubset(of: document.context)
            else {
                return answer(.invalid)
            }
            let latest = delta.latestStamp?.milliseconds ?? 0
            guard latest <= clock.now + Self.aheadMillisecondsMax else {
                return answer(.clockAhead)
            }
            document.merge(delta)
            documents[part.id] = document
            log.withLock { $0[part.id, default: []].append(delta) }
        }
        return answer(part.kind == .list && document.context.isEmpty ? .gone : .ok)
    }

    /// Tells the sender's operations that were never acknowledged to it. If the log lacks some,
    /// because they were returned, it tells the whole document.
    private func unheard(
        by sender: ReplicaID, _ part: SyncRequest.Part, _ document: Document
    ) -> SyncResponse.Part {
        let known = document.context.highest(of: sender)
        guard tellsUnheard.withLock({ $0 }) else {
            return SyncResponse.Part(id: part.id, status: .staleReplica, knownCounter: known)
        }
        var later = Context()
        later.insert(sender, part.acknowledgedCounter + 1...Dot.maxCounter)
        let unheard = document.context.intersection(later)
        let pushes = log.withLock { $0[part.id] ?? [] }
        let logged = pushes.flatMap(\.entries).filter {
            !$0.value.covered.isDisjoint(with: unheard)
        }
        var told = Delta(kind: part.kind, entries: logged)
        if !unheard.isSubset(of: told.context) { told = document.asDelta }
        return SyncResponse.Part(
            id: part.id, status: .staleReplica, context: told.context, delta: told,
            knownCounter: known)
    }
}

/// A connection to the model server that loses, repeats and delays requests and answers. Both go
/// through the binary encoding.
final class ModelTransport: SyncTransport {
    struct Faults: Sendable {
        /// The percentage of requests that get lost. The next two are percentages as well.
        var lostRequests: UInt64 = 0
        var lostAnswers: UInt64 = 0
        var repeated: UInt64 = 0
        /// The answer to this request gets lost, counting all of this connection from 1.
        var lostAnswer: Int?
        var unreachable = false
        /// What happens after the next answer.
        var then: (@Sendable () -> Void)?
    }

    private let server: ModelServer
    private let user: UserID
    private let state: Mutex<(random: SeededRandom, faults: Faults, requests: [SyncRequest])>

    init(_ server: ModelServer, user: UserID, seed: UInt64) {
        self.server = server
        self.user = user
        state = Mutex((SeededRandom(seed: seed), Faults(), []))
    }

    func set(_ faults: Faults) { state.withLock { $0.faults = faults } }

    var requests: [SyncRequest] { state.withLock { $0.requests } }

    func hasRoom(in list: DocumentID, timeout: Duration) async -> Bool { true }

    func exchange(_ request: SyncRequest, timeout: Duration) async throws(SyncFailure)
        -> SyncResponse
    {
        let (lost, lostAnswer, repeated) = state.withLock { state in
            state.requests.append(request)
            let faults = state.faults
            return (
                faults.unreachable || state.random.next() % 100 < faults.lostRequests,
                state.random.next() % 100 < faults.lostAnswers
                    || state.requests.count == faults.lostAnswer,
                state.random.next() % 100 < faults.repeated
            )
        }
        do {
            let received = try SyncRequest(decoding: request.encoded())
            if lost { throw SyncFailure.unreachable("lost") }
            let response = server.answer(received, of: user)
            if lostAnswer { throw SyncFailure.unreachable("answer lost") }
            state.withLock { $0.faults.then.take() }?()
            if repeated { _ = server.answer(received, of: user) }  // delivered a second time, later
            return try SyncResponse(decoding: response.encoded())
        } catch let failure as SyncFailure {
            throw failure
        } catch {
            throw .refused("\(error)")
        }
    }
}
