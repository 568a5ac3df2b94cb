import Bus
import JobQueue
package import Redis
import Ring
import Synchronization

/// A point of the overview's plots. It is taken from the newest entries of the streams, so the
/// services do nothing for it.
package struct Pulse: Encodable, Sendable {
    /// Entries of a stream that are read for one point.
    package static let entriesMax = 32

    /// In milliseconds since 1970.
    var at: UInt64 = 0
    /// Operations sent to the ring. Extrapolated if more entries came than were read.
    package let editsPerSecond: Double
    /// From a write on the ring's stream to its answer. Nil if none was answered.
    package let medianMilliseconds, slowestMilliseconds: UInt64?
    /// Entries on the streams of the ring and the shards that nobody has dealt with.
    var requests: Int64 = 0
    var jobs = 0

    /// - Parameter requests: the newest entries of the ring's stream, the newest first.
    /// - Parameter answers: those of each sender's reply stream.
    /// - Parameter seen: the `order` of the newest entry that the point before has counted.
    /// - Parameter seconds: the time since then.
    package init(
        requests: [StreamEntry], answers: [String: [StreamEntry]], seen: UInt64, seconds: Double
    ) {
        let writes = Self.envelopes(requests, .write)
        let fresh = requests.prefix { $0.order > seen }
        if fresh.count == Self.entriesMax, let newest = fresh.first, let oldest = fresh.last {
            let edits = writes.filter { $0.entry.order > oldest.order }.map(
                \.envelope.operationCount)
            let span = max(1, newest.milliseconds - oldest.milliseconds)
            editsPerSecond = Double(edits.reduce(0, +)) * 1_000 / Double(span)
        } else {
            let edits = writes.filter { $0.entry.order > seen }.map(\.envelope.operationCount)
            editsPerSecond = Double(edits.reduce(0, +)) / seconds
        }

        // A request that is older than all that were read took at least as long as the oldest.
        let earliest = requests.count == Self.entriesMax ? requests.last?.milliseconds : nil
        let times = answers.flatMap { sender, entries in
            let sent = Dictionary(
                writes.filter { $0.envelope.from == sender }.flatMap { entry, envelope in
                    envelope.parts.map { ($0.id, entry.milliseconds) }
                }
            ) { $1 }
            return Self.envelopes(entries.filter { $0.order > seen }, .written)
                .flatMap { entry, envelope in
                    envelope.parts.compactMap { sent[$0.id] ?? earliest }
                        .filter { $0 <= entry.milliseconds }.map { entry.milliseconds - $0 }
                }
        }.sorted()
        medianMilliseconds = times.isEmpty ? nil : times[times.count / 2]
        slowestMilliseconds = times.last
    }

    private static func envelopes(_ entries: [StreamEntry], _ kind: MessageKind)
        -> [(entry: StreamEntry, envelope: Envelope)]
    {
        entries.filter { $0.text("kind") == kind.rawValue }.compactMap { entry in
            (try? Envelope(entry)).map { (entry, $0) }
        }
    }
}

/// The points of the last minutes, which all open pages share.
final class PulseHistory: Sendable {
    private static let pointsMax = 150
    /// Pages ask every two seconds.
    private static let gapMin = Duration.milliseconds(1_500)

    private struct State {
        var points: [Pulse] = []
        var last: (seen: UInt64, at: ContinuousClock.Instant)?
        var dueAt = ContinuousClock.now
    }

    private let state = Mutex(State())

    var points: [Pulse] { state.withLock(\.points) }

    /// Whether the caller is to take the next point.
    fileprivate func claim() -> Bool {
        state.withLock { state in
            guard state.dueAt <= .now else { return false }
            state.dueAt = .now + Self.gapMin
            return true
        }
    }

    /// The first call only notes how far the streams are.
    fileprivate func add(seeing newest: UInt64, _ make: (UInt64, Double) -> Pulse) {
        state.withLock { state in
            if let (seen, at) = state.last {
                state.points =
                    state.points.suffix(Self.pointsMax - 1) + [
                        make(seen, (.now - at) / .seconds(1))
                    ]
            }
            state.last = (newest, .now)
        }
    }
}

extension Studio {
    func pulse() async throws -> [Pulse] {
        guard history.claim() else { return history.points }
        let shards = try await RingView(redis: redis).placement()?.shards ?? []
        let waiting = try await RingFacts.backlogs(
            of: redis.ringStreams + shards.map { Keys.shard($0.id) }, redis)
        let counts = try await JobsCommand.queue(SyncJob.queue, redis).counts()
        let senders = try await Instances(redis: redis).live()
            .filter { $0.role == "gateway" || $0.role == "sync-batcher" }.map(\.name)
        // Only those parts that this user may read.
        let rings = [Keys.ring] + (try await streamNames()).filter(Keys.ringParts.contains)
        // In one round trip, so that all streams are seen at about the same moment.
        let entries = try await allStreams.newest(
            Pulse.entriesMax, of: rings + senders.map(Keys.reply))
        let requests = entries.prefix(rings.count).joined().sorted { $0.order > $1.order }
        history.add(seeing: entries.compactMap(\.first?.order).max() ?? 0) { seen, seconds in
            var point = Pulse(
                requests: Array(requests.prefix(Pulse.entriesMax)),
                answers: Dictionary(zip(senders, entries.dropFirst(rings.count))) { $1 },
                seen: seen, seconds: seconds)
            point.at = wallClockMilliseconds()
            (point.requests, point.jobs) = (waiting.reduce(0, +), counts.waiting + counts.paused)
            return point
        }
        return history.points
    }
}
