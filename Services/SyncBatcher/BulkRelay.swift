package import Bus
package import JobQueue
import ListCRDT
package import Logging
import Metrics
import Observability
import Ring
import ServiceLifecycle
import Synchronization

/// Works on the queue `bulk`: sends the requests of its jobs to the ring in slices, and the answers
/// to the gateways that wait for them. It decides nothing about a request.
package final class BulkRelay: Service {
    /// The next slice waits no longer than this, so that a slow document holds up no others.
    private static let sliceTime = Duration.milliseconds(500)

    /// Writes and reads have one each, and take turns.
    private final class Lane: Sendable {
        let kind, answerKind: MessageKind
        let line: Mutex<BulkLine>

        init(_ kind: MessageKind, answeredBy answerKind: MessageKind) {
            (self.kind, self.answerKind) = (kind, answerKind)
            line = Mutex(BulkLine(kind))
        }
    }

    private final class Countdown: Sendable {
        private let left: Atomic<Int>

        init(_ count: Int) { left = Atomic(count) }

        /// Whether this was the last.
        func step() -> Bool { left.subtract(1, ordering: .relaxed).newValue == 0 }
    }

    private let ring: RequestClient
    private let logger: Logger
    private let writes = Lane(.write, answeredBy: .written)
    private let reads = Lane(.read, answeredBy: .answer)
    private let signal = AsyncSignal()
    private let lastEdit = Mutex<UInt64?>(nil)
    private let joined = Counter(label: "larder_bulk_joined_total")
    private let slices = Timer(label: "larder_bulk_slice_seconds")

    package init(ring: RequestClient, logger: Logger) {
        self.ring = ring
        self.logger = logger
    }

    /// To be called when an edit was committed that took the short path.
    package func noteInteractiveEdit() { lastEdit.withLock { $0 = BusClock.now } }

    /// A job is finished when all its requests are answered, or too late.
    package func handle(_ jobs: [TakenJob]) {
        for taken in jobs {
            do throws(DecodingFailure) {
                take(try BulkJob(json: taken.job.data), taken)
            } catch {
                logger.error(
                    "A job cannot be decoded",
                    metadata: [
                        "queue": "\(taken.queue)", "job": "\(taken.job.id)", "error": "\(error)",
                    ])
                taken.finish(.failed(reason: "the job cannot be decoded: \(error)"))
            }
        }
    }

    private func take(_ job: BulkJob, _ taken: TakenJob) {
        guard !job.envelope.parts.isEmpty else { return taken.finish(.completed) }
        let lane = job.envelope.kind == .write ? writes : reads
        let (open, stream) = (Countdown(job.envelope.parts.count), Keys.reply(job.envelope.from))
        add(
            to: lane,
            job.envelope.parts.map { part in
                BulkLine.Request(
                    account: job.username, part: part,
                    patienceMilliseconds: job.patienceMilliseconds
                ) { [ring, logger] answer in
                    if let answer,
                        !ring.sender.post(lane.answerKind, part.with(payload: answer), to: stream)
                    {
                        logger.warning("An answer was dropped: too many wait")
                    }
                    if open.step() { taken.finish(.completed) }
                }
            })
    }

    private func add(to lane: Lane, _ requests: [BulkLine.Request]) {
        lane.line.withLock { $0.add(requests) }
        signal.raise()
    }

    /// Start it before the worker, so that it stops after that has finished its jobs.
    package func run() async {
        await cancelWhenGracefulShutdown { [self] in
            while await signal.wait() {
                while !Task.isCancelled, earliestDeadline != nil {
                    for lane in [reads, writes] { await takeTurn(lane) }
                }
            }
        }
    }

    private var earliestDeadline: UInt64? {
        [reads, writes].compactMap { $0.line.withLock { $0.earliestDeadline } }.min()
    }

    private func takeTurn(_ lane: Lane) async {
        guard let deadline = earliestDeadline else { return }
        let now = BusClock.now
        let pace = BulkPace.pace(
            lastEdit: lastEdit.withLock { $0 }, deadline: deadline,
            accounts: lane.line.withLock { $0.accountCount }, now: now)
        let (slice, late) = lane.line.withLock { $0.take(bytesMax: pace.sliceBytes, now: now) }
        for request in late { request.answer(nil) }
        if slice.isEmpty { return }
        let latency = await ContinuousClock().measure { await send(slice, lane) }
        slices.record(duration: latency)
        let rest = pace.rest(after: latency)
        // This throws only at shutdown, which the caller notices.
        if rest > .zero { try? await ServiceThread.shared.sleep(for: rest) }
    }

    /// Returns when all of the slice is answered, or after `sliceTime`.
    private func send(_ slice: [BulkLine.Question], _ lane: Lane) async {
        let (open, over) = (Countdown(slice.count), AsyncSignal())
        let cancelTimer = ServiceThread.shared.schedule(after: Self.sliceTime) { over.raise() }
        defer { cancelTimer() }
        joined.increment(by: slice.reduce(0) { $0 + $1.joined.count })
        for question in slice {
            let part = question.first.part
            ring.ask(
                lane.kind, part.document, question.payload, trace: part.trace,
                deadlineMilliseconds: BusClock.now + question.first.patienceMilliseconds
            ) { answer in
                self.settle(question, answer ?? [], lane)
                if open.step() { over.raise() }
            }
        }
        _ = await over.wait()
    }

    /// One bad write makes the shards refuse all that were joined with it. Then each is sent again
    /// by itself.
    private func settle(_ question: BulkLine.Question, _ answer: [UInt8], _ lane: Lane) {
        guard lane.kind == .write, !question.joined.isEmpty,
            (try? WriteResult(decoding: answer))?.isRefusal == true
        else {
            for request in question.requests { request.answer(answer) }
            return
        }
        var requests = question.requests
        for index in requests.indices { requests[index].isAlone = true }
        add(to: lane, requests)
    }
}
