internal import GatewayDocuments
internal import GatewayHTTP
internal import GatewaySync
internal import ListCRDT
internal import Logging
internal import Ring
internal import Synchronization
internal import SyncProtocol
internal import TestSupport

/// The gateway of one device: the production code, from a sync's request to its answer. What it asks
/// the ring, the simulator takes from here and sends.
///
/// Its tasks run on the simulator's thread, and at once. So whenever a call returns, the gateway has
/// answered or waits for the ring, and a seed gives the same history in every process.
final class SimulatedGateway {
    /// What the gateway asks the ring.
    struct Question: Sendable {
        let kind: MessageKind
        let document: DocumentID
        let payload: [UInt8]
        let trace: UInt64
        /// Takes the payload of the answer, or nil if none came in time.
        let answer: @Sendable ([UInt8]?) -> Void
    }

    private let user: UserID
    private let ring: AskedRing
    private let handler: SyncHandler
    /// The questions that were sent, by the ids of their messages.
    private var sent: [UInt64: Question] = [:]

    init(of user: UserID) {
        let ring = AskedRing()
        let now: @Sendable () -> UInt64 = { ring.now }
        self.user = user
        self.ring = ring
        handler = SyncHandler(
            ring: ring, access: AccessCache(ring: ring, now: now),
            logger: Logger(label: "gateway") { _ in SwiftLogNoOpLogHandler() },
            executor: AtOnce.shared, now: now)
    }

    deinit {
        // A task must not wait for ever.
        var open = sent.values + ring.takeQuestions()
        while let question = open.popLast() {
            question.answer(nil)
            open += ring.takeQuestions()
        }
    }

    /// - Parameter trace: follows the request through all messages.
    func take(_ request: SyncRequest, trace: UInt64, now: UInt64) {
        ring.now = now
        let caller = Caller(user: user, username: user.hex, trace: trace)
        handler.answer(request, of: caller) { [ring] in ring.keep($0) }
    }

    /// What the gateway asks now. Each question is to be sent under the id that `name` returns.
    func askNext(_ name: () -> UInt64) -> [(id: UInt64, Question)] {
        ring.takeQuestions().map { question in
            let id = name()
            sent[id] = question
            return (id, question)
        }
    }

    /// - Parameter payload: nil if there was no answer in time.
    func hear(_ payload: [UInt8]?, to id: UInt64, now: UInt64) {
        ring.now = now
        sent.removeValue(forKey: id)?.answer(payload)
    }

    /// The answers to syncs that are ready now.
    func takeAnswers() -> [SyncResponse] { ring.takeAnswers() }
}

/// What the gateway takes for the ring. It only keeps what is asked, for the simulator.
private final class AskedRing: DocumentStore {
    private struct State {
        var now: UInt64 = 0
        var questions: [SimulatedGateway.Question] = []
        var answers: [SyncResponse] = []
    }

    private let state = Mutex(State())

    var now: UInt64 {
        get { state.withLock { $0.now } }
        set { state.withLock { $0.now = newValue } }
    }

    func takeQuestions() -> [SimulatedGateway.Question] {
        state.withLock { state in
            defer { state.questions = [] }
            return state.questions
        }
    }

    func keep(_ response: SyncResponse) {
        state.withLock { $0.answers.append(response) }
    }

    func takeAnswers() -> [SyncResponse] {
        state.withLock { state in
            defer { state.answers = [] }
            return state.answers
        }
    }

    func read(_ document: DocumentID, _ question: ReadPayload, trace: UInt64) async -> ReadResult {
        let payload = await withCheckedContinuation { continuation in
            ask(
                .init(
                    kind: .read, document: document, payload: question.encoded, trace: trace,
                    answer: { continuation.resume(returning: $0) }))
        }
        return payload.flatMap { try? ReadResult(decoding: $0) } ?? ReadResult(.unreachable)
    }

    func write(_ submission: Submission, then: @escaping @Sendable ([WriteResult]) -> Void) {
        // Devices of the simulation sync one list at a time.
        guard let write = submission.writes.first, submission.writes.count == 1 else {
            return then(submission.writes.map { _ in WriteResult(.refused) })
        }
        let payload = submission.payload(of: write, atMilliseconds: now)
        ask(
            .init(
                kind: .write, document: write.document, payload: payload.encoded,
                trace: submission.trace,
                answer: { payload in
                    let result = payload.flatMap { try? WriteResult(decoding: $0) }
                    then([result ?? WriteResult(.unconfirmed)])
                }))
    }

    private func ask(_ question: SimulatedGateway.Question) {
        state.withLock { $0.questions.append(question) }
    }
}
