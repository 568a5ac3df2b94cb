package import ListCRDT
package import Logging
internal import Observability
package import Redis
package import Ring
internal import ServiceLifecycle
internal import Synchronization

/// Sends requests to other services over Redis, and matches the answers that arrive on this
/// instance's reply stream.
package final class RequestClient: Service {
    /// Requests that may be open at once. Beyond that, and after `run()` has returned, `ask`
    /// answers nil at once.
    package static let openMax = 20_000

    private struct Open {
        /// Ids start at a random number, so that an answer to an earlier process of the same name
        /// matches nothing.
        var nextID = UInt64.random(in: 1...(1 << 62))
        var questions: [UInt64: Question] = [:]
        /// Whether `run()` has returned. Nobody would end a question any more.
        var isStopped = false

        func hasRoom(for count: Int) -> Bool { !isStopped && questions.count + count <= openMax }
    }

    private struct Question {
        var deadlineMilliseconds: UInt64
        var gathering: Gathering
        var index: Int

        func take(_ answer: [UInt8]?) { gathering.take(answer, at: index) }
    }

    package let sender: BusSender
    private let redis: RedisClient
    private let logger: Logger
    private let open = Mutex(Open())
    private let alarm = DeadlineTimer()
    private let news = Mutex<[FollowedStream]>([])

    package var instance: String { sender.instance }

    package init(redis: RedisClient, sender: BusSender, logger: Logger) {
        self.redis = redis
        self.sender = sender
        self.logger = logger
    }

    /// Follows other streams over the connection of the answers. To be called before `run()`.
    package func follow(_ streams: [FollowedStream]) { news.withLock { $0 += streams } }

    /// Reads one document from the ring. The result is `unreachable` if the deadline passes.
    package func read(
        _ document: DocumentID, _ payload: ReadPayload, trace: UInt64, deadlineMilliseconds: UInt64
    ) async -> ReadResult {
        let answer = await withCheckedContinuation { continuation in
            ask(
                .read, document, payload.encoded, trace: trace,
                deadlineMilliseconds: deadlineMilliseconds
            ) { continuation.resume(returning: $0) }
        }
        return await ReadResult(answer: answer)
    }

    /// Sends one request to the ring, and passes its answer to `then`, or nil if there is none.
    package func ask(
        _ kind: MessageKind, _ document: DocumentID, _ payload: [UInt8], trace: UInt64,
        deadlineMilliseconds: UInt64, then: @escaping @Sendable ([UInt8]?) -> Void
    ) {
        ask(1, deadlineMilliseconds: deadlineMilliseconds) { ids in
            let part = MessagePart(
                id: ids[0], document: document, trace: trace,
                deadlineMilliseconds: deadlineMilliseconds, payload: payload)
            return sender.post(kind, part, to: Keys.ring)
        } then: {
            then($0[0])
        }
    }

    /// Sends requests at once, each under an id of its own. When all are answered, or their
    /// deadline has passed, it passes the answers to `then` in order, with nil for each that is
    /// missing. If the requests could not be sent, all are nil. `then` must not block.
    package func ask(
        _ count: Int, deadlineMilliseconds: UInt64, send: ([UInt64]) -> Bool,
        then: @escaping @Sendable ([[UInt8]?]) -> Void
    ) {
        guard count > 0 else { return then([]) }
        let gathering = Gathering(count, then)
        let ids = open.withLock { open -> [UInt64]? in
            guard open.hasRoom(for: count) else { return nil }
            defer { open.nextID += UInt64(count) }
            return (0..<count).map { index in
                let id = open.nextID + UInt64(index)
                open.questions[id] = Question(
                    deadlineMilliseconds: deadlineMilliseconds, gathering: gathering, index: index)
                return id
            }
        }
        guard let ids else { return then(Array(repeating: nil, count: count)) }
        alarm.set(at: deadlineMilliseconds)
        if !send(ids) { giveUp(ids) }
    }

    /// Ends requests without an answer, as their deadline would.
    package func giveUp(_ ids: [UInt64]) {
        for id in ids { settle(id, nil) }
    }

    private func settle(_ id: UInt64, _ payload: [UInt8]?) {
        open.withLock { $0.questions.removeValue(forKey: id) }?.take(payload)
    }

    /// Receives answers, and ends requests whose deadline has passed. At shutdown it ends all
    /// others too.
    package func run() async {
        await cancelWhenGracefulShutdown {
            await withTaskGroup { group in
                group.addTask { await self.readAnswers() }
                group.addTask { await self.expire() }
                group.addTask { await self.sender.ringParts.run() }
            }
        }
        let rest = open.withLock { open in
            defer { open.questions = [:] }
            open.isStopped = true
            return open.questions.values
        }
        for question in rest { question.take(nil) }
    }

    private func readAnswers() async {
        let replies = EnvelopeTail(redis: redis, sender: sender, logger: logger)
        await replies.run(beside: news.withLock { $0 }) { envelope in
            for part in envelope.parts { self.settle(part.id, part.payload) }
        }
    }

    private func expire() async {
        while await alarm.wait() {
            let now = BusClock.now
            let (late, next) = open.withLock { open in
                // Deadlines beyond this date from before the clock was put back.
                let coming = now + 1...now + MessagePart.waitMillisecondsMax
                let ids = open.questions.filter { !coming.contains($1.deadlineMilliseconds) }.keys
                let late = ids.compactMap { open.questions.removeValue(forKey: $0) }
                return (late, open.questions.values.lazy.map(\.deadlineMilliseconds).min())
            }
            for question in late { question.take(nil) }
            if let next { alarm.set(at: next) }
        }
    }
}

/// Collects the answers to requests that were sent together.
private final class Gathering: Sendable {
    private struct State {
        var answers: [[UInt8]?]
        var missing: Int
    }

    private let state: Mutex<State>
    private let whole: @Sendable ([[UInt8]?]) -> Void

    init(_ count: Int, _ whole: @escaping @Sendable ([[UInt8]?]) -> Void) {
        state = Mutex(State(answers: Array(repeating: nil, count: count), missing: count))
        self.whole = whole
    }

    /// Call exactly once for each index.
    func take(_ answer: [UInt8]?, at index: Int) {
        let complete = state.withLock { state -> [[UInt8]?]? in
            state.answers[index] = answer
            state.missing -= 1
            return state.missing == 0 ? state.answers : nil
        }
        if let complete { whole(complete) }
    }
}

extension ReadResult {
    /// Decodes what the ring has answered, if anything. A large answer takes the request off the event loop.
    package init(answer: [UInt8]?) async {
        await RequestExecutor.add(weight: RequestExecutor.weight(ofEncoded: answer?.count ?? 0))
        self = answer.flatMap { try? ReadResult(decoding: $0) } ?? ReadResult(.unreachable)
    }
}
