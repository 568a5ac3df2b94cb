internal import Bus
internal import Metrics
internal import NIOCore
internal import Observability
internal import Ring
internal import Synchronization

/// Sends pushes to the ring in waves: the batches that `PushBatcher` forms.
///
/// A wave costs the services behind the gateway nearly the same work (an entry in each stream, a
/// transaction on each shard), however many pushes it holds. So a few large waves are cheaper than
/// many small ones. The next wave waits for the answers to the last one, but for `waveTime` at most,
/// so that a slow document does not hold up the others. If Redis is distant, it waits only a quarter of a
/// round trip.
final class PushOutbox: Sendable {
    private static let waveTime = Duration.milliseconds(100)
    /// How long the next wave waits, at most, for more pushes after the last wave was answered.
    private static let lingerTime = Duration.milliseconds(1)

    private let sender: BusSender
    private let line = Mutex(PushBatcher())
    private let batches = Recorder(label: "larder_wave_pushes")
    private let refused = Counter(label: "larder_pushes_turned_away_total")

    init(sender: BusSender) { self.sender = sender }

    /// Queues the pushes of one submission and returns its number, for `answered(_:)`. Returns nil,
    /// and queues nothing, if the queue is full.
    func post(_ pushes: [MessagePart]) -> Int? {
        let number = change { $0.add(pushes) }
        if number == nil { refused.increment(by: pushes.count) }
        return number
    }

    /// To be called when a submission's result is known or nobody waits for it any more.
    func answered(_ number: Int) {
        let lingersAfter = change { line in
            line.answer(number)
            return line.lingersAfter
        }
        guard let lingersAfter else { return }
        change(after: Self.lingerTime) { $0.endLinger(after: lingersAfter) }
    }

    /// Changes the line, and sees to it that the next wave leaves when it may.
    private func change<Result>(_ body: (inout PushBatcher) -> Result) -> Result {
        let (result, isReady) = line.withLock { line in (body(&line), line.isReady) }
        // Whatever else has arrived on the gateway's connections is handled first, and comes along.
        if isReady { ServiceThread.shared.loop.execute { self.sendNext() } }
        return result
    }

    private func change(
        after pause: Duration, _ body: @escaping @Sendable (inout PushBatcher) -> Void
    ) {
        _ = ServiceThread.shared.schedule(after: pause) { self.change(body) }
    }

    private func sendNext() {
        guard let wave = line.withLock({ $0.leave() }) else { return }
        batches.record(wave.pushes.count)
        if !sender.post(.write, wave.pushes, to: Keys.ring) {
            refused.increment(by: wave.pushes.count)
        }
        let patience = sender.distance.map { min($0 / 4, Self.waveTime) } ?? Self.waveTime
        change(after: patience) { $0.expire(wave.submissions) }
    }
}
