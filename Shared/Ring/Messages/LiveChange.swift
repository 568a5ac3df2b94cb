package import ListCRDT

/// A committed change, as a gateway hands it to a sync-batcher, which sends it to every bridge over
/// ZeroMQ.
///
/// It has four frames: topic · document id (16 bytes) · envelope (dots, author, name, time, trace)
/// · delta.
package struct LiveChange: Sendable, Equatable {
    package static let frameCount = 4

    package var document: DocumentID
    /// The dots of all operations in the delta. They show a receiver whether it missed an earlier
    /// change.
    package var dots: Context
    package var author: UserID
    package var username: String
    package var atMilliseconds: UInt64
    package var trace: UInt64
    package var delta: Delta

    package init(
        document: DocumentID, author: UserID, username: String, atMilliseconds: UInt64,
        trace: UInt64, delta: Delta
    ) {
        self.document = document
        dots = delta.context
        self.author = author
        self.username = username
        self.atMilliseconds = atMilliseconds
        self.trace = trace
        self.delta = delta
    }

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
        return [
            Array(Self.topic(of: Partition(of: document)).utf8), document.bytes, writer.bytes,
            delta.encoded(),
        ]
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
        guard reader.atEnd else { throw .trailingBytes }
    }
}
