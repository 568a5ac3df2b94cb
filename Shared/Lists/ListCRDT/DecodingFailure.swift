/// Why bytes are not a document, delta, entry or context. The fault is the sender's: the same bytes
/// will never decode.
package enum DecodingFailure: Error, Hashable, Sendable {
    package enum Part: Hashable, Sendable {
        case shape, number, text, tag, dot, stamp, replica, order, counter, context, entry
    }

    case truncated
    case malformed(Part)
    /// More fields in a version than `Fields.countMax`.
    case tooLarge
    case trailingBytes
    case unsupportedVersion(UInt8)
    case unknownKind(UInt8)
    /// The bytes have a meaning, but they are not the one encoding of it that is allowed.
    case notCanonical
}
