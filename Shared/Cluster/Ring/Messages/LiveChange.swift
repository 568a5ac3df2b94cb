package import ListCRDT

/// A committed change, as a gateway hands it to a sync-batcher, which sends it to every bridge over
/// ZeroMQ.
///
/// It has four frames: topic · document id (16 bytes) · envelope (dots, author, name, time, trace)
/// · delta. A space and `seen` may follow the topic: subscriptions match only the beginning of that
/// frame, and it is the one that can grow without making the change unreadable for 0.6.0.
package struct LiveChange: Sendable, Equatable {
    package static let frameCount = 4
    private static let topicEnd = UInt8(ascii: " ")

    package var document: DocumentID
    /// The dots of all operations in the delta. They show a receiver whether it missed an earlier
    /// change.
    package var dots: Context
    package var author: UserID
    package var username: String
    package var atMilliseconds: UInt64
    package var trace: UInt64
    package var delta: Delta
    /// Of a list: `WriteResult.seen` of its commit, by which bridges notice a removal that they have
    /// not heard of. Nil if it is not known.
    package var seen: Context?

    package init(
        document: DocumentID, author: UserID, username: String, atMilliseconds: UInt64,
        trace: UInt64, delta: Delta, seen: Context? = nil
    ) {
        self.document = document
        dots = delta.context
        self.author = author
        self.username = username
        self.atMilliseconds = atMilliseconds
        self.trace = trace
        self.delta = delta
        self.seen = seen
    }

    /// About how many bytes it takes.
    package var weight: Int { delta.weight + 16 * (seen?.rangeCount ?? 0) }

    /// The topic of a document on encrypted connections, for example `d/3fa90c17`. It has 32 bits
    /// made of the id, because libzmq takes memory for each character of each subscription. So a
    /// few documents share a topic.
    package static func topic(of document: DocumentID) -> String {
        let mixed =
            (document.high &* 0x9E37_79B9_7F4A_7C15 &+ document.low) &* 0x9E37_79B9_7F4A_7C15
        return "d/" + String(mixed >> 32 | 1 << 32, radix: 16).dropFirst()
    }

    /// The topic on plain connections, for example `p/007`. It has a fixed width because
    /// ZeroMQ compares subscriptions with the beginning of a topic.
    package static func topic(of partition: Partition) -> String {
        partitionTopics[Int(partition.number)]
    }

    private static let partitionTopics = Partition.all.map {
        "p/" + String(1_000 + Int($0.number)).dropFirst()
    }

    package var frames: [[UInt8]] {
        var writer = ByteWriter(reservingCapacity: 128)
        writer.bytes(dots.encoded())
        writer.fixed64(author.high)
        writer.fixed64(author.low)
        writer.string(username)
        writer.varint(atMilliseconds)
        writer.fixed64(trace)
        var first = Array(Self.topic(of: Partition(of: document)).utf8)
        if let seen { first += [Self.topicEnd] + seen.encoded() }
        return [first, document.bytes, writer.bytes, delta.encoded()]
    }

    /// The frames of a change under another topic.
    package static func frames(_ frames: [[UInt8]], under topic: String) -> [[UInt8]] {
        let rest = frames.first?.drop { $0 != topicEnd } ?? []
        return [Array(topic.utf8) + rest] + frames.dropFirst()
    }

    package init(frames: [[UInt8]]) throws(DecodingFailure) {
        guard frames.count == Self.frameCount, let document = DocumentID(bytes: frames[1]) else {
            throw .malformed(.shape)
        }
        self.document = document
        var reader = ByteReader(frames[2])
        dots = try Context(decoding: try reader.bytes())
        author = UserID(high: try reader.fixed64(), low: try reader.fixed64())
        username = try reader.string()
        atMilliseconds = try reader.varint()
        trace = try reader.fixed64()
        delta = try Delta(decoding: frames[3])
        if let end = frames[0].firstIndex(of: Self.topicEnd) {
            seen = try Context(decoding: Array(frames[0][(end + 1)...]))
        }
        guard reader.atEnd else { throw .trailingBytes }
    }
}
