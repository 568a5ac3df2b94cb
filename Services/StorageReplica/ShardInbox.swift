import Bus
import Ring
import Synchronization

/// A queue of envelopes between the task that reads them from the stream and a task that processes
/// them. It is limited in envelopes and in bytes.
final class ShardInbox: Sendable {
    struct Item: Sendable {
        /// Nil for a part of an entry that is acknowledged elsewhere.
        var entry: String?
        var envelope: Envelope

        /// The envelope's messages, each with the fields that the envelope has for all of them.
        var parts: [(from: String, epoch: UInt64, kind: MessageKind, part: MessagePart)] {
            envelope.parts.map { (envelope.from, envelope.epoch, envelope.kind, $0) }
        }

        var bytes: Int { envelope.parts.reduce(0) { $0 + $1.payload.count } }
    }

    fileprivate struct Line {
        var items: [Item] = []
        var bytes = 0
    }

    private let capacity: Int
    private let bytesMax: Int
    private let waiting = Mutex(Line())
    private let filled = AsyncSignal()

    /// - Parameter bytesMax: bytes of payloads. While there are more, nothing is added.
    init(capacity: Int, bytesMax: Int) { (self.capacity, self.bytesMax) = (capacity, bytesMax) }

    /// Adds an envelope. It never waits, because the stream also has the requests for the other
    /// queues. If this one is full, it returns what has no room: the oldest envelopes as far as
    /// they are too late, or else the new one.
    func put(_ item: Item, now: UInt64) -> [Item] {
        defer { filled.raise() }
        return waiting.withLock { line in
            var dropped: [Item] = []
            while line.items.count >= capacity || line.bytes >= bytesMax {
                guard line.items[0].envelope.parts.allSatisfy({ $0.isLate(now: now) }) else {
                    return dropped + [item]
                }
                line.bytes -= line.items[0].bytes
                dropped.append(line.items.removeFirst())
            }
            line.items.append(item)
            line.bytes += item.bytes
            return dropped
        }
    }

    /// Takes all waiting envelopes, up to about `partsMax` messages and `bytesMax` bytes. Waits for
    /// the first one. Nil if the queue is closed and empty, or the task was cancelled.
    func take(partsMax: Int, bytesMax: Int) async -> [Item]? {
        while true {
            let items = waiting.withLock { $0.cut(partsMax, bytesMax) }
            if !items.isEmpty { return items }
            guard await filled.wait() else {
                let rest = waiting.withLock { $0.cut(partsMax, bytesMax) }
                return rest.isEmpty ? nil : rest
            }
        }
    }

    func close() { filled.close() }
}

extension ShardInbox.Line {
    fileprivate mutating func cut(_ partsMax: Int, _ bytesMax: Int) -> [ShardInbox.Item] {
        var (parts, taken) = (0, 0)
        let count = items.prefix { item in
            defer { (parts, taken) = (parts + item.envelope.parts.count, taken + item.bytes) }
            return parts < partsMax && taken < bytesMax
        }.count
        let first = Array(items.prefix(count))
        items.removeFirst(count)
        bytes -= first.reduce(0) { $0 + $1.bytes }
        return first
    }
}
