package import ListCRDT
package import Ring
package import Redis

/// The content of one stream entry: messages of one kind from one instance, each about one
/// document.
package struct Envelope: Sendable, Equatable {
    package var kind: MessageKind
    /// The sending instance. Answers go to its reply stream.
    package var from: String
    /// The version (epoch) of the placement table that the sender used; 0 if it knows none.
    package var epoch: UInt64
    package var parts: [MessagePart]

    package init(kind: MessageKind, from: String, epoch: UInt64, parts: [MessagePart]) {
        self.kind = kind
        self.from = from
        self.epoch = epoch
        self.parts = parts
    }

    /// Its messages in envelopes that keep to the limits of one entry. A single message may exceed
    /// `bytesMax`.
    package func divided(bytesMax: Int = StreamBounds.entryBytesMax) -> [Envelope] {
        var envelopes: [Envelope] = []
        var rest = parts[...]
        while !rest.isEmpty {
            var bytes = 0
            let fitting = rest.prefix(StreamBounds.partsPerEntryMax).prefix { part in
                bytes += part.payload.count
                return bytes <= bytesMax
            }
            if fitting.count == parts.count { return [self] }
            let next = rest.prefix(max(1, fitting.count))
            envelopes.append(Envelope(kind: kind, from: from, epoch: epoch, parts: Array(next)))
            rest = rest.dropFirst(next.count)
        }
        return envelopes
    }
}

extension Envelope {
    private static let version: UInt8 = 1

    /// The entry's fields. All but `body` are plain text, so that a person can follow the stream;
    /// `body` holds the messages in binary form.
    package var fields: [(String, RedisArgument)] {
        [
            ("kind", .string(kind.rawValue)), ("from", .string(from)),
            ("epoch", .string(String(epoch))),
            ("document", .string(Words.hex(parts.map(\.document)))),
            ("trace", .string(Words.hex(parts.map(\.trace)))),
            ("deadline", .string(String(parts.map(\.deadlineMilliseconds).max() ?? 0))),
            ("body", .bytes(body)),
        ]
    }

    var body: [UInt8] {
        var writer = ByteWriter(reservingCapacity: parts.reduce(16) { $0 + $1.payload.count + 48 })
        writer.byte(Self.version)
        writer.varint(UInt64(parts.count))
        for part in parts {
            writer.varint(part.id)
            writer.fixed64(part.document.high)
            writer.fixed64(part.document.low)
            writer.fixed64(part.trace)
            writer.varint(part.deadlineMilliseconds)
            writer.bytes(part.payload)
        }
        return writer.bytes
    }

    /// Decodes an entry. Throws if it is not one that `fields` could have written.
    package init(_ entry: StreamEntry) throws(DecodingFailure) {
        guard let kind = entry.text("kind").flatMap(MessageKind.init(rawValue:)),
            let from = entry.text("from"),
            let epoch = entry.text("epoch").flatMap(UInt64.init), let body = entry["body"]
        else { throw .malformed(.shape) }
        self.init(kind: kind, from: from, epoch: epoch, parts: try Self.parts(body))
    }

    static func parts(_ body: [UInt8]) throws(DecodingFailure) -> [MessagePart] {
        var reader = ByteReader(body)
        let found = try reader.byte()
        guard found == version else { throw .unsupportedVersion(found) }
        let count = try reader.varint()
        guard count <= UInt64(StreamBounds.partsPerEntryMax) else { throw .tooLarge }
        var parts: [MessagePart] = []
        for _ in 0..<count {
            parts.append(
                MessagePart(
                    id: try reader.varint(),
                    document: DocumentID(high: try reader.fixed64(), low: try reader.fixed64()),
                    trace: try reader.fixed64(), deadlineMilliseconds: try reader.varint(),
                    payload: try reader.bytes())
            )
        }
        guard reader.atEnd else { throw .trailingBytes }
        return parts
    }
}
