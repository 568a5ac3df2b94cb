internal import ListCRDT

/// The binary form of sync: its media type, its version and its bounds.
package enum SyncFormat {
    /// Gateways up to 0.6.0 read no protocol number, but refuse this type.
    package static let mediaType = "application/vnd.larder.sync.v2"
    /// The first byte of every request and answer.
    package static let version: UInt8 = 1

    /// Names the rules by which a client edits and merges lists. The gateway refuses the syncs of
    /// clients with a lower number, so raise it when those would get wrong results.
    package static let protocolNumber = 3
    /// The request header in which a client sends its `protocolNumber`.
    package static let protocolHeader = "Larder-Protocol"

    /// Largest body of a request. An answer may be longer, because it holds all that the device
    /// lacks.
    package static let requestBytesMax = 1 << 20
    package static let documentsMax = 512
    /// Most operations in one request, over all its documents.
    package static let operationsMax = ListLimits.operationsInPush

    static func open(_ bytes: [UInt8]) throws(DecodingFailure) -> ByteReader {
        var reader = ByteReader(bytes)
        let found = try reader.byte()
        guard found == version else { throw .unsupportedVersion(found) }
        return reader
    }

    static func write(_ delta: Delta?, to writer: inout ByteWriter) {
        writer.byte(delta == nil ? 0 : 1)
        if let delta { writer.bytes(delta.encoded()) }
    }

    static func readDelta(_ reader: inout ByteReader) throws(DecodingFailure) -> Delta? {
        switch try reader.byte() {
        case 0: nil
        case 1: try Delta(decoding: try reader.bytes())
        default: throw .malformed(.tag)
        }
    }

    static func readIdentifier(_ reader: inout ByteReader) throws(DecodingFailure) -> Identifier {
        Identifier(high: try reader.fixed64(), low: try reader.fixed64())
    }

    static func write(_ identifier: Identifier, to writer: inout ByteWriter) {
        writer.fixed64(identifier.high)
        writer.fixed64(identifier.low)
    }

    static func readCount(_ reader: inout ByteReader) throws(DecodingFailure) -> Int {
        let count = try reader.varint()
        guard count <= UInt64(documentsMax) else { throw .tooLarge }
        return Int(count)
    }
}
